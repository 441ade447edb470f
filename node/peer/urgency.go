package peer

import (
	"context"
	"strconv"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func setUrgency(req *fasthttp.Request, u teleplay.Urgency) {
	req.Header.Set(headerUrgency, strconv.Itoa(int(u)))
}

// parseUrgency returns the urgency of a request for chunks, and false if it is invalid.
func parseUrgency(req *fasthttp.Request) (teleplay.Urgency, bool) {
	text := req.Header.Peek(headerUrgency)
	if len(text) == 0 {
		return teleplay.Urgent, true
	}
	u := parseNumber(text, int(teleplay.Fill))
	return teleplay.Urgency(u), u >= 0
}

// changeUrgency tells the other node that a chunk that this node has requested has become more or less
// urgent. It does not wait for the response. The changes of one chunk arrive in order.
func (w *Wire) changeUrgency(r *request, f *fetch, want teleplay.Want) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case !r.sent:
		f.want = want
		r.raise(want.Urgency)
	case !w.stopped:
		previous, told := f.told, make(chan struct{})
		f.told = told
		w.requests.Go(func() {
			defer close(told)
			if previous != nil {
				<-previous
			}
			r.sendUrgency(want)
		})
	}
}

// sendUrgency sends another node a HEAD request with the new urgency of a chunk that this node has already
// requested. sendUrgency first waits for the response headers of the original
// request: if the HEAD request came first, that request would undo it.
func (r *request) sendUrgency(want teleplay.Want) {
	select {
	case <-r.gotHeader:
	case <-r.ctx.Done():
	}
	// Also for a chunk that it has, a higher urgency tells a node of another site that the viewer still needs the link.
	if r.ctx.Err() != nil || (r.hit && want.Urgency > teleplay.ReadAhead) {
		return
	}
	ctx, cancel := context.WithTimeout(r.peer.wire.ctx, dialTimeout)
	defer cancel()
	slot := int(want.ID.Index % extentChunks)
	q := chunkQuery{
		post: want.ID.Key(), extent: want.ID.Index / extentChunks, wanted: 1 << slot,
		from: slot*teleplay.ChunkSize + want.From, size: want.Size, peek: want.Peek,
	}
	req := fasthttp.AcquireRequest()
	defer fasthttp.ReleaseRequest(req)
	req.Header.SetMethod(fasthttp.MethodHead)
	req.Header.SetHost(hostName)
	req.SetRequestURIBytes(q.append(nil))
	setUrgency(req, want.Urgency)
	if c, err := r.peer.roundTrip(ctx, want.Urgency > teleplay.FirstWindow, frameTimeout, req); err == nil {
		r.peer.release(c, true)
	}
}
