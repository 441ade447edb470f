package ring

import (
	"maps"
	"net/netip"
	"slices"
	"sync"
	"time"
)

const (
	// rememberGone is how long this node remembers a member that left: the member may return, or
	// may still have to finish requests to other nodes.
	rememberGone = 10 * time.Minute
	// A member that returns owns no extents for rejoinWait, because each change of owners moves
	// extents. If the member left more than twice in the last 10 minutes, the time doubles with
	// each further departure, up to maxRejoinWait.
	rejoinWait, maxRejoinWait = 5 * time.Second, 60 * time.Second
)

// memberTable holds all present and recent members. It is filled from memberlist's events.
// memberlist's own list is never read, because memberlist changes that list while it is read.
// memberlist reports events under its own lock, so no method of memberTable may block or call
// memberlist.
type memberTable struct {
	self NodeID

	mu       sync.Mutex
	byID     map[NodeID]*memberRecord // the table always contains this node, as a present member
	maxEpoch uint64                   // highest leader epoch that any other node has reported
	// lastSync says when this node last decided to exchange all data about the cluster with another
	// node, because the two nodes knew different owners of extents or different leader epochs.
	lastSync time.Time
}

type memberRecord struct {
	meta
	gossipAddress netip.AddrPort
	peerAddress   string // host:port at which the member answers requests of other nodes
	present       bool
	changedAt     time.Time   // when the member last joined or left
	departures    []time.Time // when the member left, for each time in the last 10 minutes
	ownsAfter     time.Time   // the member owns no extents before this time
	ownsSince     time.Time   // since when the member owns extents; zero = it owns none

	answeredAt time.Time // when the member last answered a ping
	rtt        time.Duration
	ringHash   uint64

	// sameKeyAt is another address that claims this member's id. sameKeySince and sameKeyLast are
	// the first and the last time of this claim.
	sameKeyAt                 netip.AddrPort
	sameKeySince, sameKeyLast time.Time

	report gossipReport
}

func newMemberTable(self NodeID, m meta, now time.Time) *memberTable {
	return &memberTable{self: self, byID: map[NodeID]*memberRecord{self: {meta: m, present: true, changedAt: now}}}
}

// editSelf changes what the memberTable contains about this node itself.
func (r *memberTable) editSelf(f func(*memberRecord)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f(r.byID[r.self])
}

// ownMeta returns this node's meta in encoded form.
func (r *memberTable) ownMeta() (b []byte) {
	r.editSelf(func(n *memberRecord) { b = n.encode() })
	return b
}

// markOthersGone marks all other members as gone, because this node has shut down its own
// memberlist. It does not add this to their departures, because they have not left the cluster.
func (r *memberTable) markOthersGone(now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, n := range r.byID {
		if id != r.self && n.present {
			n.markGone(now)
		}
	}
}

func (n *memberRecord) markGone(now time.Time) {
	n.present, n.changedAt, n.ownsSince, n.ringHash, n.rtt = false, now, time.Time{}, 0, 0
}

func (n *memberRecord) dropOldDepartures(now time.Time) {
	n.departures = slices.DeleteFunc(n.departures, func(t time.Time) bool { return now.Sub(t) > rememberGone })
}

// notePing records a member's answer to a ping.
func (r *memberTable) notePing(id NodeID, rtt time.Duration, ring uint64, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if n := r.byID[id]; n != nil {
		n.answeredAt, n.rtt, n.ringHash = now, rtt, ring
	}
}

// noteOwnsSince records since when a member owns extents, according to another node. A new node can
// learn this only from others. noteOwnsSince returns true if it has changed the time that the
// memberTable contains.
func (r *memberTable) noteOwnsSince(id NodeID, since time.Time) (changed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.byID[id]
	// ownsSince changes only to a time that is at least 2 s earlier, because nodes send these times
	// in whole seconds.
	if n == nil || !n.present || (!n.ownsSince.IsZero() && n.ownsSince.Sub(since) < 2*time.Second) {
		return false
	}
	n.ownsSince = since
	return true
}

// ringMembers returns the members that own extents now, for each site and sorted by id, and the
// number of the placement, which is the method to choose the owners. next says when the list of
// these members will change although no member joins, leaves or changes; zero = never. ringMembers
// also deletes members that left long ago.
func (r *memberTable) ringMembers(now time.Time) (sites map[string][]ringMember, placement uint8, next time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	sites = map[string][]ringMember{}
	placement = r.byID[r.self].placement
	for _, id := range slices.Sorted(maps.Keys(r.byID)) {
		n := r.byID[id]
		if !n.present {
			if now.Sub(n.changedAt) > rememberGone {
				delete(r.byID, id)
			}
			continue
		}
		if n.placement != placement && !r.isExcluded(n) {
			// All nodes use the default placement until all of them are configured for the same
			// other placement, so that extents move only once while the nodes are restarted one by
			// one.
			placement = bounded.id
		}
		if n.weight == 0 || n.draining || r.isExcluded(n) {
			n.ownsSince = time.Time{}
			continue
		}
		if n.ownsAfter.After(now) {
			if next.IsZero() || n.ownsAfter.Before(next) {
				next = n.ownsAfter
			}
			continue
		}
		if n.ownsSince.IsZero() {
			n.ownsSince = now
		}
		sites[n.site] = append(sites[n.site], ringMember{weightedNode{id, int(n.weight)}, n.ownsSince})
	}
	return sites, placement, next
}

// ringMember is a node that owns extents, with the time since when it owns them.
type ringMember struct {
	weightedNode
	since time.Time
}

// gossipAddresses returns the current addresses of the other members and the last addresses of
// members that are gone.
func (r *memberTable) gossipAddresses() (present []netip.AddrPort, gone []savedPeer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, n := range r.byID {
		switch {
		case id == r.self:
		case n.present:
			present = append(present, n.gossipAddress)
		default:
			gone = append(gone, savedPeer{n.gossipAddress, n.changedAt})
		}
	}
	return present, gone
}

// count returns the number of present members of the cluster, including this node.
func (r *memberTable) count() (n int) {
	present, _ := r.gossipAddresses()
	return len(present) + 1
}
