package telegram

import (
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/plan"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// pickLane returns the next request for the wanted parts of j's chunk, and the lane in p.candidates that will probably
// deliver it first. ok is false if none takes it now. The bots then open more lanes, if these are the limit.
func (p *Pool) pickLane(j *job, wanted uint64, u teleplay.Urgency, now time.Time) (best candidate, r plan.Range, ok bool) {
	var start, finish time.Time
	for _, c := range p.candidates {
		if (!j.plan.Small() && c.isKeptFrom(u)) || (!j.plan.InLeadingEdge() && !c.lane.Accepts(now)) {
			continue
		}
		next := j.plan.Next(wanted, p.mostParts(j, c, u, now))
		from := teleplay.Later(now.Add(max(c.helper.budget.Wait(u <= teleplay.FirstWindow, now), 0)), c.lane.notBefore)
		if f := from.Add(c.lane.ExpectedTime(now, next.Limit())); !ok || f.Before(finish) {
			best, r, start, finish, ok = c, next, from, f, true
		}
	}
	switch {
	case !ok:
		p.growLanes(now)
		p.hold(j, now)
	case start.After(now):
		p.wakeBy(start)
		p.full, ok = true, false
	case j.plan.Seek && best.lane.InFlight > 0, u == teleplay.Fill && best.place < p.connector.Lanes:
		p.growLanes(now)
	}
	return best, r, ok
}

// isKeptFrom reports whether the lane is kept free of large requests with the urgency u, so that a seek need not wait
// behind them. Filling leaves Options.Lanes free, and other requests one, unless the bot's number of lanes is fixed.
func (c candidate) isKeptFrom(u teleplay.Urgency) bool {
	o, kept := c.helper.connector, 0
	if u == teleplay.Fill {
		kept = o.Lanes
	} else if o.MaxLanes > o.Lanes {
		kept = 1
	}
	return c.place < min(kept, c.lanes-1)
}

// mostParts returns how many parts the next request of j may have on a lane. Small requests spread a chunk over all
// lanes, and fit into what a lane in TCP slow start delivers soon. A bot with a budget cannot afford them.
func (p *Pool) mostParts(j *job, c candidate, u teleplay.Urgency, now time.Time) int {
	large := p.largeParts(c.helper, u, now)
	switch {
	case j.plan.AtFirstPart():
		return 1
	case !j.plan.Small() || c.helper.budget.SteadyCalls(now) > 0:
		return large
	}
	return min(j.plan.SmallParts(len(p.candidates)), max(min(large, c.lane.SoonBytes(now)/teleplay.PartSize), plan.MinSmallParts))
}

// secondIdleLane returns a second connection if the first part of a seek should be requested in two halves. That is
// done only if both connections were idle for so long that TCP slow start begins again.
func (p *Pool) secondIdleLane(j *job, r plan.Range, first candidate, now time.Time) (second candidate, ok bool) {
	if !j.plan.AtFirstPart() || r.Length(j.size) != teleplay.PartSize || !first.lane.Idle(now) {
		return candidate{}, false
	}
	return p.fastest(now, func(c candidate) bool {
		return c.lane != first.lane && c.lane.Idle(now) && c.helper.budget.SteadyCalls(now) == 0
	})
}

// fastest returns the usable lane in p.candidates that will probably deliver one part first.
func (p *Pool) fastest(now time.Time, usable func(candidate) bool) (best candidate, ok bool) {
	for _, c := range p.candidates {
		if usable(c) && (!ok || c.lane.ExpectedTime(now, teleplay.PartSize) < best.lane.ExpectedTime(now, teleplay.PartSize)) {
			best, ok = c, true
		}
	}
	return best, ok
}

// growLanes lets the helper bots in p.candidates open more connections.
func (p *Pool) growLanes(now time.Time) {
	for _, c := range p.candidates {
		if c.place == 0 && !c.lane.maybeDead() {
			c.helper.grow(c.lane.dc, now)
		}
	}
}
