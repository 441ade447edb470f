package cluster

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// Chunks connects the engine, which reads files chunk by chunk, to its sources: this node's bots and the other nodes.
type Chunks struct {
	Engine *node.Engine
	Source *node.ClusterSource // nil on a standalone node

	cluster *Cluster
	newPins chan []node.Offer // queue of newly pinned chunks, to be offered to other nodes
}

// OpenChunks creates the engine. It sets o.Source and o.Pinned itself. The caller must close Chunks.Engine.
func (c *Cluster) OpenChunks(o node.Options, bots *Bots, index *inventory.Index) *Chunks {
	k := &Chunks{cluster: c}
	o.Source, o.Pinned = bots.Pool, k.queuePins
	if len(bots.Pool.Status()) == 0 {
		o.Source = noBots{}
	}
	if c.Ring != nil {
		k.newPins = make(chan []node.Offer, maxNewPins)
		k.Source = &node.ClusterSource{
			Self: c.Self, Peers: c.Wire, TelegramSource: o.Source, Offer: k.sendOffer,
			Inventory: index.ForReaders(), Downloaders: bots.posts.downloaders,
			CanFetch: func(node string) bool { return c.Ring.Downloads(ring.NodeID(node)) },
			Owners: func(id teleplay.ChunkID) node.Owners {
				p := c.Ring.Snapshot().Owners(id)
				return node.Owners{Owner: string(p.Owner), Successor: string(p.Successor), NewOwner: p.NewOwner}
			},
		}
		o.Source = k.Source
	}
	k.Engine = node.New(o)
	return k
}

// Share serves chunks to the other nodes and accepts their offers. weight is this node's weight in the ring; see StorageWeight. When ctx
// ends, Share hands the hottest chunks over to other nodes, and returns. It must not be called on a standalone node.
func (k *Chunks) Share(ctx context.Context, weight int) {
	c := k.cluster
	c.handlers.byName.Store(chunkRequests, chunkHandler(k.shareChunk))
	offerCall.Handle(c, func(ctx context.Context, from string, list []node.Offer) (int, error) {
		return k.Engine.FetchOffers(ctx, from, c.Wire, list), nil
	})
	c.Ring.SetWeight(weight)
	k.copyPins(ctx)
	k.handOver()
}

func (k *Chunks) shareChunk(w teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) {
	chunk, loading, err := k.Engine.ChunkForPeer(w)
	if loading == nil {
		return chunk, nil, err
	}
	return nil, loading, nil
}

// OpenStream opens a stream for the API. It first caches the addresses and documents of the file's posts, so that a stream
// with a ticket never has to ask the leader for them.
func (k *Chunks) OpenStream(client string, f teleplay.File, r teleplay.Range) api.Stream {
	k.cluster.book.Add(f.Posts()...)
	return k.Engine.View(client, f, r)
}

// StorageWeight returns this node's weight in the ring, from 0 (it stores nothing for other nodes) to 8: RING_WEIGHT if
// that is set, and otherwise a weight for the size of its caches.
func StorageWeight(s *config.Settings, disk *cache.Disk) int {
	size := s.MemoryCacheSize()
	switch {
	case s.RingWeight >= 0:
		return int(s.RingWeight)
	case disk != nil:
		size += disk.Stats().Size
	}
	return ring.Weight(size)
}

// noBots replaces the source that downloads from Telegram in a node that has no bots. It always
// fails.
type noBots struct{}

func (noBots) Fetch(context.Context, teleplay.Want, teleplay.Sink) error {
	return wording.Fail(teleplay.ErrUnavailable, "upstream_busy",
		texts.New("No other node has sent this part of the file in time, and this node has no bots to download it from Telegram.")).After(time.Second)
}
