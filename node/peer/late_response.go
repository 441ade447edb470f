package peer

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// A response is late after twice the time within which 95 % of the node's last responses began,
	// but not before minLateAfter, and after maxLateAfter at the latest.
	minLateAfter, maxLateAfter = 150 * time.Millisecond, 500 * time.Millisecond
	// A peek asks the other node for a chunk only if the node already has it or is loading it. Unless
	// the chunk is listed for that node, the response is late after peekLateAfter if a player waits,
	// and otherwise after maxLateAfter.
	peekLateAfter = 30 * time.Millisecond
)

// lateAfter returns how long a response of the other node may take before it counts as late.
func (l *latency) lateAfter() time.Duration {
	return min(max(minLateAfter, 2*l.header.percentile95()), maxLateAfter)
}

// startLateTimer starts the timer that reports that the other node's response is late.
func (r *request) startLateTimer() {
	p := r.peer
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests++
	r.startedAt = time.Now()
	lateAfter := p.latency.lateAfter()
	switch {
	case r.key.guess() && r.urgency <= teleplay.FirstWindow:
		lateAfter = peekLateAfter
	case r.key.guess():
		lateAfter = maxLateAfter
	}
	r.lateTimer = time.AfterFunc(lateAfter, r.reportLate)
}

// headerArrived records that the headers of the other node's response have arrived. hit says that
// the node has the chunk. If the node still has to load the chunk, its response does not count as
// late any more: its bots download the chunk, and another source would only download it a second
// time.
func (r *request) headerArrived(hit bool) {
	r.hit = hit
	close(r.gotHeader)
	if hit && !r.key.guess() {
		return
	}
	r.lateTimer.Stop()
	if !hit {
		p := r.peer
		p.mu.Lock()
		defer p.mu.Unlock()
		p.latency.header.add(time.Since(r.startedAt))
	}
}

// reportLate tells all fetches of the request that the other node's response is late.
func (r *request) reportLate() {
	r.late.Store(true)
	for _, f := range r.fetches {
		if f != nil && f.onLate != nil {
			f.onLate()
		}
	}
}
