package node

import (
	"time"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// roomTimeout is how long the fetch of a chunk that a player waits for may stay in the queue
// because no memory is free. It is short, so that a client that has no byte of the stream yet can
// soon try another node.
const roomTimeout = time.Second

// Chunks that a player waits for and that are on a disk may exceed the memory budget by 1/storedShare.
const storedShare = 8

// canStart returns whether the fetch of a chunk may start. If no other fetch uses memory, every
// fetch may start. If a player waits for the chunk, its fetch needs only enough free memory. Other
// fetches must leave a quarter of the memory budget free, and not too many of them may ask the
// source at once. Fills have their own limits.
func (e *Engine) canStart(f *fetch) bool {
	if e.held == 0 {
		return true
	}
	if f.want.Urgency == teleplay.Urgent {
		// Fetches that wait for a silent Telegram can use the whole budget. They must not stop a film that needs no download.
		excess := e.held + int64(f.size) - e.memoryBudget
		return excess <= 0 || (excess <= max(e.memoryBudget/storedShare, teleplay.ChunkSize) && e.isStored(f.id))
	}
	if f.want.Urgency == teleplay.Fill {
		return e.queue.fills.canStart(e, f)
	}
	return (e.mayReadAhead(f) || e.onDisk(f.id)) && e.held+int64(f.size) <= e.readAheadBudget
}

// mayReadAhead returns whether a fetch that no player waits for may ask the source. Those that were left at a seek wait
// behind a viewer's there, so up to maxReadAhead of them must not keep it from starting.
func (e *Engine) mayReadAhead(f *fetch) bool {
	counted := slicesx.Count(e.readAheads, func(other *fetch) bool { return other.want.Urgency <= max(f.want.Urgency, teleplay.ReadAhead) })
	return counted < e.maxReadAhead && len(e.readAheads) < 2*e.maxReadAhead
}

// failForRoom fails a fetch that a player waits for and that has waited too long for free memory.
func (e *Engine) failForRoom(f *fetch) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if f.queued != nil {
		e.unqueue(f)
		e.setResult(f, errBusy)
		e.dispatch() // the next fetch in the queue may need less memory than the one that has just left the queue
	}
}

// windowShare returns how many chunks each reader may read ahead so that the read-ahead of all
// readers fits into the memory budget, but at least 1. Readers of paused clients do not count. The
// caller holds Engine.mu.
func (e *Engine) windowShare() int {
	return int(max(1, e.readAheadBudget/teleplay.ChunkSize/int64(max(1, e.readers-e.paused))))
}

// reserve reserves memory for a chunk that another node wants and whose fetch is still queued. That
// memory is allocated before the fetch starts, so the memory budget does not include it yet.
// reserve fails if several such chunks together would need more than a quarter of the budget, or
// for a fill more than half of that.
func (e *Engine) reserve(f *fetch) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if f.queued == nil || f.reserved {
		return nil
	}
	switch total := e.reserved + int64(f.size); {
	case f.want.Urgency == teleplay.Fill && total > e.memoryBudget/backgroundShare:
		return errTooManyFills
	case e.reserved > 0 && total > e.memoryBudget/4:
		return errBusy
	}
	f.reserved = true
	e.reserved += int64(f.size)
	e.dispatch()
	return nil
}
