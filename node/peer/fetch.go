package peer

import (
	"context"
	"errors"
	"io"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/valyala/fasthttp"
)

// request asks another node for one or more chunks of an extent. Each chunk belongs to one fetch.
type request struct {
	peer   *peer
	key    extentKey
	ctx    context.Context
	cancel context.CancelFunc
	sealed chan struct{} // closed when no more fetches can join the request

	// Wire.mu guards the fields from sent to deadline. After the request was sent, only the fields
	// waiting and abandoned change.
	sent       bool
	fetches    [extentChunks]*fetch
	waiting    int  // number of fetches in this request whose callers still wait
	abandoned  bool // whether a caller has given up
	urgency    teleplay.Urgency
	lastResort bool
	deadline   time.Time // the latest time until which a fetch of this request waits for its chunk

	// The fields from startedAt on describe the progress of the other node's response.
	startedAt time.Time
	gotPart   bool
	hit       bool // whether the other node has all chunks; set before gotHeader is closed
	lateTimer *time.Timer
	late      atomic.Bool
	gotHeader chan struct{} // closed when the headers of a response with chunks have arrived; an error response does not close it
}

// fetch is one running call of Wire.Fetch for one chunk.
type fetch struct {
	want   teleplay.Want // the wanted chunk; guarded by Wire.mu until the request is sent, then constant
	sink   teleplay.Sink
	onLate func()     // called when the other node's response is late; may be nil
	done   chan error // receives the result of the fetch: an error, or nil if the chunk is complete
	ended  bool       // whether the result of the fetch was reported; used only by the request's goroutine

	told chan struct{} // closed when the other node has got the latest change of the urgency; nil = there was none
}

// finish reports the result of a fetch to the waiting caller of Wire.Fetch. Later calls do nothing.
func (f *fetch) finish(err error) {
	if !f.ended {
		f.ended = true
		f.done <- err
	}
}

// Fetch gets a chunk from another node. It checks the checksum of each part and puts the part into
// s as soon as it arrives. It returns nil when all parts have arrived. Chunks of the same extent
// that are needed at the same time can share a request. A second Fetch of the same chunk sends a
// request of its own. When the urgency of want changes, Fetch tells the other node. Fetch returns at
// once when ctx ends, but parts may still arrive after that.
//
// Fetch calls late at most once, from another goroutine, when the other node takes longer than
// usual, or longer than 30 ms for an urgent Peek that is not Listed. The caller can then ask another source, too. A
// node that has the chunk is late if its first part is late. A node that must load the chunk first
// is late only if it does not say so in time. late may be nil, and may be called just after Fetch
// has returned. If the other node must download the chunk and s has a method PeerDownloads, Fetch
// calls it before the first part. It calls a method PeerProgresses whenever that node reports bytes on its line.
//
// A node that is not Ready gets the request only if want.Last is set and the node is not blocked.
//
// Except for the error of ctx, every error is a teleplay.Error with a code. Codes from the other
// node: busy, draining, here (want.Peek is set, and the node does not have the chunk) and the codes
// of its own download, for example upstream_busy. Codes from this node: unreachable, refused (one
// of the two nodes does not know the other's key yet), upstream_timeout, wrong (the other node sent
// wrong data) and draining (this node is stopping).
func (w *Wire) Fetch(ctx context.Context, node string, want teleplay.Want, s teleplay.Sink, late func()) error {
	p, err := w.peer(node)
	if err != nil {
		return err
	}
	if !p.ready() && (!want.Last || p.blocked()) {
		return errUnreachable
	}
	want, changed := want.Now()
	f := &fetch{want: want, sink: s, onLate: late, done: make(chan error, 1)}
	deadline, ok := ctx.Deadline()
	if !ok {
		deadline = time.Now().Add(requestTimeout)
	}
	r, err := w.join(p, f, deadline)
	if err != nil {
		return err
	}
	for {
		select {
		case err := <-f.done:
			w.leave(r, f, false)
			return err
		case <-changed:
			var now teleplay.Want
			now, changed = want.Now()
			// Only a download gains from a lower urgency, and the news may need a new connection.
			if now.Urgency < want.Urgency || (now.Urgency > want.Urgency && !want.Peek && s.Missing() != 0) {
				want = now
				w.changeUrgency(r, f, want)
			}
		case <-ctx.Done():
			w.leave(r, f, true)
			return ctx.Err()
		}
	}
}

