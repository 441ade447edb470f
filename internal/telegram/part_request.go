package telegram

import (
	"slices"
	"sync"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/flow"
	"github.com/teleplay/teleplay/internal/telegram/internal/plan"
	"github.com/teleplay/teleplay/internal/telegram/internal/wire"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// partRequest is one upload.getFile request for parts of a chunk. Pool.mu guards the fields that
// change.
type partRequest struct {
	job    *job
	parts  plan.Range
	bytes  int // number of requested bytes: all bytes of the requested parts, or half a part
	helper *botClient
	lane   *lane
	doc    *document

	mark            flow.Mark // with the time at which the request was sent
	slowStart       bool      // whether the request was sent during TCP slow start, so that its response takes additional round trips
	responsesBefore int64     // lane.responses when this request was sent; if it is still the same at the timeout, the connection may be dead
	passed          bool      // whether a later request has been answered
	passedOnLane    bool      // whether a later request on the same lane has been answered
	late            bool      // whether the response should have begun, so that its bytes leave their room in the window
	timedOut        bool      // whether the request was given up, so that its parts may be requested again
	laneReplaced    bool      // whether the lane was made to connect again, because the response to this request never came
	hedged          bool      // whether its first part was also requested on a second lane
	isHedge         bool      // whether this is the second request for the same parts, because the response to the first one was late
}

// request sends a request for the range r of parts of a chunk to Telegram. It returns nil if the
// connection has just been lost. The caller must hold p.mu.
func (p *Pool) request(j *job, r plan.Range, c candidate, edge bool, now time.Time) *partRequest {
	req := &partRequest{job: j, parts: r, bytes: r.Limit()}
	decoder := &wire.PartDecoder{
		Length: r.Length(j.size),
		Put:    func(b []byte) { j.sink.Put(r.First, b) },
		Frames: &p.connector.frames,
	}
	return p.send(req, c, r.Offset(), decoder, edge, now)
}

// requestHalves requests one part in two halves of 8 KiB over two idle connections. After a second
// without traffic TCP slow start begins again and delivers only 14 KiB in the first round trip, so
// a part of 16 KiB would take two round trips on one connection. requestHalves returns false if a
// connection was lost. The caller must hold p.mu.
func (p *Pool) requestHalves(j *job, r plan.Range, lanes [2]candidate, now time.Time) bool {
	split := &splitPart{put: func(b []byte) { j.sink.Put(r.First, b) }}
	for i, c := range lanes {
		req := &partRequest{job: j, parts: r, bytes: halfBytes}
		decoder := &wire.PartDecoder{
			Length: halfBytes,
			Put:    func(b []byte) { split.addHalf(i, b) },
			Frames: &p.connector.frames,
		}
		if p.send(req, c, r.Offset()+i*halfBytes, decoder, true, now) == nil {
			return false
		}
	}
	return true
}

// send requests req.bytes bytes of a chunk from Telegram. offset is where they begin in the chunk.
// send returns nil if the connection has just been lost.
func (p *Pool) send(req *partRequest, c candidate, offset int, decoder *wire.PartDecoder, edge bool, now time.Time) *partRequest {
	req.helper, req.lane, req.doc = c.helper, c.lane, c.doc
	req.slowStart = c.lane.NeedsSlowStart(now, req.bytes)
	req.responsesBefore, req.mark = c.lane.responses.Load(), p.mark(req, now)
	j := req.job
	err := c.lane.send(&tg.UploadGetFileRequest{
		Precise: true, Location: c.doc.Location, Offset: j.id.Offset() + int64(offset), Limit: req.bytes,
	}, decoder, func(err error) { p.handleResponse(req, err) })
	if err != nil {
		return nil
	}
	p.noteRequest(req, now)
	if edge {
		c.lane.notBefore = now.Add(burstGap)
	}
	p.requests = append(p.requests, req)
	j.requests = append(j.requests, req)
	p.hedger.CountRequest(now)
	// Run the scheduler again when this request times out or its part may have to be requested a
	// second time.
	p.wakeBy(now.Add(min(p.hedger.Delay(c.lane.dc, c.lane.Route.Wait()), urgentTimeout)))
	p.stats.Parts++
	return req
}

// handleResponse handles the response or the error of a request for parts, even if the request has
// timed out before.
func (p *Pool) handleResponse(req *partRequest, err error) {
	if err != nil {
		err = req.helper.noteDownloadError(req.job.post, err)
		p.applyError(req.helper, req.lane, req.mark.At, err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	now, frame, place := time.Now(), req.lane.meter.Take(), slices.Index(p.requests, req)
	p.requests = slices.Delete(p.requests, place, place+1)
	req.job.removeRequest(req)
	if !req.timedOut {
		req.lane.InFlight -= req.bytes
	}
	req.lane.Arrived = 0
	if errpolicy.GotResponse(err) {
		req.lane.route.heardAt = now
	}
	if err == nil {
		p.notePassing(req, place)
		p.noteBytes(req, frame, now)
		req.doc.worked.Store(true)
		if req.isHedge {
			p.stats.HedgesWon++
		}
		if req.job.inTrouble() {
			req.job.rounds = 0
		}
		req.job.lastProgress, req.job.lastError = now, nil
	} else {
		req.job.plan.MarkFailed(req.parts, req.job.urgency == teleplay.Urgent)
		if errpolicy.IsConnectionError(err) {
			p.abandonLane(req.lane)
		}
		if !req.job.finished {
			p.handleFailure(req, err, now)
		}
	}
	p.schedule(now)
}

const halfBytes = teleplay.PartSize / 2

// splitPart joins the two halves of a part that were requested separately, and then passes the part
// to put. The halves may arrive in any order.
type splitPart struct {
	put func([]byte)

	mu       sync.Mutex
	bytes    [teleplay.PartSize]byte
	received [2]bool
}

func (s *splitPart) addHalf(i int, b []byte) {
	s.mu.Lock()
	copy(s.bytes[i*halfBytes:], b)
	s.received[i] = true
	whole := s.received[0] && s.received[1]
	s.mu.Unlock()
	if whole {
		s.put(s.bytes[:])
	}
}

// burstGap is the time after one of the first small requests for a player, or after a second
// request for a late part, in which no other part is requested on the same connection. Only second
// requests need not wait for its end. Telegram works on the requests of one connection in parallel,
// so a larger request could delay the response to the small one.
const burstGap = 3 * time.Millisecond

// laneTraffic holds the scheduler's data about one lane. Pool.mu guards it.
type laneTraffic struct {
	flow.Lane
	route       *route // nil = the lane has never been a candidate
	lastBytesAt time.Time
	notBefore   time.Time // no part of a file is requested on the lane before this time, except by second requests for late parts
	overdue     int64     // 1 + the lane's number of responses when a response was last overdue; 0 = no response was overdue yet
}
