package server

import (
	"context"
	"encoding/json"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// keepCalls passes the planner's orders to the workers of this node and of the others.
type keepCalls struct {
	cluster *cluster
	worker  atomic.Pointer[keep.Worker] // nil while this node is starting, and if it has no disk cache
}

// openWorker lets this node take orders until the returned function is called.
func (k *keepCalls) openWorker(disk *cache.Disk, engine *node.Engine) (closeWorker func()) {
	if disk == nil {
		return func() {}
	}
	keepCopy := func(ctx context.Context, from string, id teleplay.ChunkID, size int) error {
		return engine.KeepCopy(ctx, from, k.cluster.wire, id, size)
	}
	w := keep.OpenWorker(keep.WorkerOptions{Disk: disk, Fill: engine.Fill, Copy: keepCopy, Epoch: k.leaderEpoch, Log: k.cluster.log})
	k.worker.Store(w)
	return w.Close
}

// leaderEpoch returns the epoch of the node that leads according to gossip. If none does, it returns where the epochs of
// the latest generation begin.
func (k *keepCalls) leaderEpoch() uint64 {
	if k.cluster.ring == nil {
		return 0
	}
	_, lead, _ := k.cluster.ring.Leader()
	return max(lead.Epoch, k.cluster.ring.Generation())
}

// plannerOptions returns the options of the planner that do not depend on the catalog.
func (k *keepCalls) plannerOptions(s *config.Settings, index *inventory.Index) keep.Options {
	o := keep.Options{
		Inventory: index, Send: k.send, Log: k.cluster.log,
		NoFill: !bool(s.Fill), Wait: time.Duration(s.KeepWait),
		DayFile: filepath.Join(string(s.DataDir), "filled-today"),
	}
	if r := k.cluster.ring; r != nil {
		o.Owner = func(site string, id teleplay.ChunkID) string { return string(r.Snapshot().OwnerAt(site, id)) }
		o.Silent, o.Spares = k.cluster.silentAt, true
		o.Fills = func(node string) bool { return k.cluster.member(node).Weight > 0 }
	}
	return o
}

func (k *keepCalls) send(ctx context.Context, node string, o keep.Order) (r keep.Result, err error) {
	if node == k.cluster.self {
		return k.do(ctx, o)
	}
	err = k.cluster.call(ctx, node, "keep", o, &r)
	return r, err
}

func (k *keepCalls) do(ctx context.Context, o keep.Order) (keep.Result, error) {
	w := k.worker.Load()
	if w == nil {
		return keep.Result{}, errStarting
	}
	return w.Do(ctx, o)
}

// handleOrder carries out an order of the leader's planner.
func (k *keepCalls) handleOrder(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	var o keep.Order
	if json.Unmarshal(body, &o) != nil {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be an order of the planner.")
	}
	r, err := k.do(ctx, o)
	if err != nil {
		return nil, err
	}
	return json.Marshal(r)
}

func (s metricSink) planner(stats keep.Stats) {
	const downloaded = "Bytes that the leader has let the nodes download for later: for viewers and at night (filled), or for kept files (kept)."
	s.counter("fill_bytes_total", downloaded, stats.Filled, "class", "filled")
	s.counter("fill_bytes_total", downloaded, stats.Kept, "class", "kept")
	s.gauge("fill_orders", "Orders of the leader to fetch an extent that are on their way.", int64(stats.Running))
	s.boolGauge("fill_slow", "1 while downloads for later pause because Telegram has asked a bot to wait.", stats.Slow)
	for _, f := range []keep.Failure{keep.DiskFull, keep.DiskFailed, keep.FloodWait, keep.PostGone, keep.DownloadFailed, keep.NodeFailed} {
		s.counter("fill_failures_total", "Orders of the leader that have failed, by their reason.", stats.Failures[f], "reason", string(f))
	}
	const missing = "Bytes of kept files that the sites must still fetch (waiting), or that are above their limits (no_room)."
	s.gauge("keep_missing_bytes", missing, stats.Missing, "state", "waiting")
	s.gauge("keep_missing_bytes", missing, stats.NoRoom, "state", "no_room")
}
