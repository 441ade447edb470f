package cluster

import (
	"context"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/ring"
)

// Generations tracks the library's latest generation, a number that grows each time the library is restored from a backup; see teleplay.Lineage.
// The node learns the number from its database, from gossip, and from the list of backups that is pinned in the storage channel. It saves the number in its
// data directory. It refuses to lead with a database of an earlier generation, and to follow a leader that has one.
type Generations struct {
	cluster *Cluster

	mu    sync.Mutex
	saved uint64
}

// open loads the library's generation (a number that grows with each restore) from the data directory. Call it before the node joins its cluster, so that the
// node's first gossip message has the number. A leader with a lower number then learns at once that its database is outdated.
func (g *Generations) open(c *Cluster) {
	g.cluster, g.saved = c, c.Settings.KnownGeneration()
	if c.Ring != nil && g.saved > 0 {
		c.Ring.SetGeneration(g.saved)
	}
}

// Learn saves the given generation of the library if it is the highest so far. It returns the highest generation that this node knows, including from gossip.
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

// Latest returns the highest generation of the library that this node knows. The generation grows with each restore from a backup.
func (g *Generations) Latest() uint64 { return g.Learn(0) }

// run watches gossip until ctx ends. Whenever another node reports a higher generation of the library, run saves that number in the data directory.
func (g *Generations) run(ctx context.Context) {
	g.cluster.WaitGossip(ctx, func() bool { g.Latest(); return false })
}

// EarlierLeader returns a running node that still leads with a database from before the library's latest restore, or the zero value if there is none.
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
