package tags

import (
	"encoding/binary"
	"io"
	"strings"
)

// maxChunks is how many chunks of a file, or of a list in it, are read.
const maxChunks = 64

// readChunks reads a WAV file, which starts with "RIFF", or an AIFF file. Both have chunks with single texts, and
// may have one with an ID3v2 tag.
func readChunks(r *io.SectionReader, start string) (s song) {
	order := binary.ByteOrder(binary.BigEndian)
	if start == "RIFF" {
		order = binary.LittleEndian
	}
	var texts song
	addText := func(name string, chunk *io.SectionReader) {
		if fieldOf(name) != 0 {
			text, _, _ := strings.Cut(string(readBytes(chunk, 4*maxText)), "\x00")
			texts.add(name, text)
		}
	}
	eachChunk(r, 12, order, func(name string, chunk *io.SectionReader) {
		switch {
		case strings.EqualFold(name, "id3 "):
			s.complete(readID3v2(chunk))
		case name == "LIST" && string(readBytes(chunk, 4)) == "INFO":
			eachChunk(chunk, 4, order, addText)
		default:
			addText(name, chunk)
		}
	})
	s.complete(texts)
	return s
}

// eachChunk calls visit for the chunks from an offset on.
func eachChunk(r *io.SectionReader, at int64, order binary.ByteOrder, visit func(name string, chunk *io.SectionReader)) {
	for range maxChunks {
		var header [8]byte
		if n, _ := r.ReadAt(header[:], at); n < len(header) {
			return
		}
		size := int64(order.Uint32(header[4:]))
		visit(string(header[:4]), io.NewSectionReader(r, at+8, size))
		at += 8 + size + size%2
	}
}
