package node

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// One call of HandOver, Copy or FetchOffers handles at most maxOffers offers and ignores the
	// others. So the transfer of the chunks takes only some seconds.
	maxOffers = 512
	// Of the chunks that other nodes have offered, this node fetches at most maxTakes at the same
	// time.
	maxTakes = 4
)

// Offer describes a chunk that one node offers to another. The JSON names are part of the protocol
// between nodes.
type Offer struct {
	ID     teleplay.ChunkID `json:"ID"`
	Size   int              `json:"Size"`
	Pinned bool             `json:"Pinned"` // whether the chunk belongs to the beginning or the index of a film, which players need first
}

// Hot returns the most useful chunks of the memory cache: first the pinned chunks, then those that
// clients have read more than once, then the others that clients have read. Within each of these
// groups, the most recently used chunk comes first.
func (e *Engine) Hot() (list []Offer) {
	for _, c := range e.cache.Hot() {
		list = append(list, Offer{c.ID(), int(c.Size()), c.Pinned()})
	}
	return list
}

// Pins returns the pinned chunks in the memory cache, the most recently used first.
func (e *Engine) Pins() []Offer {
	return slices.DeleteFunc(e.Hot(), func(o Offer) bool { return !o.Pinned })
}

// HandOver offers up to maxOffers chunks of the list to the nodes that will own them when this node
// has left the cluster. It waits while these nodes fetch the chunks, but not after ctx has ended.
// offers is the number of offered chunks, and held is how many of them the nodes then have,
// according to their answers.
func (c *ClusterSource) HandOver(ctx context.Context, list []Offer) (offers, held int) {
	return c.sendOffers(ctx, list, func(k Owners) []string {
		// If this node still owns the chunk, its successor will own the chunk when this node has
		// left.
		if k.Owner == c.Self {
			return []string{k.Successor}
		}
		return []string{k.Owner}
	})
}

// Copy offers chunks to the other nodes whose task is to store them: the owner and the successor.
// So the chunks survive the failure of one node. The results mean the same as those of HandOver,
// but a chunk that is offered to two nodes counts as two.
func (c *ClusterSource) Copy(ctx context.Context, list []Offer) (offers, held int) {
	return c.sendOffers(ctx, list, func(k Owners) []string { return []string{k.Owner, k.Successor} })
}

func (c *ClusterSource) sendOffers(ctx context.Context, list []Offer, to func(Owners) []string) (offers, held int) {
	lists := map[string][]Offer{}
	for _, o := range list {
		for _, node := range to(c.Owners(o.ID)) {
			if node != "" && node != c.Self && c.Peers.Ready(node) && offers < maxOffers {
				lists[node] = append(lists[node], o)
				offers++
			}
		}
	}
	var all sync.WaitGroup
	var sum atomic.Int64
	for node, list := range lists {
		all.Go(func() { sum.Add(int64(c.Offer(ctx, node, list))) })
	}
	all.Wait()
	c.stats.given.Add(sum.Load())
	return offers, int(sum.Load())
}

// FetchOffers fetches chunks that another node has offered and that this node does not have. from
// is the id of the other node. FetchOffers handles only the first maxOffers chunks of the list, and
// returns how many of them this node then has.
func (e *Engine) FetchOffers(ctx context.Context, from string, peers Peers, list []Offer) int {
	var all sync.WaitGroup
	var held atomic.Int64
	list = slices.DeleteFunc(list, func(o Offer) bool { return o.Size <= 0 || o.Size > teleplay.ChunkSize })
	for _, o := range list[:min(len(list), maxOffers)] {
		select {
		case e.takeSlots <- struct{}{}:
		case <-ctx.Done():
			continue
		}
		all.Go(func() {
			defer func() { <-e.takeSlots }()
			if e.takeOne(ctx, from, peers, o) {
				held.Add(1)
			}
		})
	}
	all.Wait()
	return int(held.Load())
}

func (e *Engine) takeOne(ctx context.Context, from string, peers Peers, o Offer) bool {
	var ch *teleplay.Chunk
	if e.has(o.ID) {
		if !o.Pinned {
			return true
		}
		ch, _ = e.loadChunk(ctx, o.ID, o.Size, teleplay.HandOver)
	} else {
		f := new(chunkBuffer)
		f.setSize(o.ID, o.Size)
		err := peers.Fetch(ctx, from, teleplay.Want{ID: o.ID, Size: o.Size, Urgency: teleplay.HandOver, Peek: true}, f, nil)
		if err == nil && f.complete() {
			ch = &teleplay.Chunk{ID: o.ID, Bytes: f.bytes, Sums: f.sums}
		}
	}
	switch {
	case ch == nil:
		return false
	case o.Pinned:
		e.pin(ch)
	default:
		e.store(ch, true)
	}
	return true
}
