package leader

import (
	"context"
	"io"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/move/mover"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// newMover creates the mover, which posts files again: in a new storage channel, or from the copies on the nodes' disks.
func (p *ChannelParts) newMover(guard splitBrainGuard, refusals *refusal.Watch) *mover.Mover {
	l := p.leader
	return mover.New(mover.Options{
		Catalog:       l.DB.Moves,
		Telegram:      guardedReposts{guard.bot.Uploads().Reposts(), guard},
		Uploads:       guardedUploads{guard.bot, guard},
		Home:          homeDisks{l.o.Inventory, l.o.Engine, time.Now(), l.o.Settings.ClusterSecret != ""},
		Refusing:      refusals.Refusing,
		BackUp:        p.backUp,
		BackUpSoon:    guard.backups.CopyNow,
		CheckChannel:  l.CheckChannel,
		SwitchChannel: l.SwitchChannel,
		Admins:        l.administrators,
		Log:           l.o.Log,
	})
}

// These are the times that nodes get to report their copies of a file before the file counts as lost. A new leader waits for startTime. In a
// cluster it waits for joinTime instead, because unknown nodes may still join. A known node that has gone offline gets returnTime to come back.
const startTime, joinTime, returnTime = 5 * time.Second, 30 * time.Second, time.Minute

// homeDisks gives the mover access to the copies of files on all nodes' disks. It implements mover.Home.
type homeDisks struct {
	index     *inventory.Index
	engine    *node.Engine
	started   time.Time
	inCluster bool
}

func (h homeDisks) Has(f teleplay.File) bool { return h.index.HasAllAnywhere(f) }

func (h homeDisks) Open(ctx context.Context, f teleplay.File) io.ReaderAt {
	return h.engine.CachedAnywhere(ctx, f)
}

func (h homeDisks) Nodes() (ids []string, complete bool) {
	waited := time.Since(h.started)
	complete = (waited >= joinTime || (!h.inCluster && waited >= startTime)) && !h.index.HasUnasked()
	for _, n := range h.index.Nodes() {
		if n.Present {
			ids = append(ids, n.ID)
		} else if n.Pending || n.Absent < returnTime {
			complete = false
		}
	}
	slices.Sort(ids)
	return ids, complete
}
