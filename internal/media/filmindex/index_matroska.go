package filmindex

import (
	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// matroska adds the SeekHead and the Cues of a Matroska file to the found ranges. The Cues are the
// index, the SeekHead is a list of the positions of other elements. matroska looks for the Cues
// among the elements before the first Cluster, and at the position that the SeekHead gives. It also
// looks into a body of unknown length, because live recordings have one.
func (s *scanner) matroska() {
	body, looked := int64(0), false
	for e := range s.Walk(0, s.Size, container.IDBody) {
		switch e.ID {
		case container.IDBody:
			body = e.Data
		case container.IDSeekHead:
			if !looked && s.seekHead(e, body) {
				return
			}
			// Further SeekHeads are ignored: a hostile file could have many, and each would cost
			// reads.
			looked = true
		case container.IDCues:
			s.addRange(e.At, e.End)
			return
		case container.IDCluster:
			return
		}
	}
}

// seekHead adds the SeekHead h to the found ranges, a second SeekHead if h refers to one, and the
// Cues if one of the two refers to them. It returns whether it has found the Cues. It does not
// follow a third SeekHead: valid files have at most two, and hostile files could have a loop.
func (s *scanner) seekHead(h container.Element, body int64) (found bool) {
	s.addRange(h.At, h.End)
	cues, second := s.seek(h, body)
	if e := s.Element(second); e.ID == container.IDSeekHead {
		s.addRange(e.At, e.End)
		if cues < 0 {
			cues, _ = s.seek(e, body)
		}
	}
	e := s.Element(cues)
	if e.ID != container.IDCues {
		return false
	}
	s.addRange(e.At, e.End)
	return true
}

// seek returns the positions of the Cues and of another SeekHead that the SeekHead h refers to, or
// -1 for each that h does not mention. It reads at most the first 16 KiB of h, because a SeekHead
// that lists every Cluster is longer.
func (s *scanner) seek(h container.Element, body int64) (cues, second int64) {
	cues, second = -1, -1
	var id uint64
	for e := range s.Walk(h.Data, min(h.End, h.Data+teleplay.PartSize), container.IDSeek) {
		switch e.ID {
		case container.IDSeekID:
			id = s.Uint(e)
		case container.IDSeekPosition:
			// The position of the element may be wrong, so the caller checks what is there.
			position := body + int64(s.Uint(e))
			switch id {
			case container.IDCues:
				cues = position
			case container.IDSeekHead:
				second = position
			}
		}
	}
	return cues, second
}
