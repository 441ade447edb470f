package media

import (
	"bytes"
	"encoding/binary"
	"math"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/container"
)

const (
	idTimestampScale = 0x2AD7B1
	idDuration       = 0x4489
)

// mp4Duration returns the duration of an MP4 film in seconds. It is in the box mvhd. If the film consists
// of fragments, mvhd has only the length of the first one, and the box mehd may have that of all.
func (s *scanner) mp4Duration() (seconds float64) {
	perSecond := 0.0
	for at, moov := int64(0), s.Size; at < moov; {
		kind, box := s.Box(at)
		var b [32]byte
		switch kind {
		case "":
			return seconds
		case "moov":
			at, moov = box.Data, box.End
			continue
		case "mvhd":
			s.ReadFull(b[:], box.Data)
			if b[0] == 0 {
				perSecond = float64(binary.BigEndian.Uint32(b[12:]))
				seconds = quotient(float64(binary.BigEndian.Uint32(b[16:])), perSecond)
			} else { // in version 1, the times before these numbers and the length have 64 bits
				perSecond = float64(binary.BigEndian.Uint32(b[20:]))
				seconds = quotient(float64(binary.BigEndian.Uint64(b[24:])), perSecond)
			}
		case "mvex":
			at, seconds = box.Data, 0
			continue
		case "mehd":
			s.ReadFull(b[:], box.Data)
			if b[0] == 0 {
				return quotient(float64(binary.BigEndian.Uint32(b[4:])), perSecond)
			}
			return quotient(float64(binary.BigEndian.Uint64(b[4:])), perSecond)
		}
		at = box.End
	}
	return seconds
}

// matroskaDuration returns the duration of a Matroska film in seconds. It is in the element Info before
// the first Cluster.
func (s *scanner) matroskaDuration() float64 {
	scale, length := 1e6, 0.0 // a Matroska file has its length in units of scale nanoseconds
	for at, info := int64(0), int64(math.MaxInt64); at < info; {
		e := s.Element(at)
		switch e.ID {
		case container.IDSegment:
			at = e.Data
			continue
		case container.IDInfo:
			at, info = e.Data, e.End
			continue
		case idTimestampScale:
			scale = float64(s.Uint(e))
		case idDuration:
			length = s.Float(e)
		case container.IDCluster:
			return 0
		}
		if e.End == 0 {
			return 0
		}
		at = e.End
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
