// Package rawsound finds a time in a file of AC-3, E-AC-3 or DTS. Such a file has no index, so ffmpeg would read all
// of it up to that time, which can be a gigabyte.
package rawsound

import (
	"io"

	"github.com/teleplay/teleplay/internal/media/container"
)

// frame has what the header of a frame says. The zero value is no frame that this package knows.
type frame struct{ bytes, samples, rate int }

// ac3Bitrates are in kbit/s.
var ac3Bitrates = [32]int{32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320, 384, 448, 512, 576, 640}

func frameAt(file io.ReaderAt, offset int64) (f frame) {
	b := make([]byte, 10)
	if n, _ := file.ReadAt(b, offset); n < len(b) {
		return f
	}
	r := &container.BitReader{Data: b}
	switch isDolby := string(b[:2]) == "\x0b\x77"; {
	case isDolby && b[5]>>3 <= 8 && b[4]>>6 == 0: // AC-3 at 48 kHz; at 44.1 kHz its frames differ in size
		return frame{4 * ac3Bitrates[b[4]>>1], 1536, 48000}
	case isDolby && b[5]>>3 == 16 && b[2]>>3 == 0: // the first substream of E-AC-3
		r.Skip(21)
		f.bytes = 2 * (r.Bits(11) + 1)
		f.rate = [4]int{48000, 44100, 32000}[r.Bits(2)]
		f.samples = [4]int{256, 512, 768, 1536}[r.Bits(2)]
	case string(b[:4]) == "\x7f\xfe\x80\x01": // DTS
		r.Skip(39)
		f.samples = 32 * (r.Bits(7) + 1)
		f.bytes = r.Bits(14) + 1
		r.Skip(6)
		f.rate = [16]int{3: 32000, 8: 44100, 13: 48000}[r.Bits(4)]
	}
	return f
}

// lastFrames is how many frames Seek leaves of a file at least. ffmpeg needs some to recognize the sound.
const lastFrames = 32

// Seek returns the offset and the time of a frame that begins at a second or before it. That is the first frame unless
// the frames have one size, which it checks at a few places.
func Seek(file io.ReaderAt, size int64, second float64) (offset int64, start float64) {
	first := frameAt(file, 0)
	if first.bytes == 0 || first.rate == 0 {
		return 0, 0
	}
	bytes, length := int64(first.bytes), float64(first.samples)/float64(first.rate)
	n := min(int64(second/length), size/bytes-lastFrames)
	if n <= 0 || frameAt(file, bytes) != first || frameAt(file, n*bytes) != first || frameAt(file, (size/bytes-1)*bytes) != first {
		return 0, 0
	}
	return n * bytes, float64(n) * length
}
