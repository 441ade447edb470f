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
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/ring"
)

const (
	reachInterval = 2 * time.Second
	// unreachableAfter is how long a node can fail to answer calls, while gossip still lists it, before it counts as unreachable. Gossip drops a dead
	// node within about 10 s, so after this longer time the node must be running but unreachable.
	unreachableAfter = 20 * time.Second
	// forgetUnreachable is how long an unreachable node must be absent from gossip before the alarm about it ends. Without this delay the alarm would
	// flap, because an unreachable node keeps dropping out of gossip and rejoining.
	forgetUnreachable = 45 * time.Second
)

// unreachableNodes detects nodes that appear in gossip but accept no connection, for example because of NAT or a wrong advertised address.
type unreachableNodes struct {
	cluster *Cluster
	silent  map[ring.NodeID]*silentNode
	isHeard func(ring.NodeID) bool
}

type silentNode struct {
	first, last time.Time // the first and the latest time at which gossip listed the node although it did not answer calls
	problem     string    // the warning that the node is unreachable; "" until it has failed to answer for unreachableAfter
}

// pulseCall is a ping. It needs no handler here, because the transport between nodes (Cluster.Wire) answers it itself.
const pulseCall Call[None, None] = "pulse"

// WatchUnreachable looks for nodes that are running but cannot be reached, and lists them in Problems.Unreachable, until ctx ends.
// If isHeard() returns true for a node, that node counts as reachable and is not pinged.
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
		// Log each unreachable node here. The general alarm about unreachable nodes logs only the first one, and logs nothing while this node is still
		// waiting for the leader's settings.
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

// InventoryOf returns the given index's entry for a node, which describes the node and its disk. It returns the zero value if there is no entry.
func InventoryOf(index *inventory.Index, id ring.NodeID) inventory.Node {
	n, _ := slicesx.Find(index.Nodes(), func(n inventory.Node) bool { return n.ID == string(id) })
	return n
}

// silentAt returns the name of a node at the given site that does not answer and has never reported what is on its disk, or "" if there is none.
func (c *Cluster) silentAt(index *inventory.Index, site string) string {
	for _, m := range c.Members()[1:] {
		if n := InventoryOf(index, m.ID); m.Site == site && !m.Excluded && !n.Present && !n.HasInventory {
			return m.Name
		}
	}
	return ""
}
