package rawsound_test

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/internal/media/rawsound"
)

// ac3 returns frames of 32 ms. The code 0 stands for 128 bytes, and 8 for 256.
func ac3(frames int, code byte, size int) []byte {
	return bytes.Repeat(append([]byte{0x0b, 0x77, 0, 0, code, 8 << 3}, make([]byte, size-6)...), frames)
}

func TestOnlyEqualFramesAreSkipped(t *testing.T) {
	for want, file := range map[int64][]byte{62 * 128: ac3(200, 0, 128), 8 * 128: ac3(40, 0, 128), 0: append(ac3(10, 0, 128), ac3(200, 8, 256)...)} {
		if offset, start := rawsound.Seek(bytes.NewReader(file), int64(len(file)), 2); offset != want || start != float64(want/128)*0.032 {
			t.Errorf("got byte %d at %v s, want byte %d", offset, start, want)
		}
	}
}

func checkBounds(t *testing.T, frame []byte) {
	file := bytes.Repeat(frame, 100)
	if offset, start := rawsound.Seek(bytes.NewReader(file), int64(len(file)), 1); offset < 0 || offset > int64(len(file)) || !(start >= 0 && start < 1.001) {
		t.Fatalf("%x: got byte %d at %v s", frame, offset, start)
	}
}

func TestRandomHeaders(t *testing.T) {
	random := rand.NewChaCha8([32]byte{1})
	for i := range 2000 {
		frame := make([]byte, 128)
		random.Read(frame)
		copy(frame, []string{"\x0b\x77\x00\x3f", "\x7f\xfe\x80\x01"}[i%2])
		checkBounds(t, frame)
	}
}

func FuzzSeek(f *testing.F) {
	f.Add(ac3(1, 0, 128))
	f.Fuzz(checkBounds)
}
