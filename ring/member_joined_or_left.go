package ring

import (
	"net/netip"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/teleplay/teleplay/internal/sleep"
)

// memberlist calls NotifyJoin when another node joins the cluster.
func (g delegate) NotifyJoin(n *memberlist.Node) {
	if g.ended.Load() {
		return
	}
	id := NodeID(n.Name)
	m, ok := decodeMeta(id, n.Meta)
	at, _ := netip.AddrFromSlice(n.Addr)
	if !ok {
		g.log.Warn("ignored a cluster node whose description cannot be read, it may run a newer version", "node", id, "address", at)
		return
	}
	if g.members.noteJoin(id, netip.AddrPortFrom(at.Unmap(), n.Port), m, time.Now()) {
		g.log.Info("node joined the cluster", "node", id, "name", m.name, "site", m.site, "address", at)
	}
	sleep.Wake(g.membersChanged)
}

// memberlist calls NotifyUpdate when another node changes its meta, the data that describes it to
// all nodes.
func (g delegate) NotifyUpdate(n *memberlist.Node) { g.NotifyJoin(n) }

// memberlist calls NotifyLeave when another node leaves the cluster or dies.
func (g delegate) NotifyLeave(n *memberlist.Node) {
	if g.ended.Load() {
		return
	}
	if g.members.noteLeave(NodeID(n.Name), time.Now()) {
		g.log.Info("node left the cluster or died", "node", n.Name)
	}
	sleep.Wake(g.membersChanged)
}

// noteJoin records that a member joined or changed its meta. It returns true if the member was not
// present before.
func (r *memberTable) noteJoin(id NodeID, at netip.AddrPort, m meta, now time.Time) (joined bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.byID[id]
	switch {
	case id == r.self:
		return false
	case n == nil:
		n = &memberRecord{changedAt: now}
		r.byID[id] = n
	case !n.present:
		n.dropOldDepartures(now)
		if len(n.departures) > 0 {
			n.ownsAfter = now.Add(sleep.Backoff(len(n.departures)-2, rejoinWait, maxRejoinWait))
		}
		n.changedAt = now
	}
	joined = !n.present
	n.present, n.gossipAddress, n.meta = true, at, m
	n.peerAddress = netip.AddrPortFrom(at.Addr(), m.peerPort).String()
	return joined
}

// noteLeave records that a member left or died. It returns false if the member was not present.
func (r *memberTable) noteLeave(id NodeID, now time.Time) (left bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.byID[id]
	if id == r.self || n == nil || !n.present {
		return false
	}
	n.dropOldDepartures(now)
	n.departures = append(n.departures, now)
	n.markGone(now)
	return true
}
