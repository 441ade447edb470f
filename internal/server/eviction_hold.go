package server

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
)

const (
	// shortestHold lets the news of a refusal reach the leader, before its answer can end the hold.
	shortestHold = 2 * channelCallTimeout
	// safeInterval is how often a node without a hold asks the leader, in case it has missed such news.
	safeInterval = 15 * time.Second
	// spaceToLead is the free space without which the catalog may not open, so that no hold could end.
	spaceToLead = 16 << 20
)

// evictionHold stops the eviction from this node's disk while a storage channel may be lost. A node cannot tell which
// of its chunks complete a file, so it holds all of them; new chunks that find no room only pass through the memory.
//
// A hold begins when the node starts, and when the bots of any node are refused. Only the leader ends it. An excluded node holds too.
type evictionHold struct {
	cluster *cluster
	pool    *telegram.Pool // set by open

	mu        sync.Mutex
	safe      bool      // the leader's last answer
	doubtedAt time.Time // when the bots of a node were last refused
	reported  bool      // whether the bots of this node are refused, and the nodes have been told
}

func (h *evictionHold) open(s *config.Settings, pool *telegram.Pool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.pool = pool
	if free, err := cache.FreeSpace(string(s.DataDir)); err == nil && free < spaceToLead && !s.JoinsCluster() {
		storage := s.Storage()
		h.safe = len(storage.Later) == 0 && refusal.Load(string(s.DataDir), storage.First).Since.IsZero()
	}
}

// isOn implements cache.DiskOptions.Hold.
func (h *evictionHold) isOn() bool {
	refused := haveLostStorage(h.pool.Status())
	h.mu.Lock()
	defer h.mu.Unlock()
	return !h.safe || (refused && !h.reported) || h.cluster.gate.IsExcluded()
}

// run follows this node's bots and the leader until ctx ends.
func (h *evictionHold) run(ctx context.Context) {
	for asked := time.Now(); sleep.For(ctx, time.Second) == nil; {
		refused := haveLostStorage(h.pool.Status())
		news := refused && !h.reported
		if news {
			h.doubt()
		}
		held, leads := h.isOn(), h.cluster.leading() != nil
		safe := !held
		if !news && (held || leads || time.Since(asked) >= safeInterval) {
			safe, asked = h.askLeader(ctx, held), time.Now()
		}
		h.mu.Lock()
		h.safe, h.reported = safe && time.Since(h.doubtedAt) >= shortestHold, refused
		h.mu.Unlock()
		if news || leads && !held && !safe {
			h.cluster.withOtherNodes(ctx, func(ctx context.Context, node string) {
				_ = h.cluster.call(ctx, node, "refused", nil, nil) // a node that misses it asks by itself
			})
		}
	}
}

// askLeader returns whether this node may evict. Without a leader, it may only continue to, and while it can download.
func (h *evictionHold) askLeader(ctx context.Context, held bool) (safe bool) {
	c := h.cluster
	if l := c.leading(); l != nil {
		return l.Current().refusals.IsSafe()
	}
	if leader, ok := c.leader(); ok && leader != c.self {
		ctx, cancel := context.WithTimeout(ctx, channelCallTimeout)
		defer cancel()
		if c.call(ctx, leader, "safe", nil, &safe) == nil {
			return safe
		}
	}
	return !held && c.checkTelegram(h.pool) == nil
}

func (h *evictionHold) doubt() {
	if l := h.cluster.leading(); l != nil {
		l.Current().refusals.Doubt()
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.safe, h.doubtedAt = false, time.Now()
}

// handleRefused answers a node that says that a storage channel may be lost.
func (h *evictionHold) handleRefused(context.Context, [32]byte, []byte) ([]byte, error) {
	h.doubt()
	return nil, nil
}

// handleSafe tells another node whether it may evict.
func (h *evictionHold) handleSafe(context.Context, [32]byte, []byte) ([]byte, error) {
	l := h.cluster.leading()
	if l == nil {
		return nil, errNotLeading
	}
	return json.Marshal(l.Current().refusals.IsSafe())
}
