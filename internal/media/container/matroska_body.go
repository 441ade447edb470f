package container

import (
	"bytes"
	"encoding/binary"
	"iter"
	"math"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The ids of Matroska elements include the bits that mark the length of the id.
const (
	IDBody, IDSeekHead, IDInfo, IDTracks = 0x18538067, 0x114D9B74, 0x1549A966, 0x1654AE6B
	IDChapters, IDCues, IDCluster        = 0x1043A770, 0x1C53BB6B, 0x1F43B675
	IDSeek, IDSeekID, IDSeekPosition     = 0x4DBB, 0x53AB, 0x53AC
	IDTimestampScale, IDDuration         = 0x2AD7B1, 0x4489

	idCueTime, idCuePositions, idCueTrack, idCueCluster    = 0xB3, 0xB7, 0xF7, 0xF1
	idCueBlock, idCueDuration, idBlockDuration, idChecksum = 0xF0, 0xB2, 0x9B, 0xBF
	idClusterTime, idSimpleBlock, idBlockGroup, idBlock    = 0xE7, 0xA3, 0xA0, 0xA1
)

// Body is the content of a Matroska file. The specification calls this element Segment.
type Body struct {
	Data int64 // the offset from which the positions in the file count

	s         *Scanner
	positions map[uint64]int64 // of the first element with each id
	second    int64            // the position of a SeekHead that has not been read yet; 0 = none
}

// Body reads the elements before the first Cluster of a Matroska file.
func (s *Scanner) Body() *Body {
	body := &Body{Data: s.Element(s.Element(0).End).Data, s: s, positions: map[uint64]int64{}}
	for e := range s.Walk(body.Data, s.Size, 0) {
		if e.ID == IDSeekHead {
			body.addSeekHead(e)
		} else if e.ID > 1<<24 { // the ids of top elements have four bytes
			body.positions[e.ID] = e.At
		}
		if e.ID == IDCluster {
			break
		}
	}
	return body
}

// addSeekHead reads only the first 16 KiB, because a SeekHead that lists every Cluster is longer.
func (body *Body) addSeekHead(head Element) {
	head.End = min(head.End, head.Data+teleplay.PartSize)
	for seek := range body.s.Children(head) {
		id, at := body.s.Uint(body.s.Child(seek, IDSeekID)), body.Data+int64(body.s.Uint(body.s.Child(seek, IDSeekPosition)))
		if id == IDSeekHead {
			body.second = at
		} else if id > 1<<24 && body.positions[id] == 0 {
			body.positions[id] = at
		}
	}
}

// Find returns the first top element with this id, or the zero element.
func (body *Body) Find(id uint64) Element {
	if body.positions[id] == 0 && body.second != 0 {
		body.addSeekHead(body.s.Element(body.second))
		body.second = 0 // valid files have at most two SeekHeads, and hostile files could have a loop
	}
	if e := body.s.Element(body.positions[id]); e.ID == id {
		return e
	}
	return Element{}
}

// InfoElements returns the elements before the Info and inside it. Unlike Find, it reads nothing after the Info
// and follows no SeekHead. If the file is damaged there or has no Info, the End of the last element is 0.
func (s *Scanner) InfoElements() iter.Seq[Element] {
	return func(yield func(Element) bool) {
		for at, end := int64(0), int64(math.MaxInt64); at < end; {
			switch e := s.Element(at); e.ID {
			case IDBody:
				at = e.Data
			case IDInfo:
				at, end = e.Data, e.End
			default:
				if !yield(e) || e.End == 0 {
					return
				}
				at = e.End
			}
		}
	}
}

// Cue is an entry in the index of a Matroska file.
type Cue struct {
	Time, Duration int64 // in the units of the file; only subtitles have a duration
	Cluster        int64 // the offset of the Cluster in the file
	Block          int64 // the offset of the block in the content of its Cluster; 0 = unknown
}

// maxCues is more than the entries of a film of four hours whose 60 pictures a second are all keyframes.
const maxCues = 1 << 20

// Cues returns the first maxCues entries of the index for the track with this number, in the order of the file.
func (body *Body) Cues(track uint64) (cues []Cue) {
	e := body.Find(IDCues)
	b := body.s.Bytes(e.Data, e.End)
	s := NewScanner(bytes.NewReader(b), int64(len(b)), len(b))
	for point := range s.Children(Element{End: s.Size}) {
		var time int64
		for e := range s.Children(point) {
			if e.ID == idCueTime { // it comes first
				time = int64(s.Uint(e))
			} else if e.ID == idCuePositions && s.Uint(s.Child(e, idCueTrack)) == track && len(cues) < maxCues {
				cues = append(cues, Cue{
					Time:     time,
					Duration: int64(s.Uint(s.Child(e, idCueDuration))),
					Cluster:  body.Data + int64(s.Uint(s.Child(e, idCueCluster))),
					Block:    int64(s.Uint(s.Child(e, idCueBlock))),
				})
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

	group Element // zero for a SimpleBlock
}

// Block returns the block in an element, if it is a SimpleBlock or a BlockGroup. Its time counts from that of its Cluster.
func (s *Scanner) Block(e Element) (b Block, ok bool) {
	if e.ID == idBlockGroup {
		b.group, e = e, s.Child(e, idBlock)
	} else if e.ID != idSimpleBlock {
		return b, false
	}
	track, n := s.Vint(e.Data)
	var head [3]byte // its time, and flags
	b.Track, b.Data, b.End = track&^(1<<(7*n)), e.Data+int64(n+len(head)), e.End
	ok = n > 0 && b.Data <= b.End && s.ReadFull(head[:], e.Data+int64(n)) == len(head)
	b.Time = int64(int16(binary.BigEndian.Uint16(head[:])))
	return b, ok
}

// Duration returns how long a block is shown, if the file states it.
func (s *Scanner) Duration(b Block) (duration int64, stated bool) {
	e := s.Child(b.group, idBlockDuration)
	return int64(s.Uint(e)), e.ID != 0
}

// Blocks returns the blocks from the Cluster at this offset to the end of the file, or to the first damage. The
// offset may also be that of a block. The times up to the next Cluster then lack that of the block's own.
func (s *Scanner) Blocks(at int64) iter.Seq[Block] {
	return func(yield func(Block) bool) {
		var time int64
		for e := s.Element(at); e.ID == IDCluster || e.End != 0; e = s.Element(e.End) {
			if e.ID == IDCluster {
				e.End = e.Data // continue inside it, because its length may be unknown
			} else if e.ID == idClusterTime {
				time = int64(s.Uint(e))
			} else if b, ok := s.Block(e); ok {
				b.Time += time
				if !yield(b) {
					return
				}
			}
		}
	}
}

// ClusterID has the bytes with which a Cluster begins. A picture may also contain them.
const ClusterID = "\x1f\x43\xb6\x75"

// ClusterTime returns the time of the Cluster at an offset that has ClusterID, or false if there is none.
func (s *Scanner) ClusterTime(at int64) (time int64, ok bool) {
	e := s.Element(s.Element(at).Data)
	if e.ID == idChecksum {
		e = s.Element(e.End)
	}
	return int64(s.Uint(e)), e.ID == idClusterTime && e.End > e.Data && e.End-e.Data <= 8
}
