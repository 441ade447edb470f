package ring

import (
	"cmp"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/teleplay/teleplay"
)

// Downloaders returns the present members of this node's site that have bots, also if Telegram has
// told these bots to wait. The first one that reaches Telegram downloads the extent of the chunk when
// its owner and its successor cannot. All nodes compute the same order, which differs from extent to
// extent, so that the bots share the work.
func (r *Ring) Downloaders(id teleplay.ChunkID) []string {
	list := r.members.withBots(r.o.Site)
	seed := extentHash(id)
	rank := func(node string) uint64 {
		h := xxhash.NewWithSeed(seed)
		_, _ = h.WriteString(node) // it never fails
		return h.Sum64()
	}
	slices.SortFunc(list, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	return list
}

// withBots returns the present members of a site that have bots according to their meta or their last
// report.
func (r *memberTable) withBots(site string) (list []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, n := range r.byID {
		access := n.report.telegram
		if n.present && n.site == site && (n.mayLead || access.Lanes > 0 || len(access.Blocked) > 0) {
			list = append(list, string(id))
		}
	}
	return list
}
