package ring

import (
	"net/netip"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	// If two addresses claim the same node id for at least sameKeyAfter, two processes use the same
	// key, because somebody has copied a data directory. A shorter time may only mean that the node
	// has crashed and returned at another address, and that the other nodes have not noticed the
	// crash yet.
	sameKeyAfter = 20 * time.Second
	// forgetSameKey is how long a second process with the same key is reported after its last sign
	// of life.
	forgetSameKey = 2 * time.Minute
)

// memberlist calls NotifyConflict when a second address claims the id of a node.
func (g delegate) NotifyConflict(_, other *memberlist.Node) {
	ip, _ := netip.AddrFromSlice(other.Addr)
	at := netip.AddrPortFrom(ip.Unmap(), other.Port)
	if g.members.noteConflict(NodeID(other.Name), at, time.Now()) {
		g.log.Error(
			"two nodes run with the same key, because somebody has copied a data directory: stop one of them, delete its "+
				keyFile+" and start it again",
			"node", other.Name, "address", at)
	}
	if NodeID(other.Name) == g.members.self {
		g.addresses.add(at) // this node contacts the other process that has its key, so that the other process notices the conflict, too
	}
}

// noteConflict records that another address claims the id of this member. It returns true only
// once: when the claim has lasted so long that somebody must have copied the data directory.
func (r *memberTable) noteConflict(id NodeID, at netip.AddrPort, now time.Time) (copied bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.byID[id]
	if n == nil {
		return false
	}
	if n.sameKeyAt != at || now.Sub(n.sameKeyLast) > forgetSameKey {
		n.sameKeyAt, n.sameKeySince, n.sameKeyLast = at, now, now
		return false
	}
	reported := n.sameKeyLast.Sub(n.sameKeySince) >= sameKeyAfter
	n.sameKeyLast = now
	return !reported && now.Sub(n.sameKeySince) >= sameKeyAfter
}
