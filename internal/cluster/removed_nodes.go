package cluster

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/ring"
)

// removedCall sends a node the list of the removed nodes.
const removedCall Call[[]machines.Removed, None] = "removed"

// removedNodes has the nodes that administrators have removed, as the leader last told them. No node waits for these,
// counts on their chunks, or reports them as missing.
type removedNodes struct {
	cluster *Cluster
	list    atomic.Pointer[[]machines.Removed]
	// admitted has the only nodes that this one trusts while it leads; nil, also as a list = all.
	admitted atomic.Pointer[[]string]
}

func (r *removedNodes) contains(match func(machines.Removed) bool) bool {
	list := r.list.Load()
	return list != nil && slices.ContainsFunc(*list, match)
}

func (r *removedNodes) has(id ring.NodeID) bool {
	return string(id) != r.cluster.Self && (r.isUninvited(id) || r.contains(func(n machines.Removed) bool { return n.Node == string(id) }))
}

// byPerson leaves out the uninvited nodes. Only a person ends the note of a machine's copies.
func (r *removedNodes) byPerson(id string) bool {
	return r.contains(func(n machines.Removed) bool { return n.Node == id && !n.Uninvited })
}

func (r *removedNodes) isUninvited(id ring.NodeID) bool {
	admitted := r.admitted.Load()
	return admitted != nil && *admitted != nil && r.cluster.Leads() && !slices.Contains(*admitted, string(id))
}

// trusts is ring.Ring.Trusted. The leader also refuses a removed node, which it may be unable to reach and stop.
func (r *removedNodes) trusts(key [32]byte) bool {
	return r.cluster.Ring.Trusted(key) && (r.list.Load() == nil || !r.cluster.Leads() || !r.has(ring.Fingerprint(key).ID()))
}

// take stores the list. If this node is in it, it stops for good.
func (r *removedNodes) take(list []machines.Removed, forget func(node string)) {
	c := r.cluster
	r.list.Store(&list)
	for _, n := range list {
		if n.Node == c.Self {
			c.Log.Warn("this node stops, because an administrator has removed it from the library, or has not invited it")
			if err := c.Settings.MarkRemoved(); err != nil {
				c.Log.Warn("cannot note the removal in the data directory, so the leader will stop this node at each start", "err", err)
			}
			c.Stop(nil)
		} else if !n.Uninvited {
			forget(n.Node)
		}
	}
}

// tellAll gives the list to this node, which leads, and to all running nodes.
func (r *removedNodes) tellAll(ctx context.Context, list []machines.Removed, admitted []string, forget func(node string)) {
	c := r.cluster
	if c.Settings.UsesSQLite() { // if this node is in the list, a person has restored the library here
		list = slices.DeleteFunc(list, func(n machines.Removed) bool { return n.Node == c.Self })
	}
	if c.Ring == nil {
		r.take(list, forget)
		return
	}
	r.admitted.Store(&admitted)
	for _, m := range c.Ring.Members() {
		if string(m.ID) != c.Self && r.isUninvited(m.ID) {
			list = append(list, machines.Removed{Node: string(m.ID), Address: m.Gossip.String(), Uninvited: true})
		}
	}
	r.take(list, forget)
	var calls sync.WaitGroup
	defer calls.Wait()
	for _, m := range c.Ring.Members() {
		if node := string(m.ID); node != c.Self && m.State != ring.Gone {
			calls.Go(func() { _, _ = callMachine(ctx, c, removedCall, node, list) }) // the leader repeats this call
		}
	}
}

// answer registers the handler for the leader's list. forget gets each node that a person has removed.
func (r *removedNodes) answer(forget func(node string)) {
	removedCall.Handle(r.cluster, func(_ context.Context, from string, list []machines.Removed) (None, error) {
		// A former leader does not know the machine on which the library was restored, nor those that it has invited.
		s := &r.cluster.Settings
		hasOwnLibrary := !s.JoinsCluster() && s.UsesSQLite() && s.HasLibrary()
		if leader, _ := r.cluster.Leader(); leader != from || hasOwnLibrary {
			list = slices.DeleteFunc(list, func(n machines.Removed) bool { return n.Uninvited })
		}
		r.take(list, forget)
		return None{}, nil
	})
}
