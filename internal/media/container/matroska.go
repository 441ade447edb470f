package container

import (
	"encoding/binary"
	"iter"
	"math"
	"math/bits"
)

// EBMLHeader is the id of an EBML header, which starts a Matroska file.
const EBMLHeader = "\x1a\x45\xdf\xa3"

// Element is the position of a Matroska element in the file. The element begins at the offset At,
// and its content is between the offsets Data and End. End is 0 if the length is unknown or the
// element would end after the file.
type Element struct {
	ID            uint64
	At, Data, End int64
}

// Element returns the Matroska element that begins at the offset at. The id of the result is 0 if
// there is no element.
func (s *Scanner) Element(at int64) Element {
	id, n := s.Vint(at)
	length, m := s.Vint(at + int64(n))
	if n == 0 || m == 0 {
		return Element{}
	}
	e := Element{ID: id, At: at, Data: at + int64(n+m)}
	unknown := uint64(1)<<(7*m) - 1 // in a Matroska file, all bits of a length are set if the length is unknown
	if length &= unknown; length != unknown && length <= uint64(s.Size-e.Data) {
		e.End = e.Data + int64(length)
	}
	return e
}

// Vint returns the variable-length number at the offset at of a Matroska file, and how many bytes
// the number has: one more than its first byte has leading zero bits. The returned number still
// contains the marker bit after these zeros.
func (s *Scanner) Vint(at int64) (v uint64, n int) {
	var first [1]byte
	if s.ReadFull(first[:], at) == 0 || first[0] == 0 {
		return 0, 0
	}
	n = bits.LeadingZeros8(first[0]) + 1
	var b [8]byte
	if s.ReadFull(b[8-n:], at) < n {
		return 0, 0
	}
	return binary.BigEndian.Uint64(b[:]), n
}

// Uint returns the unsigned number in the Matroska element e, or 0 if e does not contain one.
func (s *Scanner) Uint(e Element) uint64 {
	var b [8]byte
	if n := e.End - e.Data; n > 0 && n <= 8 {
		s.ReadFull(b[8-n:], e.Data)
	}
	return binary.BigEndian.Uint64(b[:])
}

// Children returns the complete elements inside the element e.
func (s *Scanner) Children(e Element) iter.Seq[Element] {
	return func(yield func(Element) bool) {
		for at := e.Data; at < e.End; {
			child := s.Element(at)
			if child.End == 0 || child.End > e.End || !yield(child) {
				return
			}
			at = child.End
		}
	}
}

// Walk returns the elements that begin between two offsets. It continues inside those with the id enter, also if
// their length is unknown; 0 = none. Unlike Children, it also returns an incomplete element, and ends after it.
func (s *Scanner) Walk(from, to int64, enter uint64) iter.Seq[Element] {
	return func(yield func(Element) bool) {
		for at := from; at < to; {
			e := s.Element(at)
			switch {
			case e.ID == 0 || !yield(e):
				return
			case e.ID == enter:
				at = e.Data
			case e.End == 0:
				return
			default:
				at = e.End
			}
		}
	}
}

// Child returns the first element with this id inside e, or the zero element.
func (s *Scanner) Child(e Element, id uint64) Element {
	for child := range s.Children(e) {
		if child.ID == id {
			return child
		}
	}
	return Element{}
}

// Float returns the floating-point number in the Matroska element e, or 0 if e does not contain one.
func (s *Scanner) Float(e Element) float64 {
	if e.End-e.Data == 4 {
		return float64(math.Float32frombits(uint32(s.Uint(e))))
	}
	return math.Float64frombits(s.Uint(e))
}
