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
	short := binary.BigEndian.Uint32(b[:])
	if short == lengthFollows {
		s.ReadFull(b[8:], at+8)
	}
	kind, header, length := BoxHeader(b[:])
	if short == lengthToEnd {
		length = s.Size - at
	}
	if length < header || length > s.Size-at {
		return "", Span{}
	}
	return kind, Span{at, at + header, at + length}
}

// These lengths of a box have special meanings.
const (
	lengthToEnd   = 0 // the box ends at the end of the file
	lengthFollows = 1 // the real length follows the type, with 64 bits
)

// BoxHeader returns the type of the box that begins with b, the length of its header, and the stated length of the
// whole box, which the caller must check. b has at least 8 bytes. A length of 64 bits is read only if b has 16.
func BoxHeader(b []byte) (kind string, header, length int64) {
	kind, length = string(b[4:8]), int64(binary.BigEndian.Uint32(b))
	if length == lengthFollows && len(b) >= 16 {
		return kind, 16, int64(binary.BigEndian.Uint64(b[8:]))
	}
	return kind, 8, length
}

// MovieBoxes returns the boxes from the start of the file to the end of moov, also those inside moov and mvex.
// Unlike Boxes, it accepts a box that ends after the one that contains it.
func (s *Scanner) MovieBoxes() iter.Seq2[string, Span] {
	return func(yield func(string, Span) bool) {
		for at, end := int64(0), s.Size; at < end; {
			kind, box := s.Box(at)
			if kind == "" || !yield(kind, box) {
				return
			}
			switch kind {
			case "moov":
				at, end = box.Data, box.End
			case "mvex":
				at = box.Data
			default:
				at = box.End
			}
		}
	}
}

// BoxesIn returns the type and the content of each box in b, up to the first one that does not fit or does not
// state its length in 32 bits. The contents are not copied.
func BoxesIn(b []byte) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for rest := b; len(rest) >= 8; {
			kind, header, length := BoxHeader(rest[:8])
			if length < header || length > int64(len(rest)) || !yield(kind, rest[header:length]) {
				return
			}
			rest = rest[length:]
		}
	}
}

// FindIn returns the content of the box at the end of a path of types in b, or nil.
func FindIn(b []byte, path ...string) []byte {
	if len(path) == 0 {
		return b
	}
	for kind, content := range BoxesIn(b) {
		if kind == path[0] {
			return FindIn(content, path[1:]...)
		}
	}
	return nil
}

// IsMP4 reports whether a box of this type can be the first one of an MP4 or QuickTime file.
func IsMP4(box string) bool {
	switch box {
	case "ftyp", "styp", "moov", "mdat", "free", "skip", "wide", "pnot":
		return true
	}
	return false
}
