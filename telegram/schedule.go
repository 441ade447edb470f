package telegram

import (
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/flow"
	"github.com/teleplay/teleplay/telegram/internal/plan"
)

const maxTimerLag = 10 * time.Millisecond // if the scheduler runs this much later than planned, the machine counts as busy

// schedule sends all requests for parts of chunks that can be sent now, the most urgent first. Then
// it sets the timer for its next run. Each change that may allow another request must be followed
// by a call of schedule. The caller must hold p.mu.
//
// If players wait for several chunks, schedule first requests the beginning (leading edge) of each
// of them, and only then the rest. Otherwise, after many seeks at once, the last player would wait
// long for its first byte.
func (p *Pool) schedule(now time.Time) {
	if p.ended {
		return
	}
	if delay := now.Sub(p.wakeAt); !p.wakeAt.IsZero() && delay >= maxTimerLag {
		p.shiftLateness(delay, now) // this machine was busy or asleep, and may not have read responses yet that arrived in time
	}
	p.wakeAt = time.Time{}
	for _, j := range p.jobs { // apply a changed Want now, even if the goroutine of Fetch has not seen the change yet
		j.applyWant(now)
	}
	for i, h := range p.helpers {
		p.states[i].state, p.states[i].until = h.state()
	}
	p.handleTimeouts(now)
	for _, h := range p.helpers {
		if next := h.closeIdleLanes(now, func(l *lane) time.Time { return l.IdleSince(now) }); !next.IsZero() {
			p.wakeBy(next)
		}
	}
	p.requestAll(teleplay.Urgent, true, now)
	for u := teleplay.Urgent; u <= teleplay.Fill; u++ {
		p.requestAll(u, false, now)
	}
	p.filler.ping(now)
	p.timer.Stop()
	if !p.wakeAt.IsZero() {
		p.timer.Reset(max(p.wakeAt.Sub(now), 0))
	}
}

// wakeBy makes the scheduler run again at time t at the latest. schedule sets the timer for that at
// its end. The caller must hold p.mu.
func (p *Pool) wakeBy(t time.Time) {
	if p.wakeAt.IsZero() || t.Before(p.wakeAt) {
		p.wakeAt = t
	}
}

// requestAll requests parts for all downloads whose next request has urgency u, the oldest download
// first. With edge set it sends only the first small requests for players (leading edges).
func (p *Pool) requestAll(u teleplay.Urgency, edge bool, now time.Time) {
	for i := 0; i < len(p.jobs); {
		j := p.jobs[i]
		for (!edge || j.plan.InLeadingEdge()) && p.requestNext(j, u, now) {
		}
		if !j.finished {
			i++
		}
	}
}

// putCheckTime is how often the scheduler checks whether a running Sink.Put has finished.
const putCheckTime = 10 * time.Millisecond

// requestNext sends the next request for parts of j's chunk, if that request has urgency u. It
// returns false if no such request can be sent now.
func (p *Pool) requestNext(j *job, u teleplay.Urgency, now time.Time) bool {
	if j.finished {
		return false
	}
	if j.retryAt.After(now) {
		p.wakeBy(j.retryAt)
		return false
	}
	wanted := j.wantedParts()
	if wanted == 0 {
		if j.isComplete() {
			p.finishJob(j, nil)
		} else if j.sink.Missing() == 0 {
			p.wakeBy(now.Add(putCheckTime)) // a running Sink.Put does not tell the scheduler when it has finished, so check again soon
		}
		return false
	}
	if j.nextUrgency(wanted) != u {
		return false
	}
	o := p.findCandidates(j, now)
	if j.finished {
		return false
	}
	if u == teleplay.Fill && len(p.candidates) > 0 {
		return p.filler.request(j, wanted, now)
	}
	urgent, edge := u == teleplay.Urgent, u == teleplay.Urgent && j.plan.InLeadingEdge()
	r, _ := j.plan.Next(wanted, len(p.candidates), p.idleLanes(now) > 1)
	c, start, ok := p.fastest(r, edge, now, nil, nil)
	if !ok || !edge && p.lineIsFull(u, now) {
		if len(p.candidates) > 0 {
			p.waitForTurn(j)
			p.growLanes(u, now) // also if the line seems full, because each connection may be slow instead
		}
		p.handleNoCandidate(j, o, now)
		return false
	}
	if start.After(now) {
		p.wakeBy(start)
		return false
	}
	if urgent && c.lane.InFlight > flow.WindowInitial {
		p.growLanes(u, now)
	}
	if !edge {
		r = r.AtMost(c.lane.BackgroundParts(now))
	}
	p.rotation++
	if second, ok := p.secondIdleLane(j, r, c, now); ok && edge {
		if p.requestHalves(j, r, [2]candidate{c, second}, now) {
			j.plan.MarkRequested(r)
		}
	} else if p.request(j, r, c, edge, now) != nil {
		j.plan.MarkRequested(r)
	}
	return true
}

// secondIdleLane returns a second connection if a part should be requested in two halves. That is
// done only if both connections were idle for so long that TCP slow start begins again.
func (p *Pool) secondIdleLane(j *job, r plan.Range, c candidate, now time.Time) (second candidate, ok bool) {
	if r.Count != 1 || r.Length(j.size) != teleplay.PartSize || !c.lane.Idle(now) {
		return candidate{}, false
	}
	second, start, ok := p.fastest(r, true, now, nil, c.lane)
	return second, ok && !start.After(now) && second.lane.Idle(now)
}

// idleLanes returns how many connections in p.candidates were idle for so long that TCP slow start
// begins again.
func (p *Pool) idleLanes(now time.Time) (n int) {
	for _, c := range p.candidates {
		if c.lane.InFlight == 0 && c.lane.Idle(now) {
			n++
		}
	}
	return n
}

// growLanes lets the helper bots in p.candidates open more connections, because parts wait to be
// requested.
func (p *Pool) growLanes(u teleplay.Urgency, now time.Time) {
	for _, c := range p.candidates {
		if !c.lane.maybeDead() {
			c.helper.grow(c.lane.dc, u, now)
		}
	}
}

// fastest returns the lane in p.candidates that will probably deliver the range r of parts first.
// start is when the request may be sent on it. With edge unset, r is shortened to what suits each
// lane. The lanes of skipClient and the lane skipLane are left out. ok is false if no lane accepts
// a request now.
func (p *Pool) fastest(r plan.Range, edge bool, now time.Time, skipClient *botClient, skipLane *lane) (best candidate, start time.Time, ok bool) {
	var finish time.Time
	for i := range p.candidates {
		c := p.candidates[(p.rotation+i)%len(p.candidates)]
		size := r.Limit()
		if !edge {
			size = r.AtMost(c.lane.BackgroundParts(now)).Limit()
		}
		if c.helper == skipClient || c.lane == skipLane || !c.lane.Accepts(now, size, edge) {
			continue
		}
		from := now
		if c.lane.notBefore.After(now) {
			from = c.lane.notBefore
		}
		if f := from.Add(c.lane.ExpectedTime(now, size)); !ok || f.Before(finish) {
			best, start, finish, ok = c, from, f, true
		}
	}
	return best, start, ok
}
