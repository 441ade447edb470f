package telegram

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/flow"
)

// Filling is the download of chunks with the urgency Fill. It uses only what viewers leave:
//
//   - It has lanes of its own, so a seek finds the bot's other lanes free.
//   - It sends nothing while a player of this node waits or has just begun to read, and little
//     while this node downloads any other chunk.
//   - It keeps the queue of the line short (flow.FillWindow). That protects the viewers of other nodes.
//   - Only while nobody watches, it accepts a longer queue and sends few large requests.
//   - A bot that had a flood wait fills slowly.

const (
	// fillLanes is how many lanes a bot opens for filling, beside the Options.Lanes that it keeps
	// for viewers. Together they are never more than Options.MaxLanes.
	fillLanes = 5
	// For floodMemory after a flood wait, a bot sends one request for filling in each
	// floodedFillGap. That is at most 1 MiB a second.
	floodMemory    = 30 * time.Minute
	floodedFillGap = 250 * time.Millisecond
	// When nobody has watched for viewerMemory, filling keeps in flight what the line delivers in unwatchedFillTime.
	// From 42 Mbit/s on, that is two whole chunks. The next viewer's first byte can come that much later.
	viewerMemory      = time.Minute
	unwatchedFillTime = 400 * time.Millisecond
)

// filler sends the requests for the chunks with the urgency Fill. Pool.mu guards it.
type filler struct {
	pool        *Pool
	window      flow.FillWindow
	lastRequest map[*botClient]time.Time // when each bot last sent a request for filling
	pingLane    *lane                    // first lane of the bot and data centre of the last request; nil = there was none
	pinging     bool                     // whether a ping is on its way
	pingedAt    time.Time
	viewerAt    time.Time // when filling last noticed a viewer
}

// request sends the next request for the wanted parts of j's chunk on one of the pool's candidates,
// which must not be empty. It returns false if no request may be sent now.
func (f *filler) request(j *job, wanted uint64, now time.Time) bool {
	p := f.pool
	p.waitForTurn(j)
	limit := f.limit(now)
	parts, unwatched := flow.FillParts(limit), f.unwatchedLimit(now)
	if unwatched > 0 {
		limit, parts = unwatched, flow.PartsWithin(unwatched/2, teleplay.PartsPerChunk)
	}
	r, _ := j.plan.NextWithin(wanted, parts, parts)
	inFlight := f.inFlight()
	if limit == 0 || inFlight > 0 && inFlight+r.Limit() > limit {
		return false
	}
	if next := f.window.NextRequest(); next.After(now) {
		p.wakeBy(next)
		return false
	}
	c, ok := f.pickLane(r.Limit(), now)
	if !ok {
		for _, c := range p.candidates {
			if !c.lane.maybeDead() && !c.helper.floodedRecently() {
				c.helper.grow(c.lane.dc, teleplay.Fill, now)
			}
		}
		return false
	}
	p.rotation++
	if req := p.request(j, r, c, false, now); req != nil {
		req.fills, req.unwatched, f.lastRequest[c.helper] = true, unwatched > 0, now
		if !req.unwatched {
			f.window.AddRequest(req.bytes, inFlight+req.bytes, now)
		}
		f.pingLane = c.helper.lane(c.lane.dc)
	}
	return true
}

// limit returns how many requested bytes for filling may be in flight now.
func (f *filler) limit(now time.Time) int {
	mostUrgent := teleplay.Fill
	for _, j := range f.pool.jobs {
		mostUrgent = min(mostUrgent, j.urgency)
	}
	if watched := f.pool.connector.Watched; mostUrgent < teleplay.Fill || watched == nil || watched() {
		f.viewerAt = now
	}
	switch {
	case mostUrgent <= teleplay.FirstWindow:
		return 0
	case mostUrgent < teleplay.Fill:
		return f.window.Size(now) / 8
	}
	return f.window.Size(now)
}

