// Package leader creates and runs the parts that only the leader has: the catalog, the bot's chats, backups, uploads, the
// ingest queue, the planner, and the checks of posts.
//
// Open creates these parts each time a node becomes the leader; their constructors are in parts.go. The parts that use the storage
// channel are in channel_parts.go, because a move to another storage channel replaces them. Package server decides when a node leads.
package leader

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/headstart"
	"github.com/teleplay/teleplay/internal/media/skips/finder"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
)

// Options has the settings, and the parts that a node runs whether it leads or not.
type Options struct {
	Settings  *config.Settings
	Cluster   *cluster.Cluster
	Machines  machines.Cluster
	Bots      *cluster.Bots
	Engine    *node.Engine
	Converter *convert.Service
	API       *api.API
	Inventory *inventory.Index
	Changes   setting.Service // changes those settings on the web app's Server page that need a restart
	Planning  keep.Options    // options for the prefetch planner; plannerOptions adds those that need the catalog
	// CatchesUp makes Run fail with backup.ErrBehind if the database is older than the newest backup.
	CatchesUp bool
	Log       *slog.Logger
}

// Leader holds everything that a node runs only while it is the leader. It lives from Open to Close.
type Leader struct {
	DB         *catalog.DB
	Generation uint64              // the library's generation in DB, a number that grows at each restore from a backup
	Calls      cluster.LeaderCalls // handlers for calls from other nodes to the leader; pass them to cluster.Cluster.SetLeading

	o           Options
	limits      *settings.Limits
	watchers    *keep.Watchers
	planner     *keep.Planner
	keeper      *athome.Keeper
	machines    *machines.Service
	contents    ingest.Contents
	lookups     *lookup.Service
	details     *details.Worker
	skips       *finder.Finder
	headStarts  *headstart.Reader
	likely      chan likelyFilm // has room for one, which waits while the previous film is stopped
	homeBackups *homecopy.Leader
	held        heldFiles
	database    string // the database's name for the status, without a password
	noVolume    string // a warning that the SQLite file is on no persistent volume, so the hosting platform will delete it; "" = none

	*term
}

// Open waits until no other node leads. Then it opens the catalog, which makes this node the leader, and lets the API use
// the catalog. The caller must then call Run, and Close at the end.
func Open(ctx context.Context, o Options) (_ *Leader, err error) {
	t := &term{switches: make(chan channelSwitch), ended: make(chan struct{})}
	db, generation, err := openGeneration(ctx, o, func() time.Time { return t.Current().trustedTime() })
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			t.StopServing()
			err = errors.Join(err, db.Close())
		}
	}()
	if err := applySettings(ctx, db, o); err != nil {
		return nil, err
	}
	limits, err := settings.LoadLimits(ctx, db, *o.Settings, o.Log)
	if err != nil {
		return nil, err
	}
	if err := loadNotes(ctx, db, o.Inventory); err != nil {
		return nil, err
	}
	db.Disks, db.Telegram = o.Inventory, observedTelegram{t}
	watchers := keep.NewWatchers(watchedFilms{db, openedNoter(db, o.Log)}, o.Log)
	planner := keep.New(plannerOptions(db, o, watchers, limits))
	lookups := newLookups(db, o.Settings)
	calls := cluster.LeaderCalls{}
	l := &Leader{
		DB: db, Generation: generation, Calls: calls, o: o, term: t,
		limits: limits, watchers: watchers, planner: planner, lookups: lookups,
		keeper:      newKeeper(db, o, planner),
		machines:    newMachines(db, o, planner),
		contents:    ingest.Contents{Files: o.Engine, Catalog: db, Prober: o.Converter},
		details:     details.New(details.Options{Catalog: db.WorkDetails, ReadFile: fileReader(o.Engine), Lookup: lookups, Log: o.Log}),
		skips:       finder.New(finder.Options{Catalog: db.Sounds, Changed: db.Changed, Inventory: o.Inventory, Decoder: o.Converter, Log: o.Log}),
		headStarts:  newHeadStarts(o.Engine),
		likely:      make(chan likelyFilm, 1),
		homeBackups: o.Cluster.OfferBackups(calls, db.BackupState),
		database:    db.Name(),
		noVolume:    o.Settings.VolumeProblem(),
	}
	l.answerCalls()
	if err := l.openChannelParts(ctx, teleplay.Person{}); err != nil {
		return nil, err
	}
	return l, nil
}

// answerCalls registers the handlers of the calls to the leader.
func (l *Leader) answerCalls() {
	cluster.AnswerPostCalls(l.Calls, l.DB, func(post int32) { l.Current().posts.Report(post) })
	cluster.AnswerHoldCalls(l.Calls, func() *refusal.Watch { return l.Current().refusals })
	l.o.Cluster.AnswerViewers(l.Calls, l.watchers)
	l.o.Cluster.AnswerGuests(l.Calls, l.machines)
	l.o.Bots.Storage.Answer(l.Calls)
	settings.Offer(l.Calls, l.o.Settings)
}

// Run runs all parts until ctx ends, a part fails, or this node loses the leader's lease.
func (l *Leader) Run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error {
		select {
		case <-l.DB.Lost():
			stop()
		case <-ctx.Done():
		}
		return nil
	})
	g.Go(func() error { return teleplay.Wrap("catalog", l.DB.Run(ctx)) })
	g.Go(func() error { ingest.Run(ctx, l.DB, l.o.Log, ingestJobs(l.DB, l.o, &l.contents)...); return nil })
	g.Go(func() error { l.fetchAttachedThumbnails(ctx); return nil })
	g.Go(func() error { l.details.Run(ctx); return nil })
	g.Go(func() error { l.skips.Run(ctx); return nil })
	g.Go(func() error { l.headStarts.Run(ctx); return nil })
	g.Go(func() error { l.prepareLikelyFilms(ctx); return nil })
	g.Go(func() error { l.planner.Run(ctx); return nil })
	g.Go(func() error { l.machines.Run(ctx); return nil })
	g.Go(func() error { l.o.Cluster.CollectBackups(ctx, l.homeBackups); return nil })
	g.Go(func() error { l.noteCopies(ctx); return nil })
	g.Go(func() error { l.careForLastCopies(ctx); return nil })
	g.Go(func() error { return l.runStorageChannels(ctx) })
	return g.Wait()
}

// Close makes the API stop using the catalog, and closes the catalog.
func (l *Leader) Close() error {
	l.StopServing()
	return l.DB.Close()
}

// Observed returns the leader's components from which the health monitor reads their status.
func (l *Leader) Observed() *health.Leader {
	p := l.Current()
	return &health.Leader{
		DB: l.DB, Database: l.database, NoVolume: l.noVolume, Inventory: l.o.Inventory, Planner: l.planner,
		Bot: p.Bot, Backups: p.Backups, Refusals: p.refusals, Channels: p.channels, HeldFiles: l.held.count,
	}
}
