package node

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// ownerOfferTimeout is how long an owner may take to fetch a chunk that was downloaded for it.
const ownerOfferTimeout = 3 * time.Second

// ownerOffer sends a chunk that this node has downloaded to an owner that cannot reach Telegram. So
// each node adds its disk to the cache, also without a bot.
type ownerOffer struct {
	cluster *ClusterSource
	owner   string
}

// offerFor returns the offer for a chunk that this node downloads, or nil if this node stores it.
func (c *ClusterSource) offerFor(id teleplay.ChunkID) *ownerOffer {
	owner := c.Owners(id).Owner
	if c.Offer == nil || !c.usable(owner) || c.canReachTelegram(owner) {
		return nil
	}
	return &ownerOffer{c, owner}
}

// sendToOwner waits until the owner has the chunk. If the owner does not take it, the chunk is stored on
// this node's disk.
func (e *Engine) sendToOwner(ctx context.Context, o *ownerOffer, ch *teleplay.Chunk) {
	ctx, cancel := context.WithTimeout(ctx, ownerOfferTimeout)
	defer cancel()
	if o.cluster.Offer(ctx, o.owner, []Offer{{ID: ch.ID, Size: len(ch.Bytes)}}) == 0 && e.disk != nil {
		e.disk.Put(ch)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.offering--
}
