package ring

import (
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Trusted reports whether the key with this fingerprint belongs to a member, or to a node that left
// in the last 10 minutes and may still have to finish its requests.
func (r *Ring) Trusted(fingerprint [32]byte) bool {
	r.members.mu.Lock()
	defer r.members.mu.Unlock()
	return r.members.findTrusted(fingerprint, time.Now()) != nil
}

// findTrusted returns the member with this key, or nil. Members that left in the last 10 minutes
// are included.
func (r *memberTable) findTrusted(f Fingerprint, now time.Time) *memberRecord {
	n := r.byID[f.ID()]
	if n == nil || n.fingerprint != f || (!n.present && now.Sub(n.changedAt) > rememberGone) {
		return nil
	}
	return n
}

// checkAllowed returns an error if CLUSTER_CIDRS does not contain this node's own address:
// memberlist accepts only addresses in these networks, also for its own node.
func (r *Ring) checkAllowed(a netip.Addr) error {
	if len(r.o.Allowed) == 0 || slices.ContainsFunc(r.o.Allowed, func(p netip.Prefix) bool { return p.Contains(a) }) {
		return nil
	}
	return teleplay.Fail(teleplay.ErrInvalid, "cluster_cidrs", fmt.Sprintf("CLUSTER_CIDRS does not contain this node's own address %v: add its network", a))
}
