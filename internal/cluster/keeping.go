package cluster

import (
	"context"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// orderCall sends a node a command from the leader's keep.Planner, for example to download certain chunks to the node's disk.
const orderCall Call[keep.Order, keep.Result] = "keep"

// Keeping executes orders to fetch chunks to this node's disk and keep them there. The orders come from keep.Planner, which runs on the leader. On the
// leader, Keeping also sends the other nodes their orders.
type Keeping struct {
	cluster *Cluster
	worker  *keep.Worker // nil = this node has no disk cache
}

// OpenKeeping makes this node accept orders from the leader to fetch and keep chunks, until Close is called.
// The disk argument is nil if this node has no disk cache.
func (c *Cluster) OpenKeeping(disk *cache.Disk, engine *node.Engine) *Keeping {
	k := &Keeping{cluster: c}
	if disk != nil {
		keepCopy := func(ctx context.Context, from string, id teleplay.ChunkID, size int) error {
			return engine.KeepCopy(ctx, from, c.Wire, id, size)
		}
		k.worker = keep.OpenWorker(keep.WorkerOptions{Disk: disk, Fill: engine.Fill, Copy: keepCopy, Epoch: k.leaderEpoch, Log: c.Log})
	}
	orderCall.Handle(c, func(ctx context.Context, _ string, o keep.Order) (keep.Result, error) { return k.do(ctx, o) })
	return k
}

// Close cancels the downloads to disk that the leader has ordered, and waits for them to end.
func (k *Keeping) Close() {
	if k.worker != nil {
		k.worker.Close()
	}
}

// leaderEpoch returns the current leader's epoch, a number that grows with each new leader. The worker uses it to reject orders from former leaders. The
// result is never below Ring.Generation, the lowest epoch that a leader can have since the library was last restored.
func (k *Keeping) leaderEpoch() uint64 {
	if k.cluster.Ring == nil {
		return 0
	}
	_, lead, _ := k.cluster.Ring.Leader()
	return max(lead.Epoch, k.cluster.Ring.Generation())
}

// PlannerOptions returns the options for keep.Planner, which decides what each disk stores. The caller must add the options that need the catalog.
func (k *Keeping) PlannerOptions(s *config.Settings, index *inventory.Index) keep.Options {
	o := keep.Options{
		Inventory: index, Send: k.send, Log: k.cluster.Log,
		NoFill: !bool(s.Fill), Wait: time.Duration(s.KeepWait),
		DayFile: filepath.Join(string(s.DataDir), "filled-today"),
	}
	if r := k.cluster.Ring; r != nil {
		o.Owner = func(site string, id teleplay.ChunkID) string { return string(r.Snapshot().OwnerAt(site, id)) }
		o.Silent, o.Spares = func(site string) string { return k.cluster.silentAt(index, site) }, true
		o.Fills = func(node string) bool { return k.cluster.Member(node).Weight > 0 }
	}
	return o
}

func (k *Keeping) send(ctx context.Context, node string, o keep.Order) (keep.Result, error) {
	if node == k.cluster.Self {
		return k.do(ctx, o)
	}
	return orderCall.Send(ctx, k.cluster, node, o)
}

func (k *Keeping) do(ctx context.Context, o keep.Order) (keep.Result, error) {
	if k.worker == nil {
		return keep.Result{}, teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node has no disk cache.")
	}
	return k.worker.Do(ctx, o)
}
