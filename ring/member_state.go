package ring

import (
	"maps"
	"net/netip"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// State says whether a member of the cluster is available.
type State string

const (
	Alive State = "alive"
	// Suspect: the member answers none of this node's own pings. If the member is dead, its state
	// changes to gone within seconds. If it stays suspect, UDP probably works in only one direction
	// between this node and the member, but other nodes still reach the member.
	Suspect State = "suspect"
	// Warming: the member has just joined. It owns no extents yet, or gets them bit by bit.
	Warming State = "warming"
	// Draining: the member will leave soon and owns no extents any more.
	Draining State = "draining"
	// Gone: the member left or died in the last 10 minutes.
	Gone State = "gone"
)

// Member is what this node knows about one node of the cluster.
type Member struct {
	ID          NodeID
	Name        string
	Site        string
	URL         string // address at which browsers and apps reach the member
	Build       string
	Protocol    int
	State       State
	Since       time.Time // when the member joined or, if it is gone, when it left
	Gossip      netip.AddrPort
	Peer        netip.AddrPort // address at which the member answers requests of other nodes
	Fingerprint Fingerprint
	MayLead     bool
	Weight      int
	Share       float64 // share of its site's extents that the member owns, from 0 to 1
	// RingHash is the hash of the owners of all extents, as the member last reported it; 0 = unknown. Members of a site
	// with equal hashes know the same owners.
	RingHash uint64
	RTT      time.Duration // round-trip time of the last answered ping to the member; 0 = unknown
	// SameKeyAt is the address of another process that runs with this member's key, because
	// somebody copied its data directory. Both processes notice that within a minute. An invalid
	// address means that no such process is known.
	SameKeyAt netip.AddrPort

	TelegramAccess TelegramAccess
	Leadership     Leadership
	Converts       Converts
	ScalesPhotos   bool // whether the node has vips
	Programs       Programs
	// Excluded says that the member has another protocol than this node, or has called Ring.SetExcluded. It then has neither
	// a Weight nor TelegramAccess.
	Excluded bool
	Drained  bool // whether the member has called Ring.Drain; it stays true when the member is gone
}

// list returns all present members of the cluster and those that left in the last 10 minutes,
// sorted by id.
func (r *memberTable) list(now time.Time) []Member {
	r.mu.Lock()
	defer r.mu.Unlock()
	others, oldest := -1, now
	for _, n := range r.byID {
		if n.present {
			others++
		}
		if !n.ownsSince.IsZero() && n.ownsSince.Before(oldest) {
			oldest = n.ownsSince
		}
	}
	// memberlist pings all members in turn and shuffles them after each round. So silence is how
	// long a healthy member may have to wait for its next ping.
	silence := time.Duration(2*others+1) * probeInterval
	var list []Member
	for _, id := range slices.Sorted(maps.Keys(r.byID)) {
		n := r.byID[id]
		if !n.present && now.Sub(n.changedAt) > rememberGone {
			continue
		}
		m := Member{
			ID:           id,
			Name:         n.name,
			Site:         n.site,
			URL:          n.url,
			Build:        n.build,
			State:        Alive,
			Since:        n.changedAt,
			Gossip:       n.gossipAddress,
			Peer:         netip.AddrPortFrom(n.gossipAddress.Addr(), n.peerPort),
			Fingerprint:  n.fingerprint,
			MayLead:      n.mayLead,
			Protocol:     n.protocol,
			RingHash:     n.ringHash,
			RTT:          n.rtt,
			Leadership:   n.report.lead,
			Converts:     n.converts,
			ScalesPhotos: n.scalesPhotos,
			Programs:     n.programs,
			Excluded:     r.isExcluded(n),
			Drained:      n.draining || (!n.present && n.report.drained),
		}
		if !m.Excluded {
			m.Weight = int(n.weight)
			if now.Sub(n.report.measuredAt) <= telegramTTL {
				m.TelegramAccess = n.report.telegram
			}
		}
		if n.sameKeyLast.Sub(n.sameKeySince) >= sameKeyAfter && now.Sub(n.sameKeyLast) < forgetSameKey && n.sameKeyAt != n.gossipAddress {
			m.SameKeyAt = n.sameKeyAt
		}
		heard := teleplay.Later(n.changedAt, n.answeredAt)
		switch {
		case !n.present:
			m.State = Gone
		case n.draining:
			m.State = Draining
		case id != r.self && now.Sub(heard) > silence:
			m.State = Suspect
		case n.ownsAfter.After(now), !n.ownsSince.IsZero() && now.Sub(n.ownsSince) < rampUp && n.ownsSince.Sub(oldest) >= rampUp:
			m.State = Warming
		}
		list = append(list, m)
	}
	return list
}

// Find returns the address where a member answers requests of other nodes, and the fingerprint of
// the key that the member must present there. It returns false if the node is not a present member.
func (r *Ring) Find(node string) (address string, fingerprint [32]byte, ok bool) {
	r.members.mu.Lock()
	defer r.members.mu.Unlock()
	n := r.members.byID[NodeID(node)]
	if n == nil || !n.present || n.peerAddress == "" {
		return "", fingerprint, false
	}
	return n.peerAddress, n.fingerprint, true
}
