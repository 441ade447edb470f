package position

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
)

var pngStart = []byte("\x89PNG\r\n\x1a\n")

// png cleans the PNG that begins a span, and returns its end.
func (f *file) png(s span) int64 {
	const header, checksum = 8, 4
	at := s.at + int64(len(pngStart))
	for at+header <= s.end && f.err == nil {
		head := f.peek(at, header)
		kind, end := string(head[4:]), at+header+int64(binary.BigEndian.Uint32(head))+checksum
		switch kind {
		case "IEND":
			return min(at+header+checksum, s.end)
		case "IHDR", "PLTE", "IDAT", "CgBI", "iDOT", "tRNS", "cHRM", "gAMA", "iCCP", "sBIT", "sRGB", "cICP", "mDCV", "cLLI", "bKGD", "hIST", "pHYs",
			"sPLT", "tIME", "acTL", "fcTL", "fdAT":
		default:
			if end > s.end {
				return at
			} else if end-at > maxBlock { // zeros would need their checksum
				f.fail(ErrDamaged)
			}
			f.edit(cleanChunk, span{at + 4, end})
		}
		at = end
	}
	return min(at, s.end)
}

// cleanChunk cleans the type, the content and the checksum of a chunk that is not part of the picture.
func cleanChunk(b []byte) {
	chunk := b[:len(b)-4]
	before, content := crc32.ChecksumIEEE(chunk), chunk[4:]
	name, text, _ := bytes.Cut(content, []byte{0})
	plain := string(chunk[:4]) == "tEXt"
	if string(chunk[:4]) == "iTXt" && len(text) > 2 && text[0] == 0 { // not compressed; a language and a translated name follow
		parts := bytes.SplitN(text[2:], []byte{0}, 3)
		text, plain = parts[len(parts)-1], true
	}
	switch {
	case string(chunk[:4]) == "eXIf":
		cleanEXIF(content)
	case plain && string(name) == "XML:com.adobe.xmp":
		cleanXMP(text)
	case plain && !placeName.Match(name):
		cleanText(text)
	default:
		copy(chunk, "frEe") // decoders skip a private chunk
		clear(content)
	}
	if after := crc32.ChecksumIEEE(chunk); after != before {
		binary.BigEndian.PutUint32(b[len(chunk):], after)
	}
}
