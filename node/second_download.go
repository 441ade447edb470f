package node

import (
	"context"
	"math/bits"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A full line loses packets, and TCP then hands nothing over for a second or more. That looks like a stuck node, so this
// node asks Telegram too. It stops again if the other node soon gets bytes: otherwise the whole chunk would cross the line twice.

// maxWithdrawnParts is how far a second download may be when it is stopped. After that, the other node is too far behind.
const maxWithdrawnParts = teleplay.PartsPerChunk / 4

// secondDownload is this node's request to Telegram for a chunk that another node was asked to download.
type secondDownload struct {
	candidate
	began   time.Time
	missing uint64 // the parts that were missing then
	stop    func() // ends the request without a result, and waits for that
}

// peerDownloads returns whether a running request lets another node download the chunk.
func (r *clusterRequest) peerDownloads() bool {
	return slices.ContainsFunc(r.active, func(w candidate) bool { return w.node != "" && !w.peek })
}

// beginSecond returns the context of a second download, and a function that its goroutine must call last.
func (r *clusterRequest) beginSecond(ctx context.Context, w candidate) (context.Context, func()) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	r.second = &secondDownload{w, time.Now(), r.sink.Missing(), func() { cancel(); <-ended }}
	return ctx, func() { cancel(); close(ended) }
}

// withdrawSecond stops the second download if the other node has got bytes since it began. Telegram is then the next
// source again. A download that another node waits for continues.
func (r *clusterRequest) withdrawSecond() {
	s, at := r.second, r.tracker.peerProgress.Load()
	if s == nil || at == nil || !at.After(s.began) || r.want.Shared || !r.peerDownloads() {
		return
	}
	if missing := r.sink.Missing(); missing == 0 || bits.OnesCount64(s.missing&^missing) > maxWithdrawnParts {
		return
	}
	s.stop()
	r.remove(s.candidate)
	r.tracker.origin.telegram.Store(false)
	r.candidates = slices.Insert(r.candidates, 0, candidate{})
}
