package filmindex

import (
	"encoding/binary"

	"github.com/teleplay/teleplay/internal/media/container"
)

// mp4 adds the index of an MP4 file to the found ranges. It reads the headers of the boxes from the
// start of the file up to the first moof. A file without moofs usually has moov or
// mdat as its last box, so the search jumps over only one large box.
func (s *scanner) mp4() {
	for kind, box := range s.Boxes(container.Span{End: s.Size}) {
		switch kind {
		case "moov", "sidx":
			s.addRange(box.At, box.End)
		case "moof":
			s.mfra()
			return
		}
	}
}

// mfra adds the mfra box to the found ranges. This box is the index of the moofs and ends the
// file. The last four bytes of the file contain the length of the mfra box.
func (s *scanner) mfra() {
	var mfro [16]byte
	s.ReadFull(mfro[:], s.Size-int64(len(mfro)))
	if string(mfro[4:8]) != "mfro" {
		return
	}
	at := s.Size - int64(binary.BigEndian.Uint32(mfro[12:]))
	if kind, box := s.Box(at); kind == "mfra" && box.End == s.Size {
		s.addRange(at, box.End)
	}
}
