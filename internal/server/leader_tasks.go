package server

import (
	"context"
	"errors"
	"log/slog"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach/follow"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/headstart"
	"github.com/teleplay/teleplay/internal/media/skips/finder"
	"github.com/teleplay/teleplay/internal/move/mover"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/server/botparts"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
)

// LeaderTasks has the parts of a node that run only while the node leads: the catalog, the main bot's
// connection for messages, the bot's chats with users, the backups, the ingest queue, the details of works, the planner,
// and checking posts that may have lost their files.
type LeaderTasks struct {
	o               LeaderOptions
	DB              *catalog.DB
	generation      uint64 // of the library in DB
	bot             *telegram.MainBot
	channels        *follow.Service
	chatBot         *bot.Bot
	channelMessages botparts.ChannelMessages // chatBot fills it
	Backups         *backup.Scheduler
	Uploads         *receiver.Receiver
	Watchers        *keep.Watchers
	Planner         *keep.Planner
	limits          *lineLimits
	keeper          *athome.Keeper
	machines        *machines.Service
	contents        ingest.Contents
	ingest          func(context.Context)
	skips           *finder.Finder
	headStarts      *headstart.Reader
	lookups         *lookup.Service
	details         *details.Worker
	posts           *postcheck.Checker
	mover           *mover.Mover
	readBack        *readback.Reader
	rounds          *postcheck.Rounds
	surveys         *postcheck.Surveys
	refusals        *refusal.Watch
	database        string // name of the database that people see in the status; it contains no password
	noVolume        string // see config.Settings.VolumeProblem

	// See leader_switch.go.
	term          *term
	storage       posts.Storage
	uploadStates  uploadStates
	formerAccount teleplay.Person // of the main bot
}

// LeaderOptions has the settings, and the parts of a node that run also while it does not lead. Only Self may be empty.
type LeaderOptions struct {
	Settings   *config.Settings
	Self       string        // id of this node in its cluster
	KnownEpoch func() uint64 // see catalog.Options
	Telegram   telegram.Options
	Pool       *telegram.Pool
	Engine     *node.Engine
	Converter  *convert.Service
	API        *api.API
	Inventory  *inventory.Index
	Cluster    machines.Cluster
	Changes    setting.Service
	SiteURL    func(site string) string // see cluster.siteURL
	HTTPS      func() string            // see botparts.Parts.HTTPSOrigin
	Planning   keep.Options             // those options of the planner that need no catalog
	Log        *slog.Logger

	// Generation returns the latest generation of the library that this node knows.
	Generation func() uint64
	// EarlierLeads reports whether a running node of the cluster still leads an earlier generation.
	EarlierLeads func() bool
	CatchesUp    bool // see Options
	// Connection says how a site reaches Telegram; nil = all do.
	Connection func(site string) api.Connection
	// NotePosts tells this node where posts are that it is to read before a file has them.
	NotePosts func(...teleplay.Segment)
	// OnStorage gets the storage channels that the catalog has. It may be nil.
	OnStorage func(posts.Storage) error
	// OtherBotsWithoutAccess returns the bots of the other nodes that are not in a channel. It may be nil.
	OtherBotsWithoutAccess func(ctx context.Context, channel int64) []int64
	// AskOtherBots adds what Telegram says to the bots of the other nodes about a channel. It may be nil.
	AskOtherBots func(ctx context.Context, channel int64, answers refusal.Answers)
	// NodesWithBackup returns the names of the nodes that have the newest backup. It may be nil.
	NodesWithBackup func(teleplay.BackupState) []string
}

// OpenLeader waits until no other node leads. Then it opens the catalog, which makes this node the
// leader, and lets the API use the catalog. The caller must then call Run, and Close at the end.
//
// The steps are in leader_parts.go. Each one uses parts from the steps before it.
func OpenLeader(ctx context.Context, o LeaderOptions) (_ *LeaderTasks, err error) {
	l := &LeaderTasks{o: o, term: &term{switches: make(chan channelSwitch), ended: make(chan struct{})}}
	l.term.current.Store(l)
	if err := l.openGeneration(ctx); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, l.Close())
		}
	}()
	if err := l.applySettings(ctx); err != nil {
		return nil, err
	}
	if err := l.addLimits(ctx); err != nil {
		return nil, err
	}
	if err := l.loadNotes(ctx); err != nil {
		return nil, err
	}
	if err := l.addKeeping(); err != nil {
		return nil, err
	}
	l.addMachines()
	l.addIngest()
	l.addWorkDetails()
	l.addSkips()
	l.addHeadStarts()
	if err := l.addChannelParts(ctx); err != nil {
		return nil, err
	}
	return l, nil
}

