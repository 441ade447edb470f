package ring

import (
	"net/netip"
	"time"
)

// When another member knows other owners of extents or a higher leader epoch, this node exchanges
// with it all that both know about the cluster. syncInterval is the minimum time between two such
// exchanges. Such differences are normal while a node joins or leaves.
const syncInterval = 5 * time.Second

// RingAndEpoch returns the hash of the owners of all extents, as this node has computed them, and
// the highest leader epoch that this node knows. The hash of an excluded node is 0, so that no node compares it.
func (r *Ring) RingAndEpoch() (ring, epoch uint64) {
	r.members.mu.Lock()
	defer r.members.mu.Unlock()
	epoch = r.members.maxEpoch
	for _, n := range r.members.byID {
		epoch = max(epoch, n.report.lead.Epoch)
	}
	if r.members.byID[r.members.self].excluded {
		return 0, epoch
	}
	return r.Snapshot().Hash(), epoch
}

// ComparePeer receives what RingAndEpoch has returned on another node, which sends both values with
// each request or response. If that node knows a higher epoch, or is at this site and has computed
// other owners, the two nodes soon exchange all that they know about the cluster.
func (r *Ring) ComparePeer(fingerprint [32]byte, ring, epoch uint64) {
	mine, known := r.RingAndEpoch()
	if address, ok := r.members.needsSync(fingerprint, ring, epoch, mine, known, time.Now()); ok {
		select {
		case r.syncWith <- address:
		default:
		}
	}
}

// needsSync records the hash of the owners and the leader epoch that the node with the key f knows.
// If that node knows a higher epoch than this node, or is at the same site and has computed other
// owners, needsSync returns the gossip address of that node, but at most once in syncInterval.
func (r *memberTable) needsSync(f Fingerprint, ring, epoch, mine, known uint64, now time.Time) (address netip.AddrPort, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.findTrusted(f, now)
	if n == nil || !n.present {
		return address, false
	}
	n.ringHash = ring
	r.maxEpoch = max(r.maxEpoch, epoch)
	self := r.byID[r.self]
	sharesRing := n.site == self.site && !self.excluded && !r.isExcluded(n)
	differs := epoch > known || (sharesRing && ring != mine)
	if !differs || now.Sub(r.lastSync) < syncInterval {
		return address, false
	}
	r.lastSync = now
	return n.gossipAddress, true
}
