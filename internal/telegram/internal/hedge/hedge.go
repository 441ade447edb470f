// Package hedge learns how long a lane is usually silent before a response, and limits the second requests for late ones.
package hedge

import (
	"slices"
	"time"
)

const (
	// MinDelay is the shortest wait before a second request.
	MinDelay = 150 * time.Millisecond
	// At most one in hedgeShare requests of the current and the previous minute may be a second
	// request for the same part (a hedge). But hedgesAlwaysAllowed hedges are always allowed,
	// because after a quiet time there are too few requests for this rule to allow any.
	hedgeShare          = 10
	hedgesAlwaysAllowed = 2

	latencySamples    = 64 // number of response times that are kept for each data centre
	latencyMinSamples = 16 // percentile95 is computed again after this many responses
)

// latencies holds how long the last responses of one data centre took to begin.
type latencies struct {
	samples      [latencySamples]time.Duration
	count        int
	percentile95 time.Duration // 95 % of the kept response times are not longer than this; 0 = not known yet
	sinceUpdate  int           // number of response times added since percentile95 was computed
}

func (l *latencies) add(took time.Duration) {
	l.samples[l.count%latencySamples] = took
	l.count++
	if l.sinceUpdate++; l.sinceUpdate >= latencyMinSamples {
		l.sinceUpdate = 0
		sorted := l.samples
		known := sorted[:min(l.count, latencySamples)]
		slices.Sort(known)
		l.percentile95 = known[len(known)*95/100]
	}
}

// Policy decides whether and when a part that a player waits for is requested a second time
// (hedged), because its response is late. The zero value is ready. The caller's lock must guard it.
type Policy struct {
	latencies map[int]*latencies
	minute    int64 // the minute in which requests were last counted, as a number of minutes since 1970
	requests  [2]int
	hedged    [2]int // number of second requests (hedges) in the previous and in the current minute
}

// Record notes how long a lane to a data centre was silent before a response.
func (h *Policy) Record(dc int, took time.Duration) {
	if h.latencies == nil {
		h.latencies = map[int]*latencies{}
	}
	l := h.latencies[dc]
	if l == nil {
		l = &latencies{}
		h.latencies[dc] = l
	}
	l.add(took)
}

// Delay returns after which silence a response is late: twice the expected time, or twice the 95th percentile of the
// earlier ones if that is longer, but at least MinDelay.
func (h *Policy) Delay(dc int, expected time.Duration) time.Duration {
	if l := h.latencies[dc]; l != nil {
		expected = max(expected, l.percentile95)
	}
	return max(MinDelay, 2*expected)
}

// advance drops the counts of requests and hedges from before the previous minute.
func (h *Policy) advance(now time.Time) {
	switch minute := now.Unix() / 60; minute - h.minute {
	case 0:
		return
	case 1:
		h.minute = minute
		h.requests = [2]int{h.requests[1], 0}
		h.hedged = [2]int{h.hedged[1], 0}
	default:
		h.minute, h.requests, h.hedged = minute, [2]int{}, [2]int{}
	}
}

// CountRequest counts a request of any kind, also a second one.
func (h *Policy) CountRequest(now time.Time) {
	h.advance(now)
	h.requests[1]++
}

// Allowed reports whether one more second request (hedge) may be sent now.
func (h *Policy) Allowed(now time.Time) bool {
	h.advance(now)
	requests, hedged := h.requests[0]+h.requests[1], h.hedged[0]+h.hedged[1]
	return hedged < max(hedgesAlwaysAllowed, requests/hedgeShare)
}

// CountHedge counts a second request.
func (h *Policy) CountHedge(now time.Time) {
	h.advance(now)
	h.hedged[1]++
}