// addChannelParts adds the parts that use the storage channel, and gives them to the API. Each new channel gets new ones.
func (l *LeaderTasks) addChannelParts(ctx context.Context) error {
	if err := l.addMainBot(ctx); err != nil {
		return err
	}
	l.addBackups()
	l.addSurveys()
	if err := l.addChannels(ctx); err != nil {
		return err
	}
	l.addPostChecks()
	l.addRefusals()
	l.addChatBot()
	l.addUploads()
	l.addMover()
	l.term.current.Store(l)
	return l.serveAPI(ctx)
}

// Close makes the API stop using the catalog, and closes the catalog.
func (l *LeaderTasks) Close() error {
	l.term.stopServing()
	return l.DB.Close()
}

// jobs returns how many replies, deletions and thumbnails the bot still has to do, or nil if the
// database does not respond in time.
func (l *LeaderTasks) jobs(ctx context.Context) *api.Jobs {
	ctx, cancel := context.WithTimeout(ctx, reportTimeout/2)
	defer cancel()
	jobs, err := l.DB.Jobs(ctx)
	if err != nil {
		return nil
	}
	return &api.Jobs{Replies: jobs.Replies, Deletions: jobs.Deletes, Thumbnails: jobs.Thumbs}
}

// Run runs the catalog's maintenance, the main bot, its chats and the backups until ctx ends or this node loses
// the leader's lease.
func (l *LeaderTasks) Run(ctx context.Context) error {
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
	g.Go(func() error { return withName("catalog", l.DB.Run(ctx)) })
	g.Go(func() error { l.ingest(ctx); return nil })
	g.Go(func() error { l.details.Run(ctx); return nil })
	g.Go(func() error { l.skips.Run(ctx); return nil })
	g.Go(func() error { l.headStarts.Run(ctx); return nil })
	g.Go(func() error { l.Planner.Run(ctx); return nil })
	g.Go(func() error { l.machines.Run(ctx); return nil })
	g.Go(func() error { l.noteCopies(ctx); return nil })
	g.Go(func() error { l.careForLastCopies(ctx); return nil })
	g.Go(func() error { return l.runStorageChannels(ctx) })
	return g.Wait()
}

// runChannelParts runs the parts of addChannelParts until ctx ends.
func (l *LeaderTasks) runChannelParts(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return withName("main bot", l.bot.Run(ctx)) })
	g.Go(func() error { return withName("bot", l.runChatBot(ctx)) })
	g.Go(func() error { return withName("backups", l.Backups.Run(ctx)) })
	g.Go(func() error { return l.watchListWithHelpers(ctx) })
	g.Go(func() error { l.Uploads.Run(ctx); return nil })
	g.Go(func() error { l.announceEarlierMoves(ctx); return nil })
	g.Go(func() error { l.mover.Run(ctx); return nil })
	g.Go(func() error { l.readBack.Run(ctx); return nil })
	g.Go(func() error { l.channels.Run(ctx); return nil })
	g.Go(func() error { l.posts.Run(ctx); return nil })
	g.Go(func() error { l.watchAutoDelete(ctx); return nil })
	g.Go(func() error { l.refusals.Run(ctx); return nil })
	g.Go(func() error { l.tellProblems(ctx); return nil })
	g.Go(func() error { l.rounds.Run(ctx); return nil })
	return g.Wait()
}

// homePlanner is the planner with the types of package athome, which the catalog imports too.
type homePlanner struct{ *keep.Planner }

func (p homePlanner) Limit(ctx context.Context, site string) (athome.Limit, error) {
	l, err := p.Planner.Limit(ctx, site)
	return athome.Limit(l), err
}

func (p homePlanner) Progress(site string, files []teleplay.File) athome.Progress {
	return athome.Progress(p.Planner.Progress(site, files))
}
