package node

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A node of another site is "far". The link to it is a home uplink, so chunks cross it only in two cases: this site has
// no bot, or Telegram does not give a chunk that the other site has. Fills use the link only while viewers do not.

const (
	// farRescueAfter replaces rescueAfter for far nodes, which need about as long for a chunk as a slow Telegram.
	farRescueAfter = 2 * rescueAfter
	// maxFarFills is how many fills of a node cross the link at once. A new viewer shares the link with them until they end.
	maxFarFills = 2
	// viewerPause is how long fills stay off the link after a viewer has used it.
	viewerPause = 2 * time.Second
)

// farLink is the way between this node and the other sites. The zero value is ready to use.
type farLink struct {
	rescued recent.Map[posts.Key, bool] // the posts that a far node has delivered in place of Telegram within lateTime

	mu             sync.Mutex
	viewers, fills int // the running requests of this node
	viewedAt       time.Time
}

// isFar returns whether a node is at another site.
func (c *ClusterSource) isFar(node string) bool {
	return c.Inventory != nil && node != "" && c.Inventory.IsFar(node)
}

// enter counts a request to a far node until leave is called. It returns nil for a fill that must wait.
func (l *farLink) enter(u teleplay.Urgency) (leave func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	count := &l.viewers
	if u == teleplay.Fill {
		if l.fills >= maxFarFills || l.isViewed() {
			return nil
		}
		count = &l.fills
	}
	*count++
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		*count--
		l.note(u)
	}
}

// admits returns whether this node answers the request of a far node now. That node does not know the viewers of the others.
func (l *farLink) admits(u teleplay.Urgency) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.note(u)
	return u != teleplay.Fill || !l.isViewed()
}

// The callers of note and isViewed hold mu.
func (l *farLink) note(u teleplay.Urgency) {
	if u <= teleplay.ReadAhead {
		l.viewedAt = time.Now()
	}
}

func (l *farLink) isViewed() bool { return l.viewers > 0 || time.Since(l.viewedAt) < viewerPause }

// fetchFar is Peers.Fetch for a far node. Its answer never counts as late, because a second request would share the same link.
func (c *ClusterSource) fetchFar(ctx context.Context, node string, w teleplay.Want, s teleplay.Sink) error {
	for {
		now, changed := w.Now()
		if leave := c.link.enter(now.Urgency); leave != nil {
			err := c.Peers.Fetch(ctx, node, w, s, func() {})
			leave()
			if now.Urgency != teleplay.Fill || !nodeIsBusy(err) {
				return err
			}
		}
		select {
		case <-time.After(busyRetry):
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// refusesFill returns whether another node's request must wait for viewers.
func (c *ClusterSource) refusesFill(w teleplay.Want) bool {
	return c.isFar(w.Asker) && !c.link.admits(w.Urgency)
}

// usualDownloaders returns the Downloaders of this site. Only if it has none, it returns those of the others.
func (c *ClusterSource) usualDownloaders(id teleplay.ChunkID) (list []string, far bool) {
	if c.Downloaders == nil {
		return nil, false
	}
	list = c.Downloaders(id)
	firstFar := slices.IndexFunc(list, c.isFar)
	if firstFar > 0 {
		return list[:firstFar], false
	}
	return list, firstFar == 0
}

// crossesLink returns whether a far node is expected to send the chunk.
func (r *clusterRequest) crossesLink() bool {
	return slices.ContainsFunc(r.active, func(w candidate) bool { return (w.listed || !w.peek) && r.cluster.isFar(w.node) })
}

// mayRescueFromFar returns whether the rescue may ask a far node now. A node that has asked this one does so by itself.
func (r *clusterRequest) mayRescueFromFar() bool {
	late := (time.Since(r.started) >= farRescueAfter && !r.lineMoves()) || r.cluster.link.rescued.Get(r.want.ID.Key())
	return r.isForThisNode() && !r.crossesLink() && (late || !r.asksUsualSource())
}

// rescuesFill asks a far node for the chunk of a fill that Telegram has not given. It returns false if it has asked none.
func (r *clusterRequest) rescuesFill(ctx context.Context, e result) bool {
	if teleplay.IsFloodWait(e.err) || (e.node != "" && !isAboutTelegram(e.err)) {
		return false
	}
	before := len(r.active)
	r.rescueNext(ctx)
	return len(r.active) > before
}
