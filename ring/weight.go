package ring

// maxWeight is the maximum weight of one node, maxWeights that of all nodes of a site together,
// unless the site has more than maxWeights nodes. With a larger sum, it would take seconds to
// compute the owners.
const maxWeight, maxWeights = 8, 96

// Weight returns the weight for a node whose cache (memory and disk) has this many bytes: 1 below 2
// GiB, 2 from 2 GiB on, and one more for each doubling, at most 8. The weight does not depend on
// other nodes, so a new node does not change their weights.
func Weight(cache int64) int {
	w := 1
	for gib := cache >> 30; gib > 1 && w < maxWeight; gib >>= 1 {
		w++
	}
	return w
}

// limitWeights halves the weights of all nodes, rounded up, until their sum is at most maxWeights
// or all weights are 1.
func limitWeights(weighted []weightedNode) []weightedNode {
	for {
		sum := 0
		for _, s := range weighted {
			sum += s.weight
		}
		if sum <= maxWeights || sum == len(weighted) {
			return weighted
		}
		half := make([]weightedNode, len(weighted))
		for i, s := range weighted {
			half[i] = weightedNode{s.id, (s.weight + 1) / 2}
		}
		weighted = half
	}
}

// SetWeight sets how many extents this node stores in relation to the other nodes: from 0 (none) to
// 8, see Weight. The weight is 0 until the first call. A node needs no bot to own extents: other
// nodes download them for it.
// Nor does it need Telegram, so the ring is the same after a restart without internet.
func (r *Ring) SetWeight(weight int) {
	r.editMeta(func(m *meta) { m.weight = uint8(min(max(weight, 0), maxWeight)) })
}