// unwatchedLimit replaces limit while nobody watches. It returns 0 if somebody may, if a bot had a flood wait,
// or if the line's rate is unknown or too low for large requests.
func (f *filler) unwatchedLimit(now time.Time) int {
	if now.Sub(f.viewerAt) < viewerMemory || slices.ContainsFunc(f.pool.helpers, (*botClient).floodedRecently) {
		return 0
	}
	if limit := int(float64(f.pool.lineRate.Rate(now)) * unwatchedFillTime.Seconds()); limit >= 2*flow.FillMaxParts*teleplay.PartSize {
		return limit
	}
	return 0
}

func (f *filler) inFlight() (n int) {
	for _, req := range f.pool.requests {
		if req.fills && !req.timedOut {
			n += req.bytes
		}
	}
	return n
}

// pickLane returns the candidate on which a request for size bytes may be sent now and will
// probably be answered first.
func (f *filler) pickLane(size int, now time.Time) (best candidate, ok bool) {
	for _, c := range f.pool.candidates {
		if !f.mayUse(c, size, now) || ok && c.lane.ExpectedTime(now, size) >= best.lane.ExpectedTime(now, size) {
			continue
		}
		if next := f.lastRequest[c.helper].Add(floodedFillGap); next.After(now) && c.helper.floodedRecently() {
			f.pool.wakeBy(next)
			continue
		}
		best, ok = c, true
	}
	return best, ok
}

// mayUse reports whether a candidate takes a request for filling. A bot that cannot use any lane for
// filling uses the last of its other lanes, for one request at a time.
func (f *filler) mayUse(c candidate, size int, now time.Time) bool {
	lanes, kept := c.helper.lanes(c.lane.dc), c.helper.connector.Lanes
	i := slices.Index(lanes, c.lane)
	if i >= kept && i < kept+fillLanes {
		return c.lane.Accepts(now, size, false)
	}
	preferred := lanes[min(i+1, kept):min(len(lanes), kept+fillLanes)]
	return c.lane.InFlight == 0 && !slices.ContainsFunc(f.pool.candidates, func(other candidate) bool { return slices.Contains(preferred, other.lane) })
}

// ping measures the round trip time on a lane that viewers use, while filling has requests in flight.
// It keeps to its own times, because right after a response the line's queue is shorter than usual.
// The time of a file response is not enough: it cannot tell a full line from a slow server or a slow connection.
func (f *filler) ping(now time.Time) {
	p, l := f.pool, f.pingLane
	// Behind file bytes of its own lane, the answer would say nothing about the line.
	if l == nil || f.pinging || f.inFlight() == 0 || f.unwatchedLimit(now) > 0 || l.InFlight > 0 {
		return
	}
	if next := f.pingedAt.Add(f.window.PingInterval(now)); next.After(now) {
		p.wakeBy(next)
		return
	}
	f.pinging, f.pingedAt = true, now
	p.runInBackground(func() {
		took, err := l.ping()
		p.mu.Lock()
		defer p.mu.Unlock()
		f.pinging = false
		if err == nil {
			now := time.Now()
			latest, lasting := l.pings.AddPing(took, now)
			f.window.AddPing(took, latest, lasting, now)
			p.schedule(now)
		}
	})
}

// addResponse records that Telegram has sent the bytes of a request with any urgency.
func (f *filler) addResponse(req *partRequest, now time.Time) {
	if req.fills && !req.unwatched {
		lasting := req.lane.fillResponses.AddResponse(now.Sub(req.sentAt), req.bytes, f.pool.lineRate.Rate(now), now)
		f.window.AddResponse(lasting, req.sentAt, now)
	}
}

// floodedRecently reports whether a flood wait for the bot's downloads has ended less than
// floodMemory ago, on this node or on another one.
func (b *botClient) floodedRecently() bool { return b.pauseLeft(methodGetFile) > -floodMemory }
