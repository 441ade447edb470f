package server

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/ring"
)

// AlarmUnreachable is the kind of alarm about a node that runs, but does not answer at the address that it announces.
const AlarmUnreachable = "unreachable"

const (
	reachInterval = 2 * time.Second
	// A dead node leaves the gossip within about 10 s. One that is still or again there after unreachableAfter must be running.
	unreachableAfter = 20 * time.Second
	// Such a node keeps leaving and joining. It is forgotten when it has stayed away for forgetUnreachable.
	forgetUnreachable = 45 * time.Second
)

// unreachableNodes finds the nodes that this node hears of and cannot connect to, as behind NAT or with a wrong address.
type unreachableNodes struct {
	cluster *cluster
	silent  map[ring.NodeID]*silentNode // only run uses it
	text    atomic.Pointer[string]
}

type silentNode struct {
	first, last time.Time // when it was a member without answering
	problem     string    // "" = that has not lasted long enough
}

// problem returns the text of AlarmUnreachable, or "".
func (u *unreachableNodes) problem() string { return *cmp.Or(u.text.Load(), new("")) }

func (u *unreachableNodes) run(ctx context.Context) {
	c := u.cluster
	u.silent = map[ring.NodeID]*silentNode{}
	for sleep.For(ctx, reachInterval) == nil {
		var problems []string
		for _, m := range c.members("", "")[1:] {
			if m.State != ring.Gone {
				u.check(ctx, m)
			}
			if n := u.silent[m.ID]; n != nil && n.problem != "" {
				problems = append(problems, n.problem)
			}
		}
		maps.DeleteFunc(u.silent, func(_ ring.NodeID, n *silentNode) bool { return time.Since(n.last) > forgetUnreachable })
		slices.Sort(problems)
		u.text.Store(new(strings.Join(problems, " ")))
	}
}

// check calls a member only if it has long failed to tell the inventory its chunks.
func (u *unreachableNodes) check(ctx context.Context, m ring.Member) {
	n := cmp.Or(u.silent[m.ID], &silentNode{first: time.Now()})
	n.last, u.silent[m.ID] = time.Now(), n
	switch {
	case u.cluster.inventoryOf(m.ID).Present:
		delete(u.silent, m.ID)
	case time.Since(n.first) < unreachableAfter:
	case u.answers(ctx, m.ID):
		delete(u.silent, m.ID)
	case n.problem == "":
		n.problem = fmt.Sprintf("The node %s is running, but cannot be reached at %v, the address that it announces. "+
			"Set CLUSTER_ADVERTISE there to an address that all nodes reach, between houses that of the VPN, and open its ports %s.",
			m.Name, m.Gossip.Addr(), strings.Join(network.PortNames(m.Gossip.Port()), ", "))
		u.cluster.log.Warn(n.problem) // an alarm is logged only with its first node, and not while this one waits for its settings
	}
}

// answers tries twice, because a node that has just restarted may not know this node's key yet.
func (u *unreachableNodes) answers(ctx context.Context, id ring.NodeID) bool {
	pulse := func() bool { return u.cluster.machines.call(ctx, string(id), "pulse", nil, nil) == nil }
	return pulse() || sleep.For(ctx, reachInterval) != nil || pulse()
}

// inventoryOf returns what the inventory knows of a node, or the zero value.
func (c *cluster) inventoryOf(id ring.NodeID) inventory.Node {
	if index := c.inventory.Load(); index != nil {
		for _, n := range index.Nodes() {
			if n.ID == string(id) {
				return n
			}
		}
	}
	return inventory.Node{}
}

// silentAt implements keep.Options.Silent.
func (c *cluster) silentAt(site string) string {
	for _, m := range c.members("", "")[1:] {
		if n := c.inventoryOf(m.ID); m.Site == site && !m.Excluded && !n.Present && !n.HasInventory {
			return m.Name
		}
	}
	return ""
}
