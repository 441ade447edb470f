package node

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// leavingTime is how long each abandoned download is cancelled after there were too many. The engine
// learns of clients that leave together one after the other, and this time covers them all.
const leavingTime = time.Second

// The engine calls abandon when nobody needs the chunk of a running fetch any more. abandon cancels
// the fetch if the source has not requested any data of the chunk. Otherwise the fetch continues,
// because players often come back, but behind all read-ahead until a reader needs the
// chunk again.
//
// If there are more abandoned downloads than one player leaves behind, abandon cancels them all.
// They would keep the bots busy for seconds. The caller holds Engine.mu.
func (e *Engine) abandon(f *fetch) {
	cancel := func(f *fetch) {
		delete(e.fetches, f.id)
		f.cancel()
	}
	begun := f.buffer.origin.disk.Load() || f.buffer.origin.source.Load()
	if l, ok := e.source.(RequestChecker); !begun || (ok && !l.HasRequested(f.id, &f.buffer)) {
		cancel(f)
		return
	}
	f.want.Urgency = max(f.want.Urgency, teleplay.Prepare)
	f.change(f.want)
	if !f.isAbandonedDownload() {
		return
	}
	var abandoned []*fetch
	for _, other := range e.fetches {
		if other.isAbandonedDownload() {
			abandoned = append(abandoned, other)
		}
	}
	now := time.Now()
	// One player leaves its read-ahead behind, and the chunks before and after a seek.
	if len(abandoned) > e.maxReadAhead+2 {
		e.cancelUntil = now.Add(leavingTime)
	} else if now.After(e.cancelUntil) {
		return
	}
	for _, other := range abandoned {
		cancel(other)
	}
}

// leaveToFills makes a fetch a fill again when its viewers have left. The planner fills just ahead of a viewer, so these
// chunks would otherwise come before those of the viewer's new place. The caller holds Engine.mu.
func (e *Engine) leaveToFills(f *fetch) {
	users := f.refs
	if f.cancel != nil {
		users-- // the running fetch itself
	}
	if f.isDone() || f.fills < users || f.want.Urgency == teleplay.Fill {
		return
	}
	if f.queued != nil {
		e.queue.remove(f)
		defer e.queue.push(f)
	}
	if f.roomTimer != nil {
		f.roomTimer.Stop()
		f.roomTimer = nil
	}
	e.readAheads = slices.DeleteFunc(e.readAheads, func(o *fetch) bool { return o == f })
	f.want.Urgency = teleplay.Fill
	f.change(f.want)
}

// isAbandonedDownload returns whether Telegram is sending the chunk, to this node or to another one,
// for clients that have all left before the end of their ranges. The caller holds Engine.mu.
func (f *fetch) isAbandonedDownload() bool {
	return f.refs == 1 && f.cancel != nil && !f.isDone() && f.buffer.origin.downloaded() &&
		f.want.Urgency != teleplay.Fill && !f.endsRange.Load()
}
