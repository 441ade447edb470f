package node

// ClusterStats counts where a ClusterSource has got its chunks from, since it was created.
type ClusterStats struct {
	// Nodes is the number of chunks whose last missing part came from another node. Telegram is the
	// number of chunks whose last missing part this node got from Telegram.
	Nodes, Telegram int64
	// Fallbacks is the number of chunks that this node got from Telegram although another node owns
	// them and reaches Telegram.
	Fallbacks int64
	// HandedOver is the number of chunks that this node has offered to other nodes and that these
	// nodes then had, whether they fetched them now or earlier. A chunk that two nodes had counts
	// as two.
	HandedOver int64
	// A hedged request asks a second source for a chunk because another node is late. HedgesWon is
	// the number of hedged requests that completed their chunk, HedgesLost the number of those
	// whose chunk another source completed.
	HedgesWon, HedgesLost int64
}

// Stats returns the counters of the ClusterSource. They are read one after the other, so their sums
// may not match exactly.
func (c *ClusterSource) Stats() ClusterStats {
	s := &c.stats
	return ClusterStats{
		Nodes: s.nodes.Load(), Telegram: s.telegram.Load(), Fallbacks: s.strays.Load(),
		HandedOver: s.given.Load(), HedgesWon: s.won.Load(), HedgesLost: s.lost.Load(),
	}
}

// countResult counts whether another node or Telegram has delivered the last missing part of the
// chunk, and how many hedged requests have won and lost.
func (r *clusterRequest) countResult(w candidate) {
	s := &r.cluster.stats
	if w.node != "" {
		s.nodes.Add(1)
	} else {
		s.telegram.Add(1)
		if owner := r.cluster.Owners(r.want.ID).Owner; owner != r.cluster.Self && r.cluster.canReachTelegram(owner) {
			s.strays.Add(1)
		}
	}
	if w.hedge {
		s.won.Add(1)
		r.hedges--
	}
	s.lost.Add(r.hedges)
}
