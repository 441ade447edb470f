package ring

import (
	"cmp"
	"slices"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Downloaders returns the present members of this node's site that have bots, also if Telegram has
// told these bots to wait. The first one that reaches Telegram downloads the extent of the chunk when
// its owner and its successor cannot. All nodes compute the same order, which differs from extent to
// extent, so that the bots share the work.
//
// The members of other sites follow if this site has none. They also follow for a chunk with a tag, because only their
// bots may be in its channel.
func (r *Ring) Downloaders(id teleplay.ChunkID) []string {
	list := r.downloadersWhere(id, func(n *memberRecord) bool { return n.site == r.o.Site })
	if id.Tag == 0 && len(list) > 0 {
		return list
	}
	owners := r.Snapshot()
	for _, owns := range []bool{true, false} { // an owner shares the download and its memory with its own site
		list = append(list, r.downloadersWhere(id, func(n *memberRecord) bool {
			return n.site != r.o.Site && owns == (owners.OwnerAt(n.site, id) == n.fingerprint.ID())
		})...)
	}
	return list
}

// Downloads reports whether a member downloads the chunks that it owns. It does if it can, unless it leaves a slow line to
// another member of its site. Two nodes on one line cannot put a seek before each other's requests.
func (r *Ring) Downloads(id NodeID) bool {
	return r.CanFetch(id) && !r.members.leavesLine(id, time.Now())
}

// leavesLine reports whether a member has a slow line, and another one of its site takes it. That is the first by its id
// of those that have at least half the best rate: two nodes on one line each measure a share, and one may be on weak Wi-Fi.
func (r *memberTable) leavesLine(id NodeID, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.byID[id]
	rate := func(m *memberRecord) int64 {
		if !m.present || m.draining || m.site != n.site || r.isExcluded(m) || m.report.telegram.Lanes == 0 || now.Sub(m.report.measuredAt) > telegramTTL {
			return 0
		}
		return m.report.telegram.SlowLine
	}
	if n == nil || rate(n) == 0 {
		return false
	}
	var best, bestEarlier int64
	for otherID, other := range r.byID {
		best = max(best, rate(other))
		if otherID < id {
			bestEarlier = max(bestEarlier, rate(other))
		}
	}
	return 2*rate(n) < best || 2*bestEarlier >= best
}

func (r *Ring) downloadersWhere(id teleplay.ChunkID, match func(*memberRecord) bool) []string {
	list := r.members.withBots(match)
	seed := extentHash(id)
	rank := func(node string) uint64 {
		h := xxhash.NewWithSeed(seed)
		_, _ = h.WriteString(node) // it never fails
		return h.Sum64()
	}
	slices.SortFunc(list, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	return list
}

// withBots returns the present members that match and have bots according to their meta or their last
// report.
func (r *memberTable) withBots(match func(*memberRecord) bool) (list []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, n := range r.byID {
		access := n.report.telegram
		if n.present && !r.isExcluded(n) && match(n) && (n.mayLead || access.Lanes > 0 || len(access.Blocked) > 0) {
			list = append(list, string(id))
		}
	}
	return list
}
