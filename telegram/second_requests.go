package telegram

import (
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/hedge"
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
	due := req.lateSince.Add(p.hedger.Delay(hedge.KeyOf(req.lane.dc, req.parts), expected, req.slowStart))
	// If the player has only just begun to wait for this part, send no second request yet.
	due = later(due, j.raisedAt.Add(hedge.MinDelay))
	if now.Before(due) {
		p.wakeBy(due)
		return
	}
	req.lane.markOverdue(req.responsesBefore)
	p.findCandidates(j, now)
	if !p.isLaneSlow(req, now) {
		p.wakeBy(now.Add(hedge.MinDelay))
		return
	}
	c, _, ok := p.fastest(req.parts, true, now, req.helper, nil)
	if !ok {
		c, _, ok = p.fastest(req.parts, true, now, nil, req.lane)
	}
	if !ok || !p.hedger.Allowed(now) {
		p.wakeBy(now.Add(hedge.MinDelay))
		return
	}
	if second := p.request(j, req.parts, c, true, now); second != nil {
		p.hedger.CountHedge(now)
		p.stats.Hedges++
		second.isHedge = true
		for _, other := range j.requests { // if the part was requested in two halves, this marks both requests
			other.hedged = other.hedged || other.parts == req.parts
		}
	}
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
		if other.lane == req.lane && req.sentAt.Before(other.sentAt.Add(hedge.MinDelay)) {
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
