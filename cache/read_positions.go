package cache

import (
	"sync"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxPositions is how many viewers' positions in films are remembered at most.
	maxPositions = 32
	// maxSkip is how many chunks after a viewer's last position a read may be and still count as a
	// read by the same viewer.
	maxSkip = 8
	// positionLife says how long the position of a viewer who does not read on is remembered: until
	// all viewers together have read positionLife more chunks. One viewer who watches a film reads
	// so many chunks in about ten minutes. If positions were remembered much longer, the cache
	// would keep chunks for viewers who do not return.
	positionLife = 200
)

// readPositions remembers which chunk each viewer last read. A viewer will probably read the rest
// of the film, too, so the chunks after that one are worth keeping.
type readPositions struct {
	mu   sync.Mutex
	step int64 // how many chunks the players of all viewers have read since the memory cache was opened
	list [maxPositions]readPosition
}

type readPosition struct {
	chunk teleplay.ChunkID
	step  int64
}

// record notes that a viewer reads a chunk. It returns false if the previous read of this viewer
// was in the same chunk: players request less than a chunk at a time.
func (r *readPositions) record(to teleplay.ChunkID) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	from := &r.list[0]
	for i := range r.list {
		p := &r.list[i]
		if p.chunk.Key() == to.Key() && p.chunk.Index <= to.Index && to.Index-p.chunk.Index <= maxSkip {
			if p.chunk == to && r.isActive(p) {
				return false
			}
			from = p
			break
		}
		if p.step < from.step {
			from = p
		}
	}
	r.step++
	*from = readPosition{to, r.step}
	return true
}

// approaching returns whether a viewer is at an earlier chunk of the same film, and so will
// probably reach this chunk.
func (r *readPositions) approaching(to teleplay.ChunkID) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range r.list {
		p := &r.list[i]
		if p.chunk.Key() == to.Key() && p.chunk.Index < to.Index && r.isActive(p) {
			return true
		}
	}
	return false
}

func (r *readPositions) isActive(p *readPosition) bool {
	return p.step > 0 && r.step-p.step < positionLife
}
