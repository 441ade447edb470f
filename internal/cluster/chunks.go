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
	newPins chan []node.Offer // queue of newly pinned chunks (the starts and indexes of films), to be offered to other nodes
}

// OpenChunks creates the node.Engine, which reads files chunk by chunk. It overwrites o.Source and o.Pinned. The caller must close Chunks.Engine.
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

// Share serves chunks to the other nodes, and fetches the chunks that they offer, until ctx ends. Before it returns, it offers the most useful chunks in memory
// to other nodes. The weight argument sets this node's share of the cluster's chunks; see StorageWeight. Do not call Share on a standalone node.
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

// OpenStream opens a stream of the range r of a file, for the API. f already says where the file's posts are in Telegram, and which documents they contain.
// OpenStream caches that first, so that the downloads need not ask the leader for it.
func (k *Chunks) OpenStream(client string, f teleplay.File, r teleplay.Range) api.Stream {
	k.cluster.book.Add(f.Posts()...)
	return k.Engine.View(client, f, r)
}

// StorageWeight returns this node's weight in the ring, which sets its share of the cluster's chunks: from 0 (it stores nothing for other nodes) to 8.
// The weight is RING_WEIGHT if that is set. Otherwise it is computed from the size of the node's caches.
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

// noBots is the chunk source that a node without bots uses instead of Telegram. Its Fetch always fails.
type noBots struct{}

func (noBots) Fetch(context.Context, teleplay.Want, teleplay.Sink) error {
	return wording.Fail(teleplay.ErrUnavailable, "upstream_busy",
		texts.New("No other node has sent this part of the file in time, and this node has no bots to download it from Telegram.")).After(time.Second)
}
