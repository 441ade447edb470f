package container_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func sevenBits(n int) []byte {
	return []byte{byte(n >> 21 & 0x7f), byte(n >> 14 & 0x7f), byte(n >> 7 & 0x7f), byte(n & 0x7f)}
}

// randomTag returns an ID3v2 tag of any version, and a line for each of its frames.
func randomTag(random *rand.Rand) (tag []byte, frames []string) {
	version, flags := byte(2+random.IntN(3)), byte(random.IntN(2)*0x80)
	unsynchronise := func(b []byte, wanted bool) []byte {
		if !wanted || flags == 0 {
			return b
		}
		return bytes.ReplaceAll(b, []byte{0xff}, []byte{0xff, 0})
	}
	var body []byte
	for i := range 1 + random.IntN(5) {
		name, content := fmt.Sprint("TXX", i), make([]byte, 1+random.IntN(300))
		for at := range content {
			content[at] = "\x00\xffa"[random.IntN(3)]
		}
		stored := unsynchronise(content, version == 4)
		size := append(uint32s(int64(len(stored))), 0, 0)
		switch version {
		case 2:
			name, size = name[1:], size[1:4]
		case 4:
			copy(size, sevenBits(len(stored)))
		}
		body, frames = slices.Concat(body, []byte(name), size, stored), append(frames, name+" "+string(content))
	}
	body = append(unsynchronise(body, version < 4), make([]byte, random.IntN(20))...)
	return slices.Concat([]byte{'I', 'D', '3', version, 0, flags}, sevenBits(len(body)), body), frames
}

func TestID3v2IsReadAsItWasWritten(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		tag, want := randomTag(random)
		second, _ := randomTag(random)
		song := slices.Concat(tag, second, []byte("\xff\xfbthe sound of the song"))
		var got []string
		for name, content := range container.ReadID3v2(bytes.NewReader(song)).Frames() {
			got = append(got, name+" "+string(content))
		}
		check.Equal(t, got, want)
		end := int64(len(tag))
		check.Equal(t, slices.Collect(container.ID3v2Tags(bytes.NewReader(song))),
			[]container.Span{{Data: 10, End: end}, {At: end, Data: end + 10, End: end + int64(len(second))}})
	}
}

func TestCutID3Text(t *testing.T) {
	for stored, encoding := range map[string]byte{"\xff\xfea\x00\x00\x01\x00\x00rest": 1, "\x00a\x01\x00\x00\x00rest": 2, "aĀ\x00rest": 3} {
		text, rest := container.CutID3Text(encoding, []byte(stored))
		check.Equal(t, []string{text, string(rest)}, []string{"aĀ", "rest"})
	}
}

// FuzzID3v2 checks that the frames have no more bytes than the tag, and that nothing panics.
func FuzzID3v2(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 6 {
		tag, _ := randomTag(random)
		f.Add(tag)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		size := 0
		for name, content := range container.ReadID3v2(bytes.NewReader(file)).Frames() {
			size += len(name) + len(content)
			container.CutID3Text(content[0], content[1:])
		}
		if size > len(file) {
			t.Errorf("the frames have %d bytes, and the file has %d", size, len(file))
		}
	})
}
