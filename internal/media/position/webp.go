package position

import "encoding/binary"

// webp cleans the WebP picture that begins a span, and returns its end.
func (f *file) webp(s span) int64 {
	const header = 8
	s.end = min(s.end, s.at+header+int64(binary.LittleEndian.Uint32(f.peek(s.at+4, 4))))
	at := s.at + 12
	for at+header <= s.end && f.err == nil {
		head := f.peek(at, header)
		length := int64(binary.LittleEndian.Uint32(head[4:]))
		content := span{at + header, min(at+header+length, s.end)}
		switch string(head[:4]) {
		case "VP8 ", "VP8L", "VP8X", "ALPH", "ANIM", "ANMF", "ICCP":
		case "EXIF":
			f.edit(cleanEXIF, content)
		case "XMP ":
			f.edit(cleanXMP, content)
		default:
			f.zero(content)
		}
		at = content.end + length%2
	}
	return min(at, f.size)
}
