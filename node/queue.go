package node

import (
	"container/list"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// queue has the fetches of chunks that have not started. The most urgent one comes first; among
// equally urgent ones, the one that was added first. The zero value is an empty queue.
type queue struct {
	lists [teleplay.Fill]list.List // for each urgency except Fill
	fills fills
}

// listOf returns the list for a fetch. So the Want of a fetch must not change while it is queued.
func (q *queue) listOf(f *fetch) *list.List {
	if f.want.Urgency == teleplay.Fill {
		return &q.fills.queueOf(f).waiting
	}
	return &q.lists[f.want.Urgency]
}

func (q *queue) push(f *fetch) { f.queued = q.listOf(f).PushBack(f) }

func (q *queue) remove(f *fetch) {
	q.listOf(f).Remove(f.queued)
	f.queued = nil
}

// first returns the most urgent fetch that is no fill.
func (q *queue) first() *fetch {
	for u := range q.lists {
		if el := q.lists[u].Front(); el != nil {
			return el.Value.(*fetch)
		}
	}
	return nil
}

// blockingPeers returns the first queued fetch that another node waits for, if all running read-ahead
// itself waits for other nodes. That fetch must start although too many are running: otherwise the
// read-ahead of two nodes could wait for each other's queues.
func (q *queue) blockingPeers(e *Engine) *fetch {
	if e.reserved == 0 || slices.ContainsFunc(e.readAheads, func(f *fetch) bool { return f.want.Shared || !f.buffer.origin.waitsForPeers() }) {
		return nil
	}
	for u := teleplay.FirstWindow; u < teleplay.Fill; u++ {
		for el := q.lists[u].Front(); el != nil; el = el.Next() {
			if f := el.Value.(*fetch); f.want.Shared {
				return f
			}
		}
	}
	return nil
}

func (q *queue) len() (n int) {
	for u := range q.lists {
		n += q.lists[u].Len()
	}
	return n + q.fills.own.waiting.Len() + q.fills.shared.waiting.Len()
}

// dispatch starts queued fetches of chunks as long as the first one in the queue may start, and
// then fills. The caller holds Engine.mu.
func (e *Engine) dispatch() {
	for f := e.queue.first(); f != nil && !e.closed && e.canStart(f); f = e.queue.first() {
		e.unqueue(f)
		e.start(f)
	}
	if f := e.queue.blockingPeers(e); f != nil && !e.closed && e.held+int64(f.size) <= e.readAheadBudget {
		e.unqueue(f)
		e.start(f)
	}
	for f := e.queue.fills.next(e); f != nil && !e.closed; f = e.queue.fills.next(e) {
		e.unqueue(f)
		e.start(f)
	}
}

func (e *Engine) unqueue(f *fetch) {
	e.queue.remove(f)
	if f.reserved {
		e.reserved -= int64(f.size)
	}
	if f.roomTimer != nil {
		f.roomTimer.Stop()
	}
}
