package peer

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// batchTime is how long a request for chunks is delayed, so that more chunks of the same extent can
// join it. Requests for chunks that a player waits for or needs next are not delayed.
const batchTime = time.Millisecond

// extentKey identifies requests for chunks that can be combined into one: they go to the same node
// and ask for chunks of the same extent, and Want.Peek and Want.Listed are the same for all. Fills
// share a request only with other fills, because a request has one urgency.
type extentKey struct {
	node               string
	post               posts.Key
	extent             uint16
	peek, listed, fill bool
}

// guess reports whether the request only asks whether the other node happens to have the chunks.
func (k extentKey) guess() bool { return k.peek && !k.listed }

// join adds the fetch of a chunk to a request that is not sent yet, or to a new request.
func (w *Wire) join(p *peer, f *fetch, deadline time.Time) (*request, error) {
	key := extentKey{p.node, f.want.ID.Key(), f.want.ID.Index / extentChunks, f.want.Peek, f.want.Listed, f.want.Urgency == teleplay.Fill}
	slot := f.want.ID.Index % extentChunks
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.stopped {
		return nil, errStopping
	}
	r := w.pending[key]
	if r == nil || !r.accepts(f) {
		r = &request{peer: p, key: key, sealed: make(chan struct{}), gotHeader: make(chan struct{}), urgency: f.want.Urgency}
		r.ctx, r.cancel = context.WithTimeout(w.ctx, requestTimeout)
		w.pending[key] = r
		w.requests.Go(r.run)
	}
	r.fetches[slot] = f
	r.waiting++
	r.lastResort = r.lastResort || f.want.Last
	r.deadline = teleplay.Later(r.deadline, deadline)
	r.raise(f.want.Urgency)
	return r, nil
}

// raise makes a request to another node more urgent while it still waits to be sent. If a player
// waits for one of its chunks or needs it next, the request is sent at once. The caller holds
// Wire.mu.
func (r *request) raise(u teleplay.Urgency) {
	if r.urgency = min(r.urgency, u); r.urgency <= teleplay.FirstWindow {
		r.seal()
	}
}

// accepts reports whether the fetch of a chunk can join the request. Only the last chunk of a
// request may be shorter than 1 MiB.
func (r *request) accepts(f *fetch) bool {
	slot := f.want.ID.Index % extentChunks
	if r.waiting == 0 || r.fetches[slot] != nil {
		return false
	}
	for i, other := range r.fetches {
		if other != nil && ((i < int(slot) && other.want.Size != teleplay.ChunkSize) ||
			(i > int(slot) && f.want.Size != teleplay.ChunkSize)) {
			return false
		}
	}
	return true
}

// seal lets no more fetches join the request, so that it is sent. The caller holds Wire.mu.
func (r *request) seal() {
	if w := r.peer.wire; w.pending[r.key] == r {
		delete(w.pending, r.key)
		close(r.sealed)
	}
}
