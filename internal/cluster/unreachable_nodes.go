package cluster

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/ring"
)

const (
	reachInterval = 2 * time.Second
	// unreachableAfter is how long a node may be in gossip without answering before it counts as unreachable. A dead node drops out of
	// gossip within about 10 s, so a node that is still there must be running.
	unreachableAfter = 20 * time.Second
	// forgetUnreachable is how long an unreachable node must be absent from gossip before its alarm ends. Such a node keeps leaving and rejoining.
	forgetUnreachable = 45 * time.Second
)

// unreachableNodes detects nodes that appear in gossip but accept no connection, for example because of NAT or a wrong advertised address.
type unreachableNodes struct {
	cluster *Cluster
	silent  map[ring.NodeID]*silentNode
	isHeard func(ring.NodeID) bool
}

type silentNode struct {
	first, last time.Time // when the node was first and last seen in gossip without answering
	problem     string    // the alarm's text; "" until unreachableAfter has passed
}

// pulseCall is a ping. Wire answers it on each node, so it needs no handler.
const pulseCall Call[None, None] = "pulse"

// WatchUnreachable updates Problems.Unreachable until ctx ends. A node for which isHeard returns true counts as reachable without a ping.
func (c *Cluster) WatchUnreachable(ctx context.Context, isHeard func(ring.NodeID) bool) {
	u := &unreachableNodes{c, c.silent, isHeard}
	for sleep.For(ctx, reachInterval) == nil {
		var problems []string
		for _, m := range c.Members()[1:] {
			if m.State != ring.Gone {
				u.check(ctx, m)
			}
			if n := u.silent[m.ID]; n != nil && n.problem != "" {
				problems = append(problems, n.problem)
			}
		}
		maps.DeleteFunc(u.silent, func(_ ring.NodeID, n *silentNode) bool { return time.Since(n.last) > forgetUnreachable })
		slices.Sort(problems)
		c.unreachable.Store(new(strings.Join(problems, " ")))
	}
}

// check pings a member that has been silent for unreachableAfter, and records a problem if the ping fails.
func (u *unreachableNodes) check(ctx context.Context, m ring.Member) {
	n := cmp.Or(u.silent[m.ID], &silentNode{first: time.Now()})
	n.last, u.silent[m.ID] = time.Now(), n
	switch {
	case u.isHeard(m.ID):
		delete(u.silent, m.ID)
	case time.Since(n.first) < unreachableAfter:
	case u.answers(ctx, m.ID):
		delete(u.silent, m.ID)
	case n.problem == "":
		n.problem = fmt.Sprintf("The node %s is running, but cannot be reached at %v, the address that it announces. "+
			"Set CLUSTER_ADVERTISE there to an address that all nodes reach, between houses that of the VPN, and open its ports %s.",
			m.Name, m.Gossip.Addr(), strings.Join(network.PortNames(m.Gossip.Port()), ", "))
		// The alarm is not enough: it is logged only for the first unreachable node, and not at all while this node waits for its settings.
		u.cluster.Log.Warn(n.problem)
	}
}

// answers reports whether a node answers a ping. It tries twice, because a node that has just restarted may not know this node's key yet.
func (u *unreachableNodes) answers(ctx context.Context, id ring.NodeID) bool {
	pulse := func() bool {
		_, err := callMachine(ctx, u.cluster, pulseCall, string(id), None{})
		return err == nil
	}
	return pulse() || sleep.For(ctx, reachInterval) != nil || pulse()
}

// InventoryOf returns what an inventory knows of a node, or the zero value.
func InventoryOf(index *inventory.Index, id ring.NodeID) inventory.Node {
	for _, n := range index.Nodes() {
		if n.ID == string(id) {
			return n
		}
	}
	return inventory.Node{}
}

// silentAt returns the name of a node at the given site whose disk is unknown: the node does not answer, and has never reported its
// inventory. It returns "" if there is no such node.
func (c *Cluster) silentAt(index *inventory.Index, site string) string {
	for _, m := range c.Members()[1:] {
		if n := InventoryOf(index, m.ID); m.Site == site && !m.Excluded && !n.Present && !n.HasInventory {
			return m.Name
		}
	}
	return ""
}
