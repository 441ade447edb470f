package telegram

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/flow"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// All lanes of all bots share one line, and a response that is on its way cannot be overtaken. So the pool requests
// only what keeps the line busy (flow.Line), and the scheduler gives each free byte of that window to the most urgent
// chunk. Filling also keeps to a flow.Pace, so it yields to other nodes and to the household's other traffic.

const (
	// maxFillDelay is how long the line's queue may be before a request for filling. The response adds up to 200 ms.
	maxFillDelay = 25 * time.Millisecond
	// pingLead is how long before a request for filling its ping is sent, so that the answer passes the line first.
	pingLead = time.Millisecond
)

// downlink has a Pool's estimates of the line. Pool.mu guards it.
type downlink struct {
	line      flow.Line
	pace      flow.Pace
	routes    map[int]*route
	lastRoute *flow.Route // of the last response

	// readMeters sets these in each run of the scheduler.
	awaited     int  // requested bytes that have not arrived, without those that are late
	full        bool // whether a request waits for the window or a moment; the less urgent ones then wait too, on every route
	delivered   int64
	lastBytesAt time.Time

	heldAt   time.Time // when a request last had to wait for the line or for a lane
	spanFrom time.Time // when the latest answered request was sent, or the first one after the line was empty
	failedAt time.Time // when a download last failed
	viewedAt time.Time // when a request was last sent for a viewer
	fillFrom time.Time // no request for filling is sent before this time
}

// route has a Pool's estimates for one data centre.
type route struct {
	flow.Route
	heardAt time.Time // when Telegram last answered anything there
}

// setRoute gives lane l the estimates that all lanes to its data centre share.
func (p *Pool) setRoute(l *lane, now time.Time) {
	if l.route != nil {
		return
	}
	if p.routes[l.dc] == nil {
		p.routes[l.dc] = &route{}
	}
	l.route, l.Route = p.routes[l.dc], &p.routes[l.dc].Route
	l.Route.AddWait(time.Duration(l.firstRTT.Load()), false)
	l.Route.Pings.Delay(time.Duration(l.firstRTT.Load()), now)
}

// readMeters notes how many of the requested bytes have arrived.
func (p *Pool) readMeters() {
	if p.connector == nil { // the options are wrong
		return
	}
	p.delivered, p.lastBytesAt = p.connector.meter.Delivered()
	p.awaited, p.full = 0, false
	for i, req := range p.requests {
		if l := req.lane; !slices.ContainsFunc(p.requests[:i], func(other *partRequest) bool { return other.lane == l }) {
			l.Arrived, l.lastBytesAt = l.meter.Arrived()
			p.awaited += l.Missing()
		}
		if req.late && !req.timedOut {
			p.awaited -= req.bytes
		}
	}
}

// hasRoom reports whether the line takes the next request of j, which has the urgency u. The first one of a seek never waits.
func (p *Pool) hasRoom(j *job, u teleplay.Urgency, now time.Time) bool {
	// The next chunks of a seek are requested only after its first bytes, and must find the line free.
	if u >= teleplay.Prepare && slices.ContainsFunc(p.jobs, func(other *job) bool {
		return other.plan.Seek || (u == teleplay.Fill && other.urgency <= teleplay.FirstWindow)
	}) {
		return false
	}
	size := p.largeParts(p.candidates[0].helper, u, now) * teleplay.PartSize
	if j.plan.AtFirstPart() || (!p.full && p.awaited <= p.line.Window(&j.route.Route, size, u <= teleplay.FirstWindow, now)) {
		return true
	}
	p.full = true
	if u == teleplay.Urgent {
		p.growLanes(now)
	}
	p.hold(j, now)
	return false
}

// hold notes that a request of j waits until more bytes have arrived.
func (p *Pool) hold(j *job, now time.Time) {
	p.heldAt = now
	p.wakeBy(now.Add(j.route.CheckInterval()))
}

// largeParts returns the size in parts of a bot's requests that no player waits for.
func (p *Pool) largeParts(h *botClient, u teleplay.Urgency, now time.Time) int {
	rate := p.line.Rate()
	if u == teleplay.Fill {
		rate = min(rate, p.pace.Rate())
	}
	return flow.RequestParts(rate*max(h.share, 1/float64(len(p.helpers))), h.budget.SteadyCalls(now))
}

