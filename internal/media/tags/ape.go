package tags

import (
	"bytes"
	"encoding/binary"
	"io"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
)

// readEnd reads the tags at the end of a file: APE, which WavPack, Monkey's Audio and some MP3 files have, and
// then ID3v1. ffprobe would need the same bytes, and returns no cover.
func readEnd(r *io.SectionReader) song {
	const footerSize = 32
	id3, found := readID3v1(r)
	end := r.Size()
	if found {
		end -= id3v1Size
	}
	footer := readBytes(io.NewSectionReader(r, max(0, end-footerSize), footerSize), footerSize)
	if len(footer) < footerSize || string(footer[:8]) != "APETAGEX" {
		return id3
	}
	size := min(int64(binary.LittleEndian.Uint32(footer[12:])), end)
	s := readAPEItems(readBytes(io.NewSectionReader(r, end-size, size), size-footerSize))
	s.complete(id3)
	return s
}

// readAPEItems reads items that each have the length of the value, flags, a name and the value.
func readAPEItems(b []byte) (s song) {
	for i := 0; i < maxHeaders && len(b) > 8; i++ {
		name, rest, _ := bytes.Cut(b[8:], []byte{0})
		size := min(int64(binary.LittleEndian.Uint32(b)), int64(len(rest)))
		if side, isPicture := strings.CutPrefix(strings.ToLower(string(name)), "cover art "); isPicture {
			_, picture := container.CutID3Text(inUTF8, rest[:size]) // the name of its file comes first
			s.addPicture(pictureKind(side == "(front)"), picture)
		} else {
			s.addValues(string(name), inUTF8, rest[:size])
		}
		b = rest[size:]
	}
	return s
}
