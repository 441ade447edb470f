package telegram

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/plan"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// If the scheduler runs busyLag later than planned, the machine counts as busy, and after asleepLag as having slept.
// It may not have read responses yet that arrived in time.
const busyLag, asleepLag = 10 * time.Millisecond, time.Second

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
	if lag := now.Sub(p.wakeAt); !p.wakeAt.IsZero() && lag >= busyLag {
		p.busyAt = now
		if lag >= asleepLag {
			p.awakeAt = now
		}
	}
	p.wakeAt = time.Time{}
	for _, j := range p.jobs { // apply a changed Want now, even if the goroutine of Fetch has not seen the change yet
		j.applyWant(now)
	}
	slices.SortStableFunc(p.jobs, playersFirst)
	for i, h := range p.helpers {
		if p.states[i].state, p.states[i].until = h.state(); p.states[i].state == botPaused {
			p.noteFloodWait(h, now)
		}
	}
	p.readMeters()
	p.handleTimeouts(now)
	for _, h := range p.helpers {
		// While somebody watches, idle lanes stay open: together they get a seek through TCP's slow start.
		if next := h.closeIdleLanes(now, func(l *lane) time.Time { return teleplay.Later(l.IdleSince(now), p.viewedAt) }); !next.IsZero() {
			p.wakeBy(next)
		}
	}
	p.requestAll(teleplay.Urgent, (*plan.Chunk).InLeadingEdge, now)
	for u := teleplay.Urgent; u <= teleplay.Fill; u++ {
		p.requestAll(u, func(*plan.Chunk) bool { return true }, now)
	}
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

// requestAll requests parts for all chosen downloads whose next request has urgency u, in the order of p.jobs.
func (p *Pool) requestAll(u teleplay.Urgency, chosen func(*plan.Chunk) bool, now time.Time) {
	for i := 0; i < len(p.jobs); {
		j := p.jobs[i]
		for chosen(&j.plan) && p.requestNext(j, u, now) {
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
	if j.finished || (j.rounds > 0 && j.inTrouble() && j.hasOpenRequest()) { // while all bots fail, one request at a time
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
	if len(p.candidates) == 0 {
		p.handleNoCandidate(j, o, now)
		return false
	}
	j.route = p.candidates[0].lane.route
	j.noteLineIsBusy(p.lastBytesAt)
	if !p.hasRoom(j, u, now) {
		if u != teleplay.Urgent && len(j.requests) == 0 { // even after an error, it only waits for its turn
			j.lastProgress = teleplay.Later(j.lastProgress, p.lastBytesAt)
		}
		return false
	}
	c, r, ok := p.pickLane(j, wanted, u, now)
	if !ok || (u == teleplay.Fill && !p.mayFill(c, now)) {
		return false
	}
	p.rotation++
	if second, ok := p.secondIdleLane(j, r, c, now); ok {
		if p.requestHalves(j, r, [2]candidate{c, second}, now) {
			j.plan.MarkRequested(r)
		}
	} else if p.request(j, r, c, j.plan.InLeadingEdge(), now) != nil {
		j.plan.MarkRequested(r)
	}
	return true
}
