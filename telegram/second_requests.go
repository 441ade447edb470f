package telegram

import (
	"math/bits"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/plan"
)

const (
	hedgeMinDelay = 150 * time.Millisecond
	// At most one in hedgeShare requests of the current and the previous minute may be a second
	// request for the same part (a hedge). But hedgesAlwaysAllowed hedges are always allowed,
	// because after a quiet time there are too few requests for this rule to allow any.
	hedgeShare          = 10
	hedgesAlwaysAllowed = 2

	latencySamples    = 64 // number of response times that are kept for each request size and data centre
	latencyMinSamples = 16 // percentile95 is computed again after this many responses
)

// hedge sends a second request for the parts that req asked for, if a player has waited for them
// too long. It asks another helper bot if possible, otherwise it uses another connection.
func (p *Pool) hedge(req *partRequest, now time.Time) {
	j := req.job
	if req.hedged || j.finished || j.urgency != teleplay.Urgent || j.sink.Missing()&req.parts.Mask() == 0 {
		return
	}
	// If the connection has become slower since the request was sent, expect the response later.
	expected := max(req.expected, req.lane.TransferTime(req.bytes))
	due := req.lateSince.Add(p.hedger.delay(latencyKeyOf(req.lane.dc, req.parts), expected, req.slowStart))
	due = later(due, j.raisedAt.Add(hedgeMinDelay)) // if the player has only just begun to wait for this part, send no second request yet
	if now.Before(due) {
		p.wakeBy(due)
		return
	}
	req.lane.markOverdue(req.responsesBefore)
	p.findCandidates(j, now)
	if !p.isLaneSlow(req, now) {
		p.wakeBy(now.Add(hedgeMinDelay))
		return
	}
	c, _, ok := p.fastest(req.parts, true, now, req.helper, nil)
	if !ok {
		c, _, ok = p.fastest(req.parts, true, now, nil, req.lane)
	}
	if !ok || !p.hedger.allowed(now) {
		p.wakeBy(now.Add(hedgeMinDelay))
		return
	}
	if second := p.request(j, req.parts, c, true, now); second != nil {
		p.hedger.countHedge(now)
		p.stats.Hedges++
		second.isHedge = true
		for _, other := range j.requests { // if the part was requested in two halves, this marks both requests
			other.hedged = other.hedged || other.parts == req.parts
		}
	}
}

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

// latencyKey names a data centre and a request size. Response times are compared only if both are
// the same.
type latencyKey struct{ dc, size int }

func latencyKeyOf(dc int, r plan.Range) latencyKey { return latencyKey{dc, bits.Len(uint(r.Count))} }

// hedger decides whether and when a part that a player waits for is requested a second time
// (hedged), because its response is late. Pool.mu guards it.
type hedger struct {
	latencies map[latencyKey]*latencies
	minute    int64 // the minute in which requests were last counted, as a number of minutes since 1970
	requests  [2]int
	hedged    [2]int // number of second requests (hedges) in the previous and in the current minute
}

func (h *hedger) record(key latencyKey, took time.Duration) {
	if h.latencies == nil {
		h.latencies = map[latencyKey]*latencies{}
	}
	l := h.latencies[key]
	if l == nil {
		l = &latencies{}
		h.latencies[key] = l
	}
	l.add(took)
}

// delay returns how long to wait for a response before the part is requested a second time: twice
// the expected response time, but at least hedgeMinDelay. If the response times of earlier requests
// are known, their 95th percentile replaces the expected time. During TCP slow start it does so
// only if it is longer, because most of these times come from connections past slow start.
func (h *hedger) delay(key latencyKey, expected time.Duration, slowStart bool) time.Duration {
	if d := h.latencies[key]; d != nil && d.percentile95 > 0 && (!slowStart || d.percentile95 > expected) {
		expected = d.percentile95
	}
	return max(hedgeMinDelay, 2*expected)
}

// advance drops the counts of requests and hedges from before the previous minute.
func (h *hedger) advance(now time.Time) {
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

func (h *hedger) countRequest(now time.Time) {
	h.advance(now)
	h.requests[1]++
}

// allowed reports whether one more second request (hedge) may be sent now.
func (h *hedger) allowed(now time.Time) bool {
	h.advance(now)
	requests, hedged := h.requests[0]+h.requests[1], h.hedged[0]+h.hedged[1]
	return hedged < max(hedgesAlwaysAllowed, requests/hedgeShare)
}

func (h *hedger) countHedge(now time.Time) {
	h.advance(now)
	h.hedged[1]++
}

// A second request for a part loads a busy machine or network even more, and its bytes are received
// twice. So the wait for a response counts only while the response could arrive. It begins when the
// earlier responses on the same connection have arrived. It pauses while this machine is asleep or
// busy, and while nothing arrives on any connection.

// noteResponse records that a response with file bytes has arrived. Requests that were sent on the
// same connection at about the same time or later may have waited behind this response, so the time
// until their responses count as late begins again. Requests that were sent long before the
// answered one get no additional time.
func (p *Pool) noteResponse(req *partRequest, now time.Time) {
	p.shiftLateness(now.Sub(p.lastResponse)-req.lane.QuietTime(), now)
	p.lastResponse = now
	for _, other := range p.requests {
		if other.lane == req.lane && req.sentAt.Before(other.sentAt.Add(hedgeMinDelay)) {
			other.lateSince = now
		}
	}
}

// shiftLateness gives all requests in flight the time d more before their responses count as late.
// It is called after a time in which no response could arrive, for example because this machine was
// asleep.
func (p *Pool) shiftLateness(d time.Duration, now time.Time) {
	if d <= 0 {
		return
	}
	for _, req := range p.requests {
		req.lateSince = earlier(req.lateSince.Add(d), now)
	}
}

// isLaneSlow reports whether a late response seems to be the fault of its own connection. That is
// so if responses have just arrived on any connection, if another connection is idle, or if there
// is no other connection.
func (p *Pool) isLaneSlow(req *partRequest, now time.Time) bool {
	if now.Sub(p.lastResponse) <= req.lane.QuietTime() {
		return true
	}
	others := false
	for _, c := range p.candidates {
		if c.lane == req.lane {
			continue
		}
		others = true
		if c.lane.InFlight == 0 {
			return true
		}
	}
	return !others
}
