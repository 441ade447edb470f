package filmindex_test

import (
	"encoding/binary"
	"io"
	"math"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// detect returns the type and the duration that the bytes of a file state.
func detect(r io.ReaderAt, size int64) (teleplay.Detected, error) {
	found, err := length.Find(r, teleplay.File{Size: size}, nil)
	return found.Detected, err
}

// TestDetect checks types and lengths of files that the tests of FFmpeg's files do not have.
func TestDetect(t *testing.T) {
	zeros := strings.Repeat("\x00", 1000)
	u32 := func(n uint32) string { return string(binary.BigEndian.AppendUint32(nil, n)) }
	mvhd := func(perSecond, length uint32) string {
		return box("mvhd", 108, strings.Repeat("\x00", 12)+u32(perSecond)+u32(length)+strings.Repeat("\x00", 80))
	}
	for _, c := range []struct {
		name, file string
		want       teleplay.Detected
	}{
		{"empty", "", teleplay.Detected{}},
		{"text", "The free lunch" + zeros, teleplay.Detected{}},
		{"MP4 of 50 minutes", head + box("moov", 116, mvhd(1000, 3_000_000)), teleplay.Detected{MIME: "video/mp4", Duration: 3000}},
		{"MP4 with 64-bit times",
			head + box("moov", 128, box("mvhd", 120, "\x01"+strings.Repeat("\x00", 19)+u32(600)+u32(0)+u32(60_000)+strings.Repeat("\x00", 80))),
			teleplay.Detected{MIME: "video/mp4", Duration: 100}},
		{"MP4 in fragments", head + box("moov", 140, mvhd(1000, 0), box("mvex", 24, box("mehd", 16, u32(0)+u32(90_000)))),
			teleplay.Detected{MIME: "video/mp4", Duration: 90}},
		{"MP4 without a time unit", head + box("moov", 116, mvhd(0, 90_000)), teleplay.Detected{MIME: "video/mp4"}},
		{"audiobook", box("ftyp", 16, "M4B \x00\x00\x00\x00") + box("moov", 116, mvhd(1, 36_000)), teleplay.Detected{MIME: "audio/mp4", Duration: 36_000}},
		{"Matroska", element(ebml) + body + unknown + element(info, element("\x44\x89", u32(math.Float32bits(3_000_000)))),
			teleplay.Detected{MIME: "video/x-matroska", Duration: 3000}},
		{"Matroska of unknown length", element(ebml) + body + unknown + element(info) + element(cluster), teleplay.Detected{MIME: "video/x-matroska"}},
		{"MP3 with a constant bit rate and a tag", "ID3\x04\x00\x00\x00\x00\x07\x68" + zeros + "\xff\xfb\x90\x00" + strings.Repeat("\x00", 159_996),
			teleplay.Detected{MIME: "audio/mpeg", Duration: 10}},
		{"MP3 with two tags and zeros", "ID3\x04\x00\x00\x00\x00\x07\x68" + zeros + "ID3\x03\x00\x00\x00\x00\x07\x68" + zeros +
			zeros[:300] + "\xff\xfb\x90\x00" + strings.Repeat("\x00", 159_996), teleplay.Detected{MIME: "audio/mpeg", Duration: 10}},
		{"cut MP3 with the VBRI header of the whole", "\xff\xfb\x94\x00" + zeros[:32] + "VBRI" + zeros[:6] + u32(384000) + u32(1000) + strings.Repeat("\x00",
			16000-54), teleplay.Detected{MIME: "audio/mpeg", Duration: 1}},
		{"MP3 with a VBRI header", "\xff\xfb\x94\x00" + zeros[:32] + "VBRI" + zeros[:10] + u32(1000) + zeros,
			teleplay.Detected{MIME: "audio/mpeg", Duration: 24}},
		{"MP3 that begins inside a frame", "rest\xff\xff" + strings.Repeat("\xff\xfb\x94\x00"+zeros[:380], 125),
			teleplay.Detected{MIME: "audio/mpeg", Duration: 3}},
		{"text with a few bytes of a frame", "text\xff\xfb\x94\x00" + zeros + zeros, teleplay.Detected{}},
		{"DSF", "DSD " + zeros[:52] + "\x00\x11\x2b\x00" + zeros[:4] + "\x00\x22\x56\x00" + zeros, teleplay.Detected{MIME: "audio/x-dsd", Duration: 2}},
		{"FLAC behind an ID3v2 tag", "ID3\x04\x00\x00\x00\x00\x07\x68" + zeros + "fLaC" + zeros[:14] + u32(8000<<12) + u32(56_000) + zeros,
			teleplay.Detected{MIME: "audio/flac", Duration: 7}},
		{"JPEG", "\xff\xd8\xff\xe0" + zeros, teleplay.Detected{MIME: "image/jpeg"}},
		{"transport stream", strings.Repeat("\x47"+strings.Repeat("\x00", 187), 5), teleplay.Detected{MIME: "video/mp2t"}},
	} {
		f := filmOf(c.file)
		if got, err := detect(f, f.size); err != nil || got != c.want {
			t.Errorf("%s: detect returned %+v and the error %v, want %+v", c.name, got, err, c.want)
		}
	}
}

// TestDetectShortFiles checks that a file which ends within its header has no length.
func TestDetectShortFiles(t *testing.T) {
	for _, start := range []string{"RIFF1234AVI LIST", "RIFF1234WAVEfmt ", "fLaC", "OggS\x01vorbis", "OggSOpusHead", "ID3", "\xff\xfb\x90", head +
		"\x00\x00\x01\x00moov", element(ebml) + body} {
		for length := range len(start) + 60 {
			f := filmOf((start + strings.Repeat("\x00", 60))[:length])
			if got, err := detect(f, f.size); err != nil || got.Duration != 0 {
				t.Errorf("detect returned %+v and the error %v for the first %d bytes of a file that begins with %q", got, err, length, start)
			}
		}
	}
}
