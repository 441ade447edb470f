package cluster

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/ring"
)

// removedCall sends a node the list of nodes that were removed from the cluster.
const removedCall Call[[]machines.Removed, None] = "removed"

// removedNodes is the list of nodes that administrators have removed, as last received from the leader. No node waits for
// a removed node, relies on its chunks, or reports it as missing.
type removedNodes struct {
	cluster *Cluster
	list    atomic.Pointer[[]machines.Removed]
	// admitted is the allowlist of the nodes that this node trusts while it leads. A nil pointer or a nil list allows all nodes.
	admitted atomic.Pointer[[]string]
}

func (r *removedNodes) contains(match func(machines.Removed) bool) bool {
	list := r.list.Load()
	return list != nil && slices.ContainsFunc(*list, match)
}

func (r *removedNodes) has(id ring.NodeID) bool {
	return string(id) != r.cluster.Self && (r.isUninvited(id) || r.contains(func(n machines.Removed) bool { return n.Node == string(id) }))
}

// byPerson reports whether an administrator has removed the node. It returns false for a node that is locked out only because it was never invited. The
// difference matters: the cluster forgets which chunks a removed node has, but remembers those of an uninvited node.
func (r *removedNodes) byPerson(id string) bool {
	return r.contains(func(n machines.Removed) bool { return n.Node == id && !n.Uninvited })
}

func (r *removedNodes) isUninvited(id ring.NodeID) bool {
	admitted := r.admitted.Load()
	return admitted != nil && *admitted != nil && r.cluster.Leads() && !slices.Contains(*admitted, string(id))
}

// trusts reports whether a node with this key is allowed to connect, which requires that Ring.Trusted accepts the key. On the leader, it also returns
// false for removed nodes, because a node that has not heard of its removal keeps running.
func (r *removedNodes) trusts(key [32]byte) bool {
	return r.cluster.Ring.Trusted(key) && (r.list.Load() == nil || !r.cluster.Leads() || !r.has(ring.Fingerprint(key).ID()))
}

// take stores the list of removed nodes, and calls forget() for each node that an administrator has removed.
// If this node is in the list, take records the removal in the data directory and stops the node.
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

// tellAll tells all running nodes, including this one, which nodes are removed from the cluster. These are the nodes in the given list, plus the uninvited
// ones. A node is uninvited if the "admitted" argument is not nil and lacks it. Only the leader calls tellAll.
func (r *removedNodes) tellAll(ctx context.Context, list []machines.Removed, admitted []string, forget func(node string)) {
	c := r.cluster
	// Drop the leader from the list of removed nodes, or it would stop itself. With SQLite, the leader is only in that list if a backup was restored on
	// a machine that had been removed earlier.
	if c.Settings.UsesSQLite() {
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
			calls.Go(func() { _, _ = callMachine(ctx, c, removedCall, node, list) }) // errors are ignored: the leader resends the list
		}
	}
}

// answer registers the handler for the leader's list of removed nodes. The handler calls forget() for each node that an administrator has removed.
func (r *removedNodes) answer(forget func(node string)) {
	removedCall.Handle(r.cluster, func(_ context.Context, from string, list []machines.Removed) (None, error) {
		// If the sender might be a former leader, ignore its claims that nodes are uninvited. After a backup is restored on a new machine, the former
		// leader knows neither that machine nor those invited later, and would wrongly lock them out.
		s := &r.cluster.Settings
		hasOwnLibrary := !s.JoinsCluster() && s.UsesSQLite() && s.HasLibrary()
		if leader, _ := r.cluster.Leader(); leader != from || hasOwnLibrary {
			list = slices.DeleteFunc(list, func(n machines.Removed) bool { return n.Uninvited })
		}
		r.take(list, forget)
		return None{}, nil
	})
}
