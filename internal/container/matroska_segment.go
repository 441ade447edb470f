package container

import (
	"bytes"
	"encoding/binary"
	"iter"

	"github.com/teleplay/teleplay"
)

// The ids of Matroska elements include the bits that mark the length of the id.
const (
	IDSegment, IDSeekHead, IDInfo, IDTracks = 0x18538067, 0x114D9B74, 0x1549A966, 0x1654AE6B
	IDChapters, IDCues, IDCluster           = 0x1043A770, 0x1C53BB6B, 0x1F43B675

	idSeekID, idSeekPosition                            = 0x53AB, 0x53AC
	idCueTime, idCuePositions, idCueTrack, idCueCluster = 0xB3, 0xB7, 0xF7, 0xF1
	idCueBlock                                          = 0xF0
	idClusterTime, idSimpleBlock, idBlockGroup, idBlock = 0xE7, 0xA3, 0xA0, 0xA1
)

// Segment is the content of a Matroska file.
type Segment struct {
	Data int64 // the offset from which the positions in the file count

	s         *Scanner
	positions map[uint64]int64 // of the first element with each id
	second    int64            // the position of a SeekHead that has not been read yet; 0 = none
}

// Segment reads the elements before the first Cluster of a Matroska file.
func (s *Scanner) Segment() *Segment {
	g := &Segment{Data: s.Element(s.Element(0).End).Data, s: s, positions: map[uint64]int64{}}
	for e := s.Element(g.Data); e.ID != 0; e = s.Element(e.End) {
		if e.ID == IDSeekHead {
			g.addSeekHead(e)
		} else if e.ID > 1<<24 { // the ids of top elements have four bytes
			g.positions[e.ID] = e.At
		}
		if e.ID == IDCluster || e.End == 0 { // the length of a Cluster of a live recording is unknown
			break
		}
	}
	return g
}

// addSeekHead reads only the first 16 KiB, because a SeekHead that lists every Cluster is longer.
func (g *Segment) addSeekHead(head Element) {
	head.End = min(head.End, head.Data+teleplay.PartSize)
	for seek := range g.s.Children(head) {
		id, at := g.s.Uint(g.s.Child(seek, idSeekID)), g.Data+int64(g.s.Uint(g.s.Child(seek, idSeekPosition)))
		if id == IDSeekHead {
			g.second = at
		} else if id > 1<<24 && g.positions[id] == 0 {
			g.positions[id] = at
		}
	}
}

// Find returns the first top element with this id, or the zero element.
func (g *Segment) Find(id uint64) Element {
	if g.positions[id] == 0 && g.second != 0 {
		g.addSeekHead(g.s.Element(g.second))
		g.second = 0 // valid files have at most two SeekHeads, and hostile files could have a loop
	}
	if e := g.s.Element(g.positions[id]); e.ID == id {
		return e
	}
	return Element{}
}

// Cue is an entry in the index of a Matroska file.
type Cue struct {
	Time    int64 // in the units of the file
	Cluster int64 // the offset of the Cluster in the file
	Block   int64 // the offset of the block in the content of its Cluster; 0 = unknown
}

// Cues returns the entries of the index for the track with this number, in the order of the file.
func (g *Segment) Cues(track uint64) (cues []Cue) {
	e := g.Find(IDCues)
	b := g.s.Bytes(e.Data, e.End)
	s := NewScanner(bytes.NewReader(b), int64(len(b)), len(b))
	for point := range s.Children(Element{End: s.Size}) {
		var time int64
		for e := range s.Children(point) {
			if e.ID == idCueTime { // it comes first
				time = int64(s.Uint(e))
			} else if e.ID == idCuePositions && s.Uint(s.Child(e, idCueTrack)) == track {
				cues = append(cues, Cue{time, g.Data + int64(s.Uint(s.Child(e, idCueCluster))), int64(s.Uint(s.Child(e, idCueBlock)))})
			}
		}
	}
	return cues
}

// Block is a picture, some sound or a subtitle in a Matroska file.
type Block struct {
	Track     uint64
	Time      int64 // in the units of the file
	Data, End int64 // the offsets of its content. If it has several frames, their sizes come first
}

// Blocks returns the blocks from the Cluster at this offset to the end of the file, or to the first damage.
func (s *Scanner) Blocks(cluster int64) iter.Seq[Block] {
	return func(yield func(Block) bool) {
		var time int64
		for e := s.Element(cluster); e.ID == IDCluster || e.End != 0; e = s.Element(e.End) {
			block := e
			switch e.ID {
			case IDCluster:
				e.End = e.Data // continue inside it, because its length may be unknown
			case idClusterTime:
				time = int64(s.Uint(e))
			case idBlockGroup:
				block = s.Child(e, idBlock)
				fallthrough
			case idSimpleBlock:
				track, n := s.Vint(block.Data)
				var b [3]byte // its time after that of the Cluster, and flags
				if data := block.Data + int64(n+len(b)); n > 0 && data <= block.End && s.ReadFull(b[:], block.Data+int64(n)) == len(b) &&
					!yield(Block{track &^ (1 << (7 * n)), time + int64(int16(binary.BigEndian.Uint16(b[:]))), data, block.End}) {
					return
				}
			}
		}
	}
}
