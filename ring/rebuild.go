package ring

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// settleTime is how long this node waits after a change of the cluster's members before it computes
// the new ring, because nodes often start together.
const settleTime = 250 * time.Millisecond

// rebuildLoop calls rebuild after each change of the cluster's members, and also at the time that
// rebuild itself has returned for its next call.
func (r *Ring) rebuildLoop(ctx context.Context) {
	for {
		var timer <-chan time.Time
		if next := r.rebuild(); !next.IsZero() {
			timer = time.After(time.Until(next))
		}
		select {
		case <-ctx.Done():
			return
		case <-timer:
		case <-r.membersChanged:
			if sleep.For(ctx, settleTime) != nil {
				return
			}
		}
	}
}

// rebuild computes which nodes own which extents, and replaces the snapshot. The owners can also
// change because time passes: a member that has returned, for example, owns extents only after a
// wait. The result next is the time at which rebuild must be called for this reason; zero = never.
func (r *Ring) rebuild() (next time.Time) {
	defer func() {
		// The hashing library panics if no node has room for another partition. Then the owners of
		// all extents stay as they were.
		if p := recover(); p != nil {
			r.log.Error("cannot compute which nodes own which extents, the owners stay as they were", "err", p)
		}
		r.notifyChanged()
	}()
	now := time.Now()
	sites, id, next := r.members.ringMembers(now)
	if _, ok := sites[r.o.Site]; !ok {
		sites[r.o.Site] = nil // this node's own site needs a table of owners, too, even if none of its nodes owns extents
	}
	old, s := r.snapshot.Load(), &Snapshot{sites: map[string]siteRing{}}
	for site, list := range sites {
		for i, m := range list {
			if newUntil := m.since.Add(previousOwnerTime); !newUntil.After(now) {
				list[i].since = time.Time{}
			} else if next.IsZero() || newUntil.Before(next) {
				next = newUntil
			}
		}
		var before *siteRing
		if old != nil {
			before = new(old.sites[site])
		}
		s.sites[site] = placementOf(id).ringOf(list, before)
	}
	s.own = s.sites[r.o.Site]
	r.snapshot.Store(s)
	if old != nil && old.Hash() != s.Hash() {
		r.log.Info("ring changed", "nodes", len(s.own.weighted), "ring", fmt.Sprintf("%016x", s.Hash()))
	}
	return next
}

// ringOf returns the ring of a site with these members. It reuses the table of the ring before, which may be nil, if the
// nodes and their weights have not changed.
func (p placement) ringOf(members []ringMember, before *siteRing) (r siteRing) {
	before = cmp.Or(before, &siteRing{})
	var weighted []weightedNode
	for _, m := range members {
		weighted, r.since = append(weighted, m.weightedNode), append(r.since, m.since)
	}
	if r.ownerTable = before.ownerTable; r.ownerTable == nil || r.hash != p.hash(limitWeights(weighted)) {
		r.ownerTable = p.build(weighted)
	}
	return r
}
