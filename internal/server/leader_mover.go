package server

import (
	"context"
	"io"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/move/mover"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// addMover adds the part that gives files new posts.
func (l *LeaderTasks) addMover() {
	s := l.o.Settings
	l.mover = mover.New(mover.Options{
		Catalog:       l.DB.Moves,
		Telegram:      soleReposts{l.bot.Uploads().Reposts(), l.bot, l.Backups},
		Uploads:       soleUploads{l.bot, l.bot, l.Backups},
		Home:          homeDisks{l.o.Inventory, l.o.Engine, time.Now(), s.ClusterSecret != ""},
		Refusing:      l.refusals.Refusing,
		BackUp:        l.backUp,
		BackUpSoon:    l.Backups.CopyNow,
		CheckChannel:  l.CheckChannel,
		SwitchChannel: l.SwitchChannel,
		Admins:        l.administrators,
		Log:           l.o.Log,
	})
}

// soleReposts makes no post when soleUploads makes none.
type soleReposts struct {
	repost.Telegram
	bot     *telegram.MainBot
	backups *backup.Scheduler
}

func (s soleReposts) Post(ctx context.Context, d repost.Draft, caption string) (int32, error) {
	if err := mayPost(ctx, s.bot, s.backups); err != nil {
		return 0, err
	}
	return s.Telegram.Post(ctx, d, caption)
}

// A new leader calls no file lost for startTime. In a cluster it expects unknown nodes for joinTime, and known ones for returnTime.
const startTime, joinTime, returnTime = 5 * time.Second, 30 * time.Second, time.Minute

// homeDisks implements mover.Home.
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
