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

// orderCall sends a node an order of the leader's planner, such as to fetch chunks to its disk.
const orderCall Call[keep.Order, keep.Result] = "keep"

// Keeping executes the orders of the leader's planner, which decides what the disks fetch and keep. On the leader it also
// sends these orders to the other nodes.
type Keeping struct {
	cluster *Cluster
	worker  *keep.Worker // nil = this node has no disk cache
}

// OpenKeeping makes this node accept the planner's orders until Close is called. disk may be nil.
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

// Close ends the running orders.
func (k *Keeping) Close() {
	if k.worker != nil {
		k.worker.Close()
	}
}

// leaderEpoch returns the current leader's epoch according to gossip. The worker rejects orders with a lower epoch, since they come
// from a former leader. The result is at least the latest generation, because no leader of that generation has a lower epoch.
func (k *Keeping) leaderEpoch() uint64 {
	if k.cluster.Ring == nil {
		return 0
	}
	_, lead, _ := k.cluster.Ring.Leader()
	return max(lead.Epoch, k.cluster.Ring.Generation())
}

// PlannerOptions returns the options of the planner that do not depend on the catalog.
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
