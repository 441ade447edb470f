package server

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// removedNodes has the nodes that administrators have removed, as the leader last told them. No node waits for these,
// counts on their chunks, or reports them as missing.
type removedNodes struct {
	cluster *cluster
	list    atomic.Pointer[[]machines.Removed]
	// admitted has the only nodes that this one trusts while it leads; nil, also as a list = all.
	admitted atomic.Pointer[[]string]
}

func (r *removedNodes) contains(match func(machines.Removed) bool) bool {
	list := r.list.Load()
	return list != nil && slices.ContainsFunc(*list, match)
}

func (r *removedNodes) has(id ring.NodeID) bool {
	return string(id) != r.cluster.self && (r.isUninvited(id) || r.contains(func(n machines.Removed) bool { return n.Node == string(id) }))
}

// byPerson leaves out the uninvited nodes. Only a person ends the note of a machine's copies.
func (r *removedNodes) byPerson(id string) bool {
	return r.contains(func(n machines.Removed) bool { return n.Node == id && !n.Uninvited })
}

func (r *removedNodes) isUninvited(id ring.NodeID) bool {
	admitted := r.admitted.Load()
	return admitted != nil && *admitted != nil && r.cluster.leading() != nil && !slices.Contains(*admitted, string(id))
}

// hadAddress reports whether an address for gossip was that of a removed node, and is that of no other one.
func (r *removedNodes) hadAddress(address string) bool {
	return r.contains(func(n machines.Removed) bool { return n.Address == address }) &&
		!slices.ContainsFunc(r.cluster.machines.nodes(), func(m machines.Machine) bool { return m.Address.String() == address })
}

// trusts is ring.Ring.Trusted. The leader also refuses a removed node, which it may be unable to reach and stop.
func (r *removedNodes) trusts(key [32]byte) bool {
	return r.cluster.ring.Trusted(key) && (r.list.Load() == nil || r.cluster.leading() == nil || !r.has(ring.Fingerprint(key).ID()))
}

// take stores the list. If this node is in it, it stops for good.
func (r *removedNodes) take(list []machines.Removed) {
	c := r.cluster
	r.list.Store(&list)
	for _, n := range list {
		if n.Node == c.self {
			c.log.Warn("this node stops, because an administrator has removed it from the library, or has not invited it")
			if err := c.machines.settings.MarkRemoved(); err != nil {
				c.log.Warn("cannot note the removal in the data directory, so the leader will stop this node at each start", "err", err)
			}
			c.stop(nil)
		} else if index := c.inventory.Load(); index != nil && !n.Uninvited {
			index.Forget(n.Node)
		}
	}
}

// tellAll is called on the leader.
func (r *removedNodes) tellAll(ctx context.Context, list []machines.Removed, admitted []string) {
	c := r.cluster
	if c.machines.settings.UsesSQLite() { // if this node is in the list, a person has restored the library here
		list = slices.DeleteFunc(list, func(n machines.Removed) bool { return n.Node == c.self })
	}
	if c.ring == nil {
		r.take(list)
		return
	}
	r.admitted.Store(&admitted)
	for _, m := range c.ring.Members() {
		if string(m.ID) != c.self && r.isUninvited(m.ID) {
			list = append(list, machines.Removed{Node: string(m.ID), Address: m.Gossip.String(), Uninvited: true})
		}
	}
	r.take(list)
	var calls sync.WaitGroup
	defer calls.Wait()
	for _, m := range c.ring.Members() {
		if node := string(m.ID); node != c.self && m.State != ring.Gone {
			calls.Go(func() { _ = c.machines.call(ctx, node, "removed", list, nil) }) // the leader repeats this call
		}
	}
}

// handle takes the leader's list.
func (r *removedNodes) handle(_ context.Context, from [32]byte, body []byte) ([]byte, error) {
	var list []machines.Removed
	if json.Unmarshal(body, &list) != nil {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be a list of nodes.")
	}
	// A former leader does not know the machine on which the library was restored, nor those that it has invited.
	leader, _ := r.cluster.leader()
	if s := &r.cluster.machines.settings; leader != string(ring.Fingerprint(from).ID()) || !s.JoinsCluster() && s.UsesSQLite() && s.HasLibrary() {
		list = slices.DeleteFunc(list, func(n machines.Removed) bool { return n.Uninvited })
	}
	r.take(list)
	return nil, nil
}
