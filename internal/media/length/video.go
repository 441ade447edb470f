package length

import (
	"bytes"
	"encoding/binary"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// mp4Duration returns the duration of an MP4 film in seconds. It is in the box mvhd. If the film consists
// of moofs, mvhd has only the length of the first one, and the box mehd may have that of all.
func (s *scanner) mp4Duration() (seconds float64) {
	perSecond := 0.0
	for kind, box := range s.MovieBoxes() {
		switch kind {
		case "mvhd":
			header := s.mp4Header(box)
			perSecond = container.ClockRate(header)
			seconds = quotient(container.HeaderDuration(header), perSecond)
		case "mvex":
			seconds = 0
		case "mehd":
			return quotient(container.FragmentedDuration(s.mp4Header(box)), perSecond)
		}
	}
	return seconds
}

// mp4Header returns the first bytes in a box mvhd or mehd, also if the box states a length that is too small.
func (s *scanner) mp4Header(box container.Span) []byte {
	b := make([]byte, 32)
	s.ReadFull(b, box.Data)
	b[0] = min(b[0], 1) // an unknown version is read like version 1
	return b
}

// matroskaDuration returns the duration of a Matroska film in seconds. It is in the element Info before
// the first Cluster.
func (s *scanner) matroskaDuration() float64 {
	scale, length := 1e6, 0.0 // a Matroska file has its length in units of scale nanoseconds
	for e := range s.InfoElements() {
		switch {
		case e.End == 0 || e.ID == container.IDCluster:
			return 0
		case e.ID == container.IDTimestampScale:
			scale = float64(s.Uint(e))
		case e.ID == container.IDDuration:
			length = s.Float(e)
		}
	}
	return quotient(length*scale, 1e9)
}

// aviDuration returns the duration of an AVI film in seconds. The header avih has the number of pictures.
// In a film of more than 1 GB, avih counts only the pictures of its first part, and the header dmlh
// has the number of all.
func (s *scanner) aviDuration() float64 {
	b := make([]byte, teleplay.PartSize)
	s.ReadFull(b, 0) // behind the end of a short file, b has zeros
	pictures := binary.LittleEndian.Uint32(b[48:])
	if i := bytes.Index(b, []byte("dmlh")); i > 0 && i+12 <= len(b) {
		pictures = max(pictures, binary.LittleEndian.Uint32(b[i+8:]))
	}
	return quotient(float64(pictures)*float64(binary.LittleEndian.Uint32(b[32:])), 1e6)
}
