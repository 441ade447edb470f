package container

import (
	"io"
	"iter"
)

// ID3v2Tags returns the positions of the ID3v2 tags at the start of a song. A program that does not know the
// first tag adds another one.
func ID3v2Tags(r io.ReaderAt) iter.Seq[Span] {
	const maxTags, header, hasFooter = 4, 10, 0x10
	return func(yield func(Span) bool) {
		at := int64(0)
		for range maxTags {
			var b [header]byte
			if n, _ := r.ReadAt(b[:], at); n < header || string(b[:3]) != "ID3" {
				return
			}
			tag := Span{at, at + header, at + header + ID3v2Size(b[6:])}
			if b[5]&hasFooter != 0 {
				tag.End += header
			}
			at = tag.End
			if !yield(tag) {
				return
			}
		}
	}
}

// ID3v2Size returns the length in the first four bytes of b, which have seven bits each.
func ID3v2Size(b []byte) int64 {
	return int64(b[0]&0x7f)<<21 | int64(b[1]&0x7f)<<14 | int64(b[2]&0x7f)<<7 | int64(b[3]&0x7f)
}
