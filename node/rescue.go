package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A rescue asks each node that may have a chunk, when a player waits and the usual sources are late or have all
// failed. It also asks nodes that count as slow or as failed, and those of other sites. Its requests are peeks, so
// they start no download. If no player waits, it asks only the holders at other sites.
const (
	// rescueAfter is how long the usual sources have before they can count as late.
	rescueAfter = 600 * time.Millisecond
	// lateTime is how long all holders are asked before Telegram after a rescue has delivered what Telegram has not.
	// Otherwise each chunk of a film would wait for rescueAfter.
	lateTime = 5 * time.Second
)

// everywhere returns the nodes that are listed with a chunk, and other nodes, which may have it in memory.
func (c *ClusterSource) everywhere(id teleplay.ChunkID) (holders, others []string) {
	if c.Inventory != nil {
		return c.Inventory.Everywhere(id)
	}
	k := c.Owners(id)
	return nil, []string{k.Owner, k.Successor}
}

// isStored returns whether a node is known to have the chunk on its disk.
func (e *Engine) isStored(id teleplay.ChunkID) bool {
	if listedOnDisk(e.disk, id) {
		return true
	}
	c, ok := e.source.(interface {
		everywhere(teleplay.ChunkID) (holders, others []string)
	})
	if !ok {
		return false
	}
	holders, _ := c.everywhere(id)
	return len(holders) > 0
}

// rescue has the state of the rescue of one chunk.
type rescue struct {
	failed  []string // the nodes whose requests have failed in this round
	lacking []string // the unlisted nodes that have said that they lack the chunk
}

// record notes that a request of the rescue has ended without the chunk.
func (s *rescue) record(e result) {
	if !e.listed && errors.Is(e.err, teleplay.ErrNotFound) {
		s.lacking = append(s.lacking, e.node)
	} else {
		s.failed = append(s.failed, e.node)
	}
}

// noteRescue records that a node has delivered the chunk in place of Telegram.
func (r *clusterRequest) noteRescue(node string) {
	if r.cluster.isFar(node) {
		r.cluster.link.rescued.PutFor(r.want.ID.Key(), true, lateTime)
	} else {
		r.cluster.telegram.markLate()
	}
}

// rescueLate continues the rescue because the chunk is late. While a usual source is still asked, it begins a new
// round, because a node that has failed may be back.
func (r *clusterRequest) rescueLate(ctx context.Context) {
	if r.asksUsualSource() {
		r.rescue.failed = nil
	}
	r.rescueNext(ctx)
}

// rescueNext asks one more listed node. If there is none, it asks all other nodes at once.
func (r *clusterRequest) rescueNext(ctx context.Context) {
	waits := r.playerWaits()
	ask := func(node string, listed bool) bool {
		if far := r.cluster.isFar(node); (far && !r.mayRescueFromFar()) || (!waits && (!far || !listed)) {
			return false
		}
		if node == "" || node == r.cluster.Self {
			return false
		}
		isAsked := slices.Contains(r.rescue.failed, node) || slices.ContainsFunc(r.active, func(w candidate) bool { return w.node == node })
		lacksChunk := !listed && (slices.Contains(r.rescue.lacking, node) || r.tracker.origin.askedBy(node))
		if isAsked || lacksChunk {
			return false
		}
		r.candidates = slices.DeleteFunc(r.candidates, func(w candidate) bool { return w.node == node && w.peek })
		r.start(ctx, candidate{node: node, peek: true, listed: listed, rescue: true})
		return true
	}
	holders, others := r.cluster.everywhere(r.want.ID)
	for _, node := range holders {
		if ask(node, true) {
			return
		}
	}
	for _, node := range others {
		ask(node, false)
	}
}
