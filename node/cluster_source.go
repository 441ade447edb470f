package node

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Peers fetches chunks from the other nodes of the cluster, which are identified by their ids.
type Peers interface {
	// Fetch requests a chunk from a node and puts its parts into s if their checksums are correct.
	// It tells the node when the urgency of w changes, and returns at once when ctx ends. If late is
	// not nil, Fetch calls it at most once, when the answer takes longer than is usual for that
	// node. If w.Peek is set, the node sends the chunk only if it already has it or is loading it,
	// so its answer counts as late much sooner. If w.Last is set, the node may not be Ready.
	Fetch(ctx context.Context, node string, w teleplay.Want, s teleplay.Sink, late func()) error
	// Ready returns whether this node should send requests to the other node now: that node is a
	// member, it responds, and it is not blocked, for example because it has sent wrong data.
	Ready(node string) bool
	// Expect returns how long the node will probably need to send a chunk that it has; 0 = unknown.
	Expect(node string) time.Duration
}

// Owners has the ids of the two nodes whose task is to store a chunk. An empty id means that there
// is no such node.
type Owners struct {
	Owner, Successor string
	// NewOwner says that Owner has joined recently and that Successor owned the chunk before. So
	// Successor may still have the chunk when Owner does not.
	NewOwner bool
}

// Inventory knows which chunks the present nodes of this node's site have on their disks. Its
// methods are called for each fetch, so they must not wait.
type Inventory interface {
	// Everywhere also knows the other sites, and the nodes that have stopped answering. It returns the other running
	// nodes, those of this site first. holders were last known to have the chunk on their disks.
	Everywhere(id teleplay.ChunkID) (holders, others []string)
	// IsFar returns whether a node is at another site.
	IsFar(node string) bool
	// Holders returns the nodes that have the chunk.
	Holders(id teleplay.ChunkID) []string
	// Unlisted returns the nodes whose chunks the inventory does not list: nodes without
	// a disk, and nodes that have not sent their list yet.
	Unlisted() []string
}

// ClusterSource is the Source of a node in a cluster. For each chunk, it first asks the nodes that
// have the chunk, then the node whose task is to download it, and then Telegram. If these nodes are
// slow, it asks Telegram first. So most chunks are fetched from Telegram only once for all nodes.
// The exported fields must not change after the first use.
//
// When another node has asked this node for a chunk, this node does not wait for a third node to
// fetch it: two nodes that disagree about which node must store the chunk would wait for each
// other.
type ClusterSource struct {
	Self           string // id of this node in the cluster
	Owners         func(teleplay.ChunkID) Owners
	Peers          Peers
	TelegramSource Source // fetches chunks from Telegram with the bots of this node
	// CanFetch returns whether a node, which may be this one, can fetch from Telegram now and does not leave that to
	// another. A node that cannot is normally asked only for chunks that it already has: any other request would
	// cost a round trip or wait for its bots. A nil CanFetch means that all nodes can.
	CanFetch func(node string) bool
	// Downloaders returns the nodes that have bots, those of this site first, in the order in which they download a
	// chunk when its owner and successor cannot. All nodes of a site must return the same order. nil = there are none.
	Downloaders func(teleplay.ChunkID) []string
	// Inventory says which nodes have which chunks. nil = only the owners of a chunk are asked for it.
	Inventory Inventory
	// Offer sends a list of chunks to another node, which fetches those that it lacks from this
	// node. Offer returns how many chunks of the list the other node then has. HandOver and Copy
	// need Offer. Without it, an owner that cannot reach Telegram gets no chunks from this node.
	Offer func(ctx context.Context, node string, list []Offer) int

	peerRequests, hedges atomic.Int64
	arrivals             atomic.Int64 // how often Telegram has sent this node parts of chunks
	stats                struct{ nodes, telegram, strays, won, lost, given atomic.Int64 }
	telegram             telegramSpeed
	link                 farLink
}

// HasRequested returns false only if no part of the chunk has arrived, and this node's request to Telegram is still
// queued or another node downloads the chunk. That node then decides itself whether its download continues.
func (c *ClusterSource) HasRequested(id teleplay.ChunkID, s teleplay.Sink) bool {
	if b, ok := s.(*chunkBuffer); ok && b.origin.peerDownloads.Load() && (!b.origin.telegram.Load() || b.telegramErr.Load() != nil) {
		return b.arrived.Load() != 0
	}
	l, ok := c.TelegramSource.(RequestChecker)
	return !ok || l.HasRequested(id, s)
}

// Fetch asks the possible sources of a chunk one after the other. If a player waits and a source is
// late, Fetch asks another one at the same time. It fails a waiting player only after it has asked
// each node that may have the chunk (rescue.go).
func (c *ClusterSource) Fetch(ctx context.Context, w teleplay.Want, s teleplay.Sink) error {
	ctx, cancel := context.WithCancel(ctx)
	r := &clusterRequest{cluster: c, sink: s, started: time.Now(), results: make(chan result), late: make(chan struct{}, 1)}
	r.want, r.changed = w.Now()
	r.candidates, r.line.arrivals = c.candidates(r.want), c.countArrivals()
	var ok bool
	if r.tracker, ok = s.(*chunkBuffer); !ok {
		// This Sink does not need to know which sources are asked. So report them to a buffer that
		// nobody reads.
		r.tracker = new(chunkBuffer)
	}
	defer r.running.Wait()
	defer cancel()
	return r.run(ctx)
}
