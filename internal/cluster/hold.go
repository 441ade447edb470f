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
	// shortestHold is how long cache eviction stays suspended at least, once Telegram has denied a node's bots access to the storage channel.
	// The leader needs time to learn of the refusal. Until then it still answers that eviction is safe, and this node must ignore that answer.
	shortestHold = 2 * ChannelCallTimeout
	// safeInterval is how often a follower asks the leader whether cache eviction is still safe, while eviction is allowed.
	// This polling is a fallback for a missed refusedCall, the message that suspends eviction.
	safeInterval = 15 * time.Second
	// spaceToLead is the free disk space that a node needs to open the catalog and so become the leader.
	// Normally a starting node evicts nothing from its cache until a leader allows it. With a full disk it could then never become that leader.
	// So with less free space, a node that can lead evicts at once, unless it knows of a lost or replaced storage channel.
	spaceToLead = 16 << 20
)

// Hold suspends eviction from this node's disk cache while access to a storage channel is in doubt, because the cache might have the last copy of a file. A
// node cannot tell which chunks are last copies, so it keeps all. New chunks that do not fit are cached only in memory.
//
// Eviction is suspended when the node starts, and when Telegram refuses any node's bots access to the storage channel. It resumes only when the leader says
// that it is safe. It is also suspended while this node is out of service because it is incompatible with the leader (see gate).
type Hold struct {
	cluster *Cluster
	bots    *Bots

	mu        sync.Mutex
	safe      bool      // the leader's last answer: true = eviction is allowed
	doubtedAt time.Time // when this node last learned that Telegram refuses some node's bots access to the storage channel
	reported  bool      // whether this node has told the other nodes that its bots have lost access to the storage channel
}

const (
	refusedCall Call[None, None] = "refused" // tells a node to suspend cache eviction, because access to a storage channel is in doubt
	doubtCall   Call[None, None] = "doubt"   // makes the leader check again whether any bot can access the storage channel
	safeCall    Call[None, bool] = "safe"    // asks the leader whether it is safe to evict chunks from the disk cache
)

// NewHold creates the Hold, which suspends cache eviction, for a starting node. s must already include the settings received from the leader.
func (c *Cluster) NewHold(s *config.Settings, bots *Bots) *Hold {
	h := &Hold{cluster: c, bots: bots}
	if free, err := cache.FreeSpace(string(s.DataDir)); err == nil && free < spaceToLead && !s.JoinsCluster() {
		storage := s.Storage()
		h.safe = len(storage.Later) == 0 && refusal.Load(string(s.DataDir), storage.First).Since.IsZero()
	}
	refusedCall.Handle(c, func(ctx context.Context, _ string, _ None) (None, error) { h.doubt(ctx); return None{}, nil })
	return h
}

// AnswerHoldCalls registers the leader's handlers for doubtCall and safeCall, through which nodes learn whether cache eviction is safe. watch() must return the
// refusal.Watch that monitors the bots' access to the current storage channel.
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

// Run suspends and resumes cache eviction until ctx ends. It regularly asks the leader whether eviction is safe. Each second it checks whether this node's
// bots have lost access to the storage channel. When that happens, it tells all other nodes to suspend eviction too.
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
		if news || (leads && !held && !safe) {
			callEach(ctx, h.cluster.otherNodes(), ChannelCallTimeout, func(ctx context.Context, node string) {
				_, _ = refusedCall.Send(ctx, h.cluster, node, None{}) // errors are ignored: each node also polls the leader
			})
		}
	}
}

// askLeader asks the leader whether cache eviction is safe, and returns the answer. The held argument says whether eviction is suspended now.
// If no leader answers, askLeader returns true only if held is false and this node can still download from Telegram.
func (h *Hold) askLeader(ctx context.Context, held bool) bool {
	ctx, cancel := context.WithTimeout(ctx, ChannelCallTimeout)
	defer cancel()
	if safe, err := safeCall.AskLeader(ctx, h.cluster, None{}); err == nil {
		return safe
	}
	return !held && h.bots.Check() == nil
}

// doubt suspends cache eviction on this node. If this node is the leader, doubt also starts a new check of the bots' access to the storage channel.
func (h *Hold) doubt(ctx context.Context) {
	if h.cluster.Leads() {
		// This is a local call. It fails only if this node has just stopped leading, so the error is ignored.
		_, _ = doubtCall.AskLeader(ctx, h.cluster, None{})
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.safe, h.doubtedAt = false, time.Now()
}