// mayFill reports whether the pace allows a request for filling to the data centre of c. It measures the line's delay
// on a lane that is kept for seeks.
func (p *Pool) mayFill(c candidate, now time.Time) bool {
	if wait := max(p.pace.Wait(now), p.fillFrom.Sub(now)); wait > 0 {
		p.wakeBy(now.Add(wait))
		return false
	}
	r := c.lane.Route
	if !p.pace.PingIsDue(now) || !c.helper.lane(c.lane.dc).ping(func(took time.Duration, err error) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.pace.EndPing(pingDelay(&r.Pings, took, err), maxFillDelay, p.line.Rate(), r.Capacity(&p.line))
	}) {
		return true
	}
	p.pace.BeginPing(now)
	p.fillFrom = now.Add(pingLead)
	p.wakeBy(p.fillFrom)
	return false
}

// pingDelay returns the delay of a ping. One without an answer counts as late.
func pingDelay(m *flow.DelayMeter, took time.Duration, err error) time.Duration {
	if err != nil {
		return pingTimeout
	}
	return m.Delay(took, time.Now())
}

// shareWeight is how much one request changes the shares of the bots.
const shareWeight = 1.0 / 8

// mark returns the state of the line for a request that is about to be sent.
func (p *Pool) mark(req *partRequest, now time.Time) flow.Mark {
	wait := req.lane.Route.Wait()
	flowing := now.Sub(p.heldAt) <= wait+req.lane.Route.CheckInterval() && now.Sub(p.lastBytesAt) <= wait
	if p.awaited <= 0 {
		p.spanFrom = now
	}
	return flow.Mark{At: now, Delivered: p.delivered, Full: flowing && !req.slowStart, Span: now.Sub(p.spanFrom)}
}

// noteRequest records that a request was sent.
func (p *Pool) noteRequest(req *partRequest, now time.Time) {
	req.lane.AddRequest(now, req.bytes)
	req.helper.budget.Spend(now)
	p.awaited += req.bytes
	for _, h := range p.helpers {
		h.share *= 1 - shareWeight
	}
	req.helper.share += shareWeight
	switch u := req.job.urgency; {
	case u <= teleplay.ReadAhead:
		p.viewedAt = now
	case u == teleplay.Fill:
		p.pace.Spend(req.bytes, p.pace.Rate(), now)
	}
}

// noteBytes records that Telegram has sent the bytes of a request. f is their frame, if that is known.
func (p *Pool) noteBytes(req *partRequest, f flow.Frame, now time.Time) {
	delivered, _ := p.connector.meter.Delivered()
	p.line.Add(req.mark, delivered, now)
	p.spanFrom, p.lastRoute = teleplay.Later(p.spanFrom, req.mark.At), req.lane.Route
	req.lane.AddResponse(now, req.bytes)
	if f.Size > 0 && !f.Began.Before(req.mark.At) {
		req.lane.Route.AddFrame(f, req.mark.At, req.slowStart, &p.line)
		p.hedger.Record(req.lane.dc, f.Began.Sub(teleplay.Later(req.mark.At, f.Previous)))
	}
}

// noteFloodWait lowers the budget of a bot that is paused because of a flood wait, also one of another node.
func (p *Pool) noteFloodWait(h *botClient, now time.Time) {
	if left := h.pauseLeft(methodGetFile); left > 0 {
		h.budget.AddWait(now.Add(left), p.line.Rate()/float64(len(p.helpers))/teleplay.ChunkSize, now)
	}
}

// LineRate returns how many bytes a second the downloads of all helper bots can reach together.
// It returns 0 if no download has lasted for 2 s in the last 10 minutes.
func (p *Pool) LineRate() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.line.MeasuredRate(time.Now())
}

// Received returns how many bytes of downloads have arrived so far, including those of unfinished responses.
func (p *Pool) Received() int64 {
	if p.connector == nil { // the options are wrong
		return 0
	}
	n, _ := p.connector.meter.Delivered()
	return n
}

// SlowLineRate is LineRate if further bots could not download more over this node's line, and otherwise 0. They might
// if a download has failed in the last minute.
func (p *Pool) SlowLineRate() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	if p.lastRoute == nil || !p.line.IsSlow(p.lastRoute) || now.Sub(p.failedAt) < time.Minute {
		return 0
	}
	return p.line.MeasuredRate(now)
}
