package telegram

import (
	"math/bits"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/hedge"
	"github.com/teleplay/teleplay/internal/telegram/internal/plan"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// lateSince returns since when the response to a request could have come. A request that merely waits behind other
// bytes is not late: behind those on its lane until a later request there is answered, and behind those on the
// line until any later request is. Neither does the time count in which this machine was asleep.
func (p *Pool) lateSince(req *partRequest) time.Time {
	since := teleplay.Later(req.mark.At, p.awakeAt)
	if !req.passedOnLane {
		since = teleplay.Later(since, req.lane.lastBytesAt)
	}
	if !req.passed {
		since = teleplay.Later(since, p.lastBytesAt)
	}
	return since
}

// notePassing records that a request was answered before the earlier ones in p.requests[:place]. Telegram works on the
// requests of a lane in parallel, so those of about the same time may still be behind it.
func (p *Pool) notePassing(req *partRequest, place int) {
	for _, other := range p.requests[:place] {
		other.passed = true
		other.passedOnLane = other.passedOnLane || (other.lane == req.lane && req.mark.At.Sub(other.mark.At) >= hedge.MinDelay)
	}
}

// hedge acts if the response to a request is late. If a player waits for it, its first part is requested a second time:
// from another helper bot if possible, otherwise on another connection. The whole request is repeated only when it has
// been passed, because the whole line may have stopped.
func (p *Pool) hedge(req *partRequest, now time.Time) {
	j := req.job
	due := teleplay.Later(p.lateSince(req), p.busyAt).Add(p.hedger.Delay(req.lane.dc, req.lane.Route.Wait()))
	if req.late = !now.Before(due); !req.late {
		p.wakeBy(due)
		return
	}
	req.lane.markOverdue(req.responsesBefore)
	if j.finished || j.urgency != teleplay.Urgent {
		return
	}
	if due = p.lateSince(req).Add(p.lossTime(now)); now.Before(due) {
		p.wakeBy(due)
		return
	}
	if !req.hedged {
		p.repeatFirstPart(req, now)
	}
	if req.hedged && req.passed && j.sink.Missing()&req.parts.Mask() != 0 && req.parts.Count > 1 {
		p.giveUp(req)
		for _, other := range p.requests {
			if other.lane == req.lane && other.late && !other.timedOut {
				p.giveUp(other)
			}
		}
	}
}

// lossTime returns the line's time for half a chunk; 0 = unknown. On a slow and full line, TCP can take as long to repeat a lost
// packet. A second request would wait in the same queue, while the player needs the other parts too.
func (p *Pool) lossTime(now time.Time) time.Duration {
	rate, bytes := p.line.MeasuredRate(now), 0
	for _, req := range p.requests {
		if !req.job.finished {
			bytes += req.bytes
		}
	}
	if rate == 0 || bytes <= teleplay.PartSize { // a single part fills no line
		return 0
	}
	return time.Second * (teleplay.ChunkSize / 2) / time.Duration(rate)
}

func (p *Pool) repeatFirstPart(req *partRequest, now time.Time) {
	j := req.job
	missing := j.sink.Missing() & req.parts.Mask()
	if tail := j.plan.Tail(missing); tail != 0 {
		missing = tail
	}
	if missing == 0 {
		return
	}
	p.findCandidates(j, now)
	c, ok := p.fastest(now, func(c candidate) bool { return c.helper != req.helper })
	if !ok {
		c, ok = p.fastest(now, func(c candidate) bool { return c.lane != req.lane })
	}
	if !ok || !p.hedger.Allowed(now) {
		p.wakeBy(now.Add(hedge.MinDelay))
		return
	}
	if second := p.request(j, plan.Range{First: bits.TrailingZeros64(missing), Count: 1}, c, true, now); second != nil {
		p.hedger.CountHedge(now)
		p.stats.Hedges++
		second.isHedge = true
		for _, other := range j.requests { // if the part was requested in two halves, this marks both requests
			other.hedged = other.hedged || other.parts == req.parts
		}
	}
}

// giveUp lets the parts of a request be requested again. Its response is still stored if it comes.
func (p *Pool) giveUp(req *partRequest) {
	req.timedOut = true
	req.lane.InFlight -= req.bytes
	req.job.plan.MarkFailed(req.parts, req.job.urgency == teleplay.Urgent)
}
