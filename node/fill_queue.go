package node

import (
	"container/list"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// minFills is how many fills of one queue may run at once, unless memory is short. One bot
	// needs about as many chunks on their way for its full speed.
	minFills = 8
	// backgroundShare limits memory: each queue of fills, the recent fills, and the chunks on their
	// way to an owner may each use 1/backgroundShare of the memory budget.
	backgroundShare = 8
	// recentFillTime is how long a node keeps a chunk that it has fetched for another node's disk.
	// Until the inventory shows the chunk on that disk, viewers ask this node for it.
	recentFillTime = 3 * time.Second
)

var errTooManyFills = teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node already fetches too many chunks for the disks of other nodes.").After(busyRetry)

// fillQueue has the fetches with the urgency teleplay.Fill that have not started.
type fillQueue struct {
	waiting list.List
	started int // number of fills from this queue that use memory
}

// fills has the state of an engine's fills. Engine.mu guards it.
//
// The fills that other nodes wait for have a queue of their own. With one queue, all running fills
// of two nodes could wait for queued fills of the other one.
type fills struct {
	own, shared fillQueue
	limit       int      // maximum of fillQueue.started
	recent      []*fetch // complete fills for other nodes, the oldest first
}

// backgroundChunks returns how many chunks fit into 1/backgroundShare of a memory budget.
func backgroundChunks(budget int64) int { return int(budget / backgroundShare / teleplay.ChunkSize) }

func (s *fills) queueOf(f *fetch) *fillQueue {
	if f.want.Shared {
		return &s.shared
	}
	return &s.own
}

// next returns a queued fill that may start, or nil.
func (s *fills) next(e *Engine) *fetch {
	for _, q := range []*fillQueue{&s.shared, &s.own} {
		if el := q.waiting.Front(); el != nil && e.canStart(el.Value.(*fetch)) {
			return el.Value.(*fetch)
		}
	}
	return nil
}

// canStart returns whether a fill may start. Fills leave half of the memory budget to viewers. A
// fill that another node waits for and that only reads the disk does not wait for downloads.
func (s *fills) canStart(e *Engine, f *fetch) bool {
	return e.held+int64(f.size) <= e.memoryBudget/2 && (s.queueOf(f).started < s.limit || (f.want.Shared && e.onDisk(f.id)))
}

// count makes a fill that starts count towards the limit of its queue, until uncount is called.
func (s *fills) count(f *fetch) {
	f.countsIn = s.queueOf(f)
	f.countsIn.started++
}

func (s *fills) uncount(f *fetch) {
	if f.countsIn != nil {
		f.countsIn.started--
		f.countsIn = nil
	}
}

// keepRecent keeps a complete fill for recentFillTime, or until newer ones need its memory.
func (s *fills) keepRecent(e *Engine, f *fetch) {
	s.uncount(f)
	f.refs++
	s.recent = append(s.recent, f)
	s.dropRecent(e, len(s.recent)-backgroundChunks(e.memoryBudget))
	id := f.id // the timer must not keep the chunk in memory
	time.AfterFunc(recentFillTime, func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		for i, f := range s.recent {
			if f.id == id {
				s.dropRecent(e, i+1)
				e.dispatch()
				return
			}
		}
	})
}

// dropRecent releases the n oldest recent fills.
func (s *fills) dropRecent(e *Engine, n int) {
	for range n {
		e.release(s.recent[0])
		s.recent[0], s.recent = nil, s.recent[1:]
	}
}
