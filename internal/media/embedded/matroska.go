package embedded

import (
	"bytes"
	"iter"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
)

// matroska reads the blocks of a subtitle track.
type matroska struct {
	facts.Storage
	keyframes []facts.Keyframe // only for search
}

// index returns the track's blocks, or nil if the film does not say where each one is in its Cluster.
func (m matroska) index() (index []entry) {
	if slices.ContainsFunc(m.Cues, func(c container.Cue) bool { return c.Block == 0 }) {
		return nil
	}
	for _, c := range m.Cues[:min(len(m.Cues), maxEntries)] {
		e := entry{start: m.FilmTime(c.Time), end: m.FilmTime(c.Time + c.Duration), at: c.Cluster + c.Block}
		if c.Duration == 0 {
			e.end += leadIn
		}
		index = append(index, e)
	}
	return index
}

// read returns the block of an entry, and the next ones that have the same time: ffmpeg lists only the first of them.
func (m matroska) read(s *container.Scanner, e entry, seen map[int64]bool) iter.Seq[packet] {
	return func(yield func(packet) bool) {
		// The index counts from the end of the Cluster's header. Its eight possible lengths are tried, because
		// reading it would need another chunk.
		for at := e.at + 5; at <= e.at+12; at++ {
			first, ok := s.Block(s.Element(at))
			if !ok || first.Track != m.Number {
				continue
			}
			for b := range s.Blocks(at) {
				if b.Track != m.Number || b.Time != first.Time || seen[b.Data] {
					break
				}
				seen[b.Data] = true
				if !yield(m.packet(s, b, e.start)) {
					break
				}
			}
			return
		}
	}
}

// packet reads a block of the track. It has no data if it is too large.
func (m matroska) packet(s *container.Scanner, b container.Block, start float64) packet {
	p := packet{start: start, end: start + usualLength, at: b.Data}
	if duration, stated := s.Duration(b); stated {
		p.end = start + m.FilmTime(duration) - m.FilmTime(0)
	}
	if b.End-b.Data <= maxPacket {
		p.data = m.Decode(s.Head(b.Data, b.End, maxPacket), maxPacket)
		p.cost = max(len(p.data), int(b.End-b.Data))
	}
	if m.IsWebM {
		lines := bytes.SplitN(p.data, []byte("\n"), 3)
		p.data = lines[len(lines)-1]
	}
	return p
}
