package cluster

import (
	"context"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/ring"
)

// Generations tracks the library's latest generation, a number that grows with each restore; see teleplay.Lineage. The
// node learns it from its database, from the pinned list of backups and by gossip, and saves it in its data directory. The
// node neither leads nor follows a library of an earlier generation.
type Generations struct {
	cluster *Cluster

	mu    sync.Mutex
	saved uint64
}

// open loads the saved generation. It must be called before the node joins its cluster, so that the node's first gossip already has
// the generation. A leader of an older generation then learns at once that it is outdated.
func (g *Generations) open(c *Cluster) {
	g.cluster, g.saved = c, c.Settings.KnownGeneration()
	if c.Ring != nil && g.saved > 0 {
		c.Ring.SetGeneration(g.saved)
	}
}

// Learn records a generation, and returns the latest one that is known.
func (g *Generations) Learn(generation uint64) uint64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	r := g.cluster.Ring
	if r != nil {
		generation = max(generation, r.Generation())
	}
	if generation > g.saved {
		g.saved = generation
		if err := g.cluster.Settings.SaveGeneration(generation); err != nil {
			g.cluster.Log.Warn("cannot note the library's generation in the data directory, so this node must learn it again after a restart", "err", err)
		}
		if r != nil {
			r.SetGeneration(generation)
		}
	}
	return g.saved
}

// Latest returns the latest generation that is known.
func (g *Generations) Latest() uint64 { return g.Learn(0) }

// run saves each newer generation that arrives by gossip, until ctx ends.
func (g *Generations) run(ctx context.Context) {
	g.cluster.WaitGossip(ctx, func() bool { g.Latest(); return false })
}

// EarlierLeader returns a running node that still leads an earlier generation, or the zero value.
func (g *Generations) EarlierLeader() ring.Member {
	if g.cluster.Ring == nil {
		return ring.Member{}
	}
	members, latest := g.cluster.Ring.Members(), g.Latest()
	if i := slices.IndexFunc(members, func(m ring.Member) bool { return ClaimsLead(m) && m.Leadership.Generation < latest }); i >= 0 {
		return members[i]
	}
	return ring.Member{}
}
