package cluster

import (
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// shortestHold is the minimum length of a hold (see Hold). Until the leader has heard that Telegram refuses some bots, it still
	// answers that eviction is safe. Such an outdated answer must not end the hold.
	shortestHold = 2 * ChannelCallTimeout
	// safeInterval is how often a node that is evicting asks the leader whether that is still safe, in case the node has missed a refusedCall.
	safeInterval = 15 * time.Second
	// spaceToLead is the free disk space that opening the catalog may need. A node with less space may skip the hold at its start.
	// Otherwise it could be stuck: it must evict before it can lead, but only a leader can end the hold and allow eviction.
	spaceToLead = 16 << 20
)

// Hold suspends eviction from this node's disk cache while a storage channel may be lost, because the cache may then have the last copy of a
// file. A node cannot tell which chunks matter, so it keeps all. New chunks that do not fit are cached only in memory.
//
// A hold begins when the node starts, and when Telegram refuses the bots of any node. Only the leader ends it. An excluded
// node (see gate) also evicts nothing.
type Hold struct {
	cluster *Cluster
	bots    *Bots

	mu        sync.Mutex
	safe      bool      // the leader's last answer: true = eviction is allowed
	doubtedAt time.Time // when this node last learned that some node's bots are refused
	reported  bool      // whether this node has told the others that its bots are refused
}

const (
	refusedCall Call[None, None] = "refused" // tells a node that a storage channel may be lost
	doubtCall   Call[None, None] = "doubt"   // makes the leader check the storage channel again
	safeCall    Call[None, bool] = "safe"    // asks the leader whether this node may evict
)

// NewHold creates the Hold of a starting node. s must include the leader's settings.
func (c *Cluster) NewHold(s *config.Settings, bots *Bots) *Hold {
	h := &Hold{cluster: c, bots: bots}
	if free, err := cache.FreeSpace(string(s.DataDir)); err == nil && free < spaceToLead && !s.JoinsCluster() {
		storage := s.Storage()
		h.safe = len(storage.Later) == 0 && refusal.Load(string(s.DataDir), storage.First).Since.IsZero()
	}
	refusedCall.Handle(c, func(ctx context.Context, _ string, _ None) (None, error) { h.doubt(ctx); return None{}, nil })
	return h
}

// AnswerHoldCalls registers the leader's handlers for doubtCall and safeCall. watch returns the refusal.Watch of the current storage channel.
func AnswerHoldCalls(calls LeaderCalls, watch func() *refusal.Watch) {
	doubtCall.Handle(calls, func(context.Context, string, None) (None, error) { watch().Doubt(); return None{}, nil })
	safeCall.Handle(calls, func(context.Context, string, None) (bool, error) { return watch().IsSafe(), nil })
}

// IsOn reports whether eviction is suspended now. The disk cache calls it as cache.DiskOptions.Hold.
func (h *Hold) IsOn() bool {
	refused := h.bots.HaveLostStorage()
	h.mu.Lock()
	defer h.mu.Unlock()
	return !h.safe || (refused && !h.reported) || h.cluster.gate.IsExcluded()
}

// Run begins and ends holds until ctx ends. It checks this node's bots each second, polls the leader, and broadcasts a new refusal.
func (h *Hold) Run(ctx context.Context) {
	for asked := time.Now(); sleep.For(ctx, time.Second) == nil; {
		refused := h.bots.HaveLostStorage()
		news := refused && !h.reported
		if news {
			h.doubt(ctx)
		}
		held, leads := h.IsOn(), h.cluster.Leads()
		safe := !held
		if !news && (held || leads || time.Since(asked) >= safeInterval) {
			safe, asked = h.askLeader(ctx, held), time.Now()
		}
		h.mu.Lock()
		h.safe, h.reported = safe && time.Since(h.doubtedAt) >= shortestHold, refused
		h.mu.Unlock()
		if news || leads && !held && !safe {
			callEach(ctx, h.cluster.otherNodes(), ChannelCallTimeout, func(ctx context.Context, node string) {
				_, _ = refusedCall.Send(ctx, h.cluster, node, None{}) // a node that misses the call polls the leader anyway
			})
		}
	}
}

// askLeader asks the leader whether this node may evict. If no leader answers, it returns true only if eviction was allowed until
// now (held is false) and this node can still download.
func (h *Hold) askLeader(ctx context.Context, held bool) bool {
	ctx, cancel := context.WithTimeout(ctx, ChannelCallTimeout)
	defer cancel()
	if safe, err := safeCall.AskLeader(ctx, h.cluster, None{}); err == nil {
		return safe
	}
	return !held && h.bots.Check() == nil
}

// doubt begins a hold. If this node leads, it also makes the leader check the storage channel again.
func (h *Hold) doubt(ctx context.Context) {
	if h.cluster.Leads() {
		// This is a local call. It fails only if this node has just stopped leading, so the error is ignored.
		_, _ = doubtCall.AskLeader(ctx, h.cluster, None{})
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.safe, h.doubtedAt = false, time.Now()
}
