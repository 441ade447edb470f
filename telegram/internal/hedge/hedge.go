// Package hedge learns how long responses usually take, and limits the second requests for late ones.
package hedge

import (
	"math/bits"
	"slices"
	"time"

	"github.com/teleplay/teleplay/telegram/internal/plan"
)

const (
	// MinDelay is the shortest wait before a second request.
	MinDelay = 150 * time.Millisecond
	// At most one in hedgeShare requests of the current and the previous minute may be a second
	// request for the same part (a hedge). But hedgesAlwaysAllowed hedges are always allowed,
	// because after a quiet time there are too few requests for this rule to allow any.
	hedgeShare          = 10
	hedgesAlwaysAllowed = 2

	latencySamples    = 64 // number of response times that are kept for each request size and data centre
	latencyMinSamples = 16 // percentile95 is computed again after this many responses
)

// latencies holds how long the last responses took, for one request size and one data centre.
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

// Key names a data centre and a request size. Response times are compared only if both are
// the same.
type Key struct{ dc, size int }

// KeyOf returns the key for a request for the range r to data centre dc.
func KeyOf(dc int, r plan.Range) Key { return Key{dc, bits.Len(uint(r.Count))} }

// Policy decides whether and when a part that a player waits for is requested a second time
// (hedged), because its response is late. The zero value is ready. The caller's lock must guard it.
type Policy struct {
	latencies map[Key]*latencies
	minute    int64 // the minute in which requests were last counted, as a number of minutes since 1970
	requests  [2]int
	hedged    [2]int // number of second requests (hedges) in the previous and in the current minute
}

// Record notes how long a response took.
func (h *Policy) Record(key Key, took time.Duration) {
	if h.latencies == nil {
		h.latencies = map[Key]*latencies{}
	}
	l := h.latencies[key]
	if l == nil {
		l = &latencies{}
		h.latencies[key] = l
	}
	l.add(took)
}

// Delay returns how long to wait for a response before the part is requested a second time: twice
// the expected response time, but at least MinDelay. If the response times of earlier requests
// are known, their 95th percentile replaces the expected time. During TCP slow start it does so
// only if it is longer, because most of these times come from connections past slow start.
func (h *Policy) Delay(key Key, expected time.Duration, slowStart bool) time.Duration {
	if d := h.latencies[key]; d != nil && d.percentile95 > 0 && (!slowStart || d.percentile95 > expected) {
		expected = d.percentile95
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
