package container

import (
	"encoding/binary"
	"iter"
)

// Span is the position of an MP4 box. The box begins at the offset At, and its content is between the offsets
// Data and End.
type Span struct{ At, Data, End int64 }

// Boxes returns the types and the positions of the boxes inside a box.
func (s *Scanner) Boxes(in Span) iter.Seq2[string, Span] {
	return func(yield func(string, Span) bool) {
		for at := in.Data; at < in.End; {
			kind, box := s.Box(at)
			if kind == "" || box.End > in.End || !yield(kind, box) {
				return
			}
			at = box.End
		}
	}
}

// Find returns the box at the end of a path of types, or the zero span.
func (s *Scanner) Find(in Span, path ...string) Span {
	if len(path) == 0 {
		return in
	}
	for kind, box := range s.Boxes(in) {
		if kind == path[0] {
			return s.Find(box, path[1:]...)
		}
	}
	return Span{}
}

// Content returns n bytes of a box after its header. Those after the end of the box are zero.
func (s *Scanner) Content(box Span, n int64) []byte {
	b := make([]byte, n)
	s.ReadFull(b[:max(0, min(n, box.End-box.Data))], box.Data)
	return b
}

// Box returns the type and the position of the MP4 box that begins at the offset at. The type is empty if
// there is no complete box.
func (s *Scanner) Box(at int64) (kind string, box Span) {
	var b [16]byte
	if s.ReadFull(b[:8], at) < 8 {
		return "", Span{}
	}
	header, length := int64(8), int64(binary.BigEndian.Uint32(b[:]))
	switch length {
	case 0: // an MP4 box with length 0 ends at the end of the file
		length = s.Size - at
	case 1: // in an MP4 box, length 1 means that the real length follows, with 64 bits
		s.ReadFull(b[8:], at+8)
		header, length = 16, int64(binary.BigEndian.Uint64(b[8:]))
	}
	if length < header || length > s.Size-at {
		return "", Span{}
	}
	return string(b[4:8]), Span{at, at + header, at + length}
}

// IsMP4 reports whether a box of this type can be the first one of an MP4 or QuickTime file.
func IsMP4(box string) bool {
	switch box {
	case "ftyp", "styp", "moov", "mdat", "free", "skip", "wide", "pnot":
		return true
	}
	return false
}
