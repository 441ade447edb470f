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
	// shortestHold lets the news of a refusal reach the leader, before its answer can end the hold.
	shortestHold = 2 * ChannelCallTimeout
	// safeInterval is how often a node without a hold asks the leader, in case it has missed such news.
	safeInterval = 15 * time.Second
	// spaceToLead is the free space without which the catalog may not open, so that no hold could end.
	spaceToLead = 16 << 20
)

// Hold stops the eviction from this node's disk while a storage channel may be lost. A node cannot tell which
// of its chunks complete a file, so it holds all of them; new chunks that find no room only pass through the memory.
//
// A hold begins when the node starts, and when the bots of any node are refused. Only the leader ends it. An excluded node holds too.
type Hold struct {
	cluster *Cluster
	bots    *Bots

	mu        sync.Mutex
	safe      bool      // the leader's last answer
	doubtedAt time.Time // when the bots of a node were last refused
	reported  bool      // whether the bots of this node are refused, and the nodes have been told
}

const (
	refusedCall Call[None, None] = "refused" // tells a node that a storage channel may be lost
	doubtCall   Call[None, None] = "doubt"   // the leader's node passes that on to the leader
	safeCall    Call[None, bool] = "safe"    // asks the leader whether this node may evict
)

// NewHold returns the hold of a starting node. s includes the leader's settings.
func (c *Cluster) NewHold(s *config.Settings, bots *Bots) *Hold {
	h := &Hold{cluster: c, bots: bots}
	if free, err := cache.FreeSpace(string(s.DataDir)); err == nil && free < spaceToLead && !s.JoinsCluster() {
		storage := s.Storage()
		h.safe = len(storage.Later) == 0 && refusal.Load(string(s.DataDir), storage.First).Since.IsZero()
	}
	refusedCall.Handle(c, func(ctx context.Context, _ string, _ None) (None, error) { h.doubt(ctx); return None{}, nil })
	return h
}

// AnswerHoldCalls registers the leader's handlers. watch returns the watch of the current storage channel.
func AnswerHoldCalls(calls LeaderCalls, watch func() *refusal.Watch) {
	doubtCall.Handle(calls, func(context.Context, string, None) (None, error) { watch().Doubt(); return None{}, nil })
	safeCall.Handle(calls, func(context.Context, string, None) (bool, error) { return watch().IsSafe(), nil })
}

// IsOn implements cache.DiskOptions.Hold.
func (h *Hold) IsOn() bool {
	refused := h.bots.HaveLostStorage()
	h.mu.Lock()
	defer h.mu.Unlock()
	return !h.safe || (refused && !h.reported) || h.cluster.gate.IsExcluded()
}

// Run follows this node's bots and the leader until ctx ends.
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
				_, _ = refusedCall.Send(ctx, h.cluster, node, None{}) // a node that misses it asks by itself
			})
		}
	}
}

// askLeader returns whether this node may evict. Without a leader no hold ends, and one begins if the node cannot download.
func (h *Hold) askLeader(ctx context.Context, held bool) bool {
	ctx, cancel := context.WithTimeout(ctx, ChannelCallTimeout)
	defer cancel()
	if safe, err := safeCall.AskLeader(ctx, h.cluster, None{}); err == nil {
		return safe
	}
	return !held && h.bots.Check() == nil
}

func (h *Hold) doubt(ctx context.Context) {
	if h.cluster.Leads() {
		_, _ = doubtCall.AskLeader(ctx, h.cluster, None{}) // it fails only if this node has just stopped leading
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.safe, h.doubtedAt = false, time.Now()
}
