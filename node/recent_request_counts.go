package node

import (
	"cmp"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// recentTime determines how long a request for a chunk is remembered: 5 to 15 minutes, or less
	// if very many different chunks are requested.
	recentTime = 10 * time.Minute
	// maxRecent is how many different chunks or extents are remembered at most. 8192 chunks are 8
	// GiB.
	maxRecent = 8192
)

// recentCounts counts how often each chunk or extent was requested in the last minutes. The zero
// value is ready to use. Engine.mu guards it.
type recentCounts struct {
	current, previous map[teleplay.ChunkID]int
	rotated           time.Time
}

// add counts a request for a chunk or extent, and returns whether it was already requested
// recently.
func (c *recentCounts) add(id teleplay.ChunkID, now time.Time) bool {
	c.rotate(now)
	c.current[id]++
	return c.current[id]+c.previous[id] > 1
}

func (c *recentCounts) rotate(now time.Time) {
	age := now.Sub(c.rotated)
	if c.current != nil && len(c.current) < maxRecent/2 && age < recentTime/2 {
		return
	}
	c.previous = c.current
	if age >= recentTime {
		c.previous = nil
	}
	c.current, c.rotated = map[teleplay.ChunkID]int{}, now
}

// totals returns for each chunk or extent how often it was requested recently.
func (c *recentCounts) totals(now time.Time) map[teleplay.ChunkID]int {
	c.rotate(now)
	total := make(map[teleplay.ChunkID]int, len(c.current)+len(c.previous))
	for _, half := range []map[teleplay.ChunkID]int{c.current, c.previous} {
		for id, n := range half {
			total[id] += n
		}
	}
	return total
}

// ExtentReads says how often viewers have recently read chunks of an extent. An extent is a group
// of up to 4 consecutive chunks of a file. The JSON names are part of the protocol between nodes.
type ExtentReads struct {
	Extent teleplay.ChunkID `json:"Extent"` // first chunk of the extent
	Reads  int              `json:"Reads"`
}

const maxExtents = 100

// MostRead returns up to maxExtents extents whose chunks the viewers of this node have read most
// often in the last minutes, the most read first.
func (e *Engine) MostRead() []ExtentReads {
	e.mu.Lock()
	reads := e.extentReads.totals(time.Now())
	e.mu.Unlock()
	return MostReadExtents(reads, maxExtents)
}

// MostReadExtents returns up to n extents: those that were read most often, the most read first.
// The map reads contains for each extent how often it was read.
func MostReadExtents(reads map[teleplay.ChunkID]int, n int) []ExtentReads {
	list := make([]ExtentReads, 0, len(reads))
	for id, n := range reads {
		list = append(list, ExtentReads{id, n})
	}
	slices.SortFunc(list, func(a, b ExtentReads) int {
		return cmp.Or(cmp.Compare(b.Reads, a.Reads), cmp.Compare(a.Extent.Uint64(), b.Extent.Uint64()))
	})
	return list[:min(len(list), n)]
}