// leave removes a fetch whose caller no longer waits for the chunk. It cancels the request when only abandoned
// chunks are left in it.
func (w *Wire) leave(r *request, f *fetch, abandons bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !r.sent {
		r.fetches[f.want.ID.Index%extentChunks] = nil
	}
	r.abandoned = r.abandoned || abandons
	if r.waiting--; r.waiting == 0 && r.abandoned {
		r.seal()
		r.cancel()
	}
}

// run waits briefly for more fetches to join the request, sends the request to the other node, and
// reports the result of each fetch.
func (r *request) run() {
	defer r.cancel()
	w := r.peer.wire
	timer := time.NewTimer(batchTime)
	defer timer.Stop()
	select {
	case <-r.sealed:
	case <-timer.C:
	case <-r.ctx.Done():
	}
	w.mu.Lock()
	r.seal()
	r.sent = true
	wanted := r.waiting > 0
	w.mu.Unlock()
	if !wanted {
		return
	}
	err := r.send()
	switch {
	case w.ctx.Err() != nil:
		err = errStopping
	case r.ctx.Err() != nil:
		select {
		case <-r.gotHeader:
		default:
			if r.late.Load() && !r.key.guess() {
				// The request was cancelled while the other node was late and had not even sent
				// response headers. Probably the caller got the chunk from a faster source, so this
				// counts as a failure of the node.
				r.peer.countFailure()
			}
		}
		err = errTimeout
	}
	for _, f := range r.fetches {
		if f != nil {
			f.finish(err)
		}
	}
}

// query returns the parameters of the request: which chunks the other node must send.
func (r *request) query() chunkQuery {
	q := chunkQuery{post: r.key.post, extent: r.key.extent, peek: r.key.peek}
	urgent := teleplay.Fill + 1
	for slot, f := range r.fetches {
		if f == nil {
			continue
		}
		q.wanted |= 1 << slot
		q.size = f.want.Size
		if f.want.Urgency < urgent {
			urgent = f.want.Urgency
			q.from = slot*teleplay.ChunkSize + f.want.From
		}
	}
	return q
}

// reportDownloads tells the Sinks whose chunks the other node must download.
func (r *request) reportDownloads(resp *fasthttp.Response) {
	cached := max(parseNumber(resp.Header.Peek(headerCached), 1<<extentChunks-1), 0)
	for slot, f := range r.fetches {
		if f == nil || cached>>slot&1 == 1 {
			continue
		}
		if s, ok := f.sink.(interface{ PeerDownloads() }); ok {
			s.PeerDownloads()
		}
	}
}

// reportProgress tells the Sinks that bytes have arrived on the other node's line.
func (r *request) reportProgress() {
	for _, f := range r.fetches {
		if f == nil {
			continue
		}
		if s, ok := f.sink.(interface{ PeerProgresses() }); ok {
			s.PeerProgresses()
		}
	}
}

// send sends the request for chunks and reads the response. The returned error applies to each
// fetch of the request that did not get a result of its own.
func (r *request) send() error {
	q := r.query()
	req := fasthttp.AcquireRequest()
	defer fasthttp.ReleaseRequest(req)
	req.Header.SetHost(hostName)
	req.SetRequestURIBytes(q.append(nil))
	setUrgency(req, r.urgency)
	req.Header.Set(headerDeadline, strconv.FormatInt(max(time.Until(r.deadline).Milliseconds(), 0), 10))
	if r.lastResort {
		req.Header.Set(headerLast, "1")
	}
	p := r.peer
	p.wire.setAddress(req, q.post)
	r.startLateTimer()
	defer r.lateTimer.Stop()
	c, err := p.roundTrip(r.ctx, r.urgency > teleplay.FirstWindow || r.lastResort, frameTimeout, req)
	if err != nil {
		return err
	}
	if r.lastResort {
		p.responded()
	}
	if err := responseError(c.resp); err != nil {
		p.release(c, discardRest(c.resp))
		return err
	}
	hit := string(c.resp.Header.Peek(headerState)) == stateHit
	r.headerArrived(hit)
	if !hit {
		r.reportDownloads(c.resp)
	}
	in := p.wire.buffers.Get().(*receiveBuffer)
	defer p.wire.buffers.Put(in)
	err = r.readFrames(in, q, c.resp.BodyStream(), hit)
	// truncated is true if the response has ended regularly, but too early. Then the other node has
	// sent wrong data.
	truncated := (err == io.EOF || err == io.ErrUnexpectedEOF) && discardRest(c.resp)
	p.release(c, err == nil)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errWrongData), truncated:
		p.countWrong()
		return errWrongData
	}
	return p.noResponse(r.ctx, err)
}
