// Package ring knows which nodes are in the cluster, and which node owns each extent: a group of
// consecutive chunks of a file.
//
// How a node joins:
//
//  1. OpenIdentity reads the node's private key from its data directory. The node's id and its TLS
//     certificate are made from this key.
//  2. Run chooses the address that the other nodes use, and opens the gossip port. All gossip is
//     encrypted with a key made from CLUSTER_SECRET: a node that has the secret can become a member,
//     and packets of all others are ignored.
//  3. The node contacts every address that it knows: the seeds, nodes from earlier runs, and nodes
//     found by mDNS. A node that answers sends its list of members, and the members hear of the new
//     node. Addresses without an answer are tried again and again, because nothing else repairs a
//     network that was split.
//  4. A member with room for extents (SetWeight) becomes an owner. Each node computes from the same
//     members the same ring, that is, which node owns which extents, and then replaces its Snapshot.
//     The new owner gets its extents bit by bit during its first minute.
//  5. A node announces that it will stop (Drain), and leaves when Run's context ends. The other nodes
//     usually notice a dead node within 10 seconds.
//
// Gossip is too slow to protect a running stream. So a node that asks another one for a chunk
// always has a second source. Nodes may have different rings for some seconds. That costs an extra
// download and does no harm, because a node that is asked for a chunk does not wait for a third
// node.
package ring

import (
	"log/slog"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/teleplay/teleplay/internal/sleep"
)

// DefaultPort is the port for gossip, by UDP and TCP. Other requests between nodes use the next
// port.
const DefaultPort = 7946

// Ring is the cluster as this node knows it. All methods are safe for concurrent use before, during
// and after Run. Run may be called only once.
type Ring struct {
	o         Options
	log       *slog.Logger
	members   *memberTable
	addresses *addressBook

	snapshot   atomic.Pointer[Snapshot]
	broadcasts memberlist.TransmitLimitedQueue
	// Each of these channels holds at most one signal. The signal says that something changed, not
	// what.
	membersChanged, metaChanged, reportChanged, foundOnLAN chan struct{}
	// syncWith has the address of a member that knows other owners of extents or a higher leader
	// epoch than this node. The two nodes then exchange all that they know about the cluster.
	syncWith chan netip.AddrPort

	mu      sync.Mutex
	changed chan struct{}
}

// Snapshot returns the current owners of all extents.
func (r *Ring) Snapshot() *Snapshot { return r.snapshot.Load() }

// Members returns all nodes of the cluster, including this one, and the nodes that left in the last
// 10 minutes.
func (r *Ring) Members() []Member {
	list := r.members.list(time.Now())
	s := r.Snapshot()
	for i, m := range list {
		list[i].Share = s.ownedFraction(m.Site, m.ID)
		if m.ID == r.members.self {
			list[i].RingHash = s.Hash()
		}
	}
	return list
}

// Missing returns the addresses where this node expects a member but could not join the cluster,
// with the reasons.
func (r *Ring) Missing() []MissingNode { return r.addresses.missing() }

// Changed returns a channel that is closed at the next change of members, owners or leader. To miss
// no change, call Changed first, then read the state, then wait on the channel.
func (r *Ring) Changed() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.changed
}

// Drain announces that this node will leave the cluster soon. From now on it owns no extents, but
// it still answers requests.
func (r *Ring) Drain() { r.editMeta(func(m *meta) { m.draining = true }) }

func (r *Ring) editMeta(f func(*meta)) {
	r.members.editSelf(func(n *memberRecord) { f(&n.meta) })
	sleep.Wake(r.metaChanged)
	sleep.Wake(r.membersChanged)
}

// SetTelegramAccess tells the other nodes how well this node reaches Telegram. The other nodes
// ignore a report that is more than 10 seconds old, so call SetTelegramAccess more often than that,
// even if nothing changes.
func (r *Ring) SetTelegramAccess(o TelegramAccess) {
	r.members.editSelf(func(n *memberRecord) { n.report.telegram, n.report.measuredAt = o.limited(), time.Now() })
	sleep.Wake(r.reportChanged)
}

// CanFetch reports whether a member can reach Telegram now. It also returns true if there is no
// report about that from the last 10 seconds.
func (r *Ring) CanFetch(id NodeID) bool { return r.members.reachesTelegram(id, time.Now()) }

func (r *Ring) notifyChanged() {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.changed)
	r.changed = make(chan struct{})
}
