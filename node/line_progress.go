package node

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The nodes of a site usually share one line, and chunks from other sites come over it too. While bytes arrive on that
// line, a late chunk only waits for its turn, and a second download would delay it further.

const (
	// A line stands still when nothing has arrived for peerTimeout. On a slow line single responses take longer, so it
	// gets 1/gapsPerChunk of this node's time for a chunk, up to maxLineGap.
	gapsPerChunk = 8
	maxLineGap   = 3 * time.Second
)

// lineProgress records for a clusterRequest when bytes last arrived on this node's line.
type lineProgress struct {
	arrivals int64     // ClusterSource.countArrivals at the last check
	movedAt  time.Time // zero = nothing has arrived yet
}

// countArrivals returns a number that rises whenever Telegram sends this node something. On a slow line, whole parts
// can be a second apart, so it also counts bytes if the source does.
func (c *ClusterSource) countArrivals() int64 {
	if s, ok := c.TelegramSource.(interface{ Received() int64 }); ok {
		return c.arrivals.Load() + s.Received()
	}
	return c.arrivals.Load()
}

// isRecent returns whether a line on which bytes have arrived at this time still counts as moving.
func (c *ClusterSource) isRecent(at time.Time) bool {
	return time.Since(at) < min(max(peerTimeout, time.Duration(c.telegram.chunkTime.Load())/gapsPerChunk), maxLineGap)
}

// watchLine is called at each check. gotParts says whether parts of the chunk have arrived since the last one. The bytes
// of other chunks do not count if a player waits: its chunk goes first, so its data centre must be in trouble.
func (r *clusterRequest) watchLine(gotParts bool) {
	arrivals := r.cluster.countArrivals()
	if gotParts || (arrivals != r.line.arrivals && r.want.Urgency != teleplay.Urgent) {
		r.line.movedAt = time.Now()
	}
	r.line.arrivals = arrivals
}

// peerProgresses returns whether bytes arrive at the node that downloads the chunk.
func (r *clusterRequest) peerProgresses() bool {
	at := r.tracker.peerProgress.Load()
	return at != nil && r.cluster.isRecent(*at)
}

// lineMoves returns whether the chunk is on its way to this site.
func (r *clusterRequest) lineMoves() bool {
	return r.cluster.isRecent(r.line.movedAt) || r.peerProgresses()
}
