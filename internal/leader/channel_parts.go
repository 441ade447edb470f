package leader

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/attach/follow"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/move/mover"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// ChannelParts has the parts of a leader that use the storage channel. These parts cache message ids of that channel, so they are
// all replaced when the library switches to another channel.
type ChannelParts struct {
	Bot     *telegram.MainBot // the connection for messages and posts
	Backups *backup.Scheduler
	Uploads *receiver.Receiver

	leader        *Leader
	storage       posts.Storage
	restored      time.Time       // when the library was last restored
	formerAccount teleplay.Person // the main bot's Telegram account, saved before the last switch of the storage channel; see botAccount
	channels      *follow.Service
	posts         *postcheck.Checker
	rounds        *postcheck.Rounds
	refusals      *refusal.Watch
	chatBot       *bot.Bot
	uploadStates  uploadStates
	readBack      *readback.Reader
	mover         *mover.Mover
}

// openChannelParts creates the ChannelParts for the catalog's current storage channel, and makes the API use them.
func (l *Leader) openChannelParts(ctx context.Context, formerAccount teleplay.Person) error {
	db, o := l.DB, l.o
	storage, err := readStorage(ctx, db, o)
	if err != nil {
		return err
	}
	tg, err := mainBotOptions(ctx, db, o.Bots.Options, storage, l.limits)
	if err != nil {
		return err
	}
	// The fields of p are set one by one. So a constructor gets a component as an argument if it needs it right away,
	// and only callbacks that run later read components from p.
	p := &ChannelParts{leader: l, storage: storage, restored: tg.Restored, formerAccount: formerAccount}
	mainBot := telegram.NewMainBot(tg, string(o.Settings.BotToken), db)
	backups := NewScheduler(o.Settings, db, mainBot, o.Log)
	if o.CatchesUp {
		backups.StopIfBehind()
	}
	guard := splitBrainGuard{mainBot, backups}
	surveys := &postcheck.Surveys{Sample: db.PostChecks.Sample, Posts: p.readPosts, Changed: p.noteLoss}
	channels := p.newFollower(mainBot, surveys)
	if err := channels.ResumeFloodWait(ctx); err != nil {
		return err
	}
	checker := p.newChecker(mainBot, channels, surveys)
	refusals := p.newRefusals(mainBot, backups, surveys)
	p.Bot, p.Backups, p.channels, p.posts, p.refusals = mainBot, backups, channels, checker, refusals
	p.rounds = postcheck.NewRounds(checker, db.PostChecks)
	p.chatBot = p.newChatBot(guard, channels)
	p.Uploads = p.newReceiver(guard)
	p.readBack = readback.New(readback.Options{Telegram: o.Bots.Pool, Check: checker.CheckFile, SetHash: db.Sources.SetHash, Log: o.Log})
	p.mover = p.newMover(guard, refusals)
	l.current.Store(p)
	return p.serveAPI(ctx)
}

// mainBotOptions returns the Telegram options for the main bot: o, plus the storage channel, the upload limit and the library's data from the catalog.
func mainBotOptions(ctx context.Context, db *catalog.DB, o telegram.Options, storage posts.Storage, limits *settings.Limits) (_ telegram.Options, err error) {
	o.Channel, o.IsOriginal, o.UploadLimit = storage.Current(), db.PostChecks.IsOriginal, limits.UploadRate
	if o.Library, err = db.LibraryID(ctx); err == nil {
		o.Restored, err = db.RestoredAt(ctx)
	}
	return o, err
}

// run runs the parts until ctx ends or one of them fails.
func (p *ChannelParts) run(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	botCtx, stopBot := context.WithCancel(context.WithoutCancel(ctx)) // the bot outlives ctx, so that it can post a last backup at shutdown
	g.Go(func() error { return teleplay.Wrap("main bot", p.Bot.Run(botCtx)) })
	g.Go(func() error { return teleplay.Wrap("bot", p.runChatBot(ctx)) })
	g.Go(func() error { defer stopBot(); return teleplay.Wrap("backups", p.runBackups(ctx)) })
	g.Go(func() error { return p.watchListWithHelpers(ctx) })
	g.Go(func() error { p.Uploads.Run(ctx); return nil })
	g.Go(func() error { p.announceEarlierMoves(ctx); return nil })
	g.Go(func() error { p.mover.Run(ctx); return nil })
	g.Go(func() error { p.readBack.Run(ctx); return nil })
	g.Go(func() error { p.channels.Run(ctx); return nil })
	g.Go(func() error { p.posts.Run(ctx); return nil })
	g.Go(func() error { p.watchAutoDelete(ctx); return nil })
	g.Go(func() error { p.refusals.Run(ctx); return nil })
	g.Go(func() error { p.tellProblems(ctx); return nil })
	g.Go(func() error { p.rounds.Run(ctx); return nil })
	return g.Wait()
}

// newFollower creates the service that scans attached channels and follows their new posts.
func (p *ChannelParts) newFollower(mainBot *telegram.MainBot, surveys *postcheck.Surveys) *follow.Service {
	l := p.leader
	return follow.New(follow.Options{
		Offer: func(ctx context.Context, to teleplay.Person, c attach.Candidate) error {
			return p.chatBot.OfferChannel(ctx, to, c)
		},
		Summary: func(language *texts.Language, c attach.Channel) teleplay.Outgoing {
			return p.chatBot.ChannelSummary(language, c)
		},
		Alarm: bot.ChannelAlarm,

		Catalog:           l.DB.Channels,
		Changed:           l.DB.Changed,
		Telegram:          mainBot.Channels(),
		Storage:           p.storage.Current(),
		StorageChannels:   p.storage,
		Surveys:           surveys,
		BotsWithoutAccess: l.o.Bots.WithoutAccess,
		Log:               l.o.Log,
	})
}

// newChecker creates the checker that detects when a file's post in Telegram was deleted or no longer contains the file.
func (p *ChannelParts) newChecker(mainBot *telegram.MainBot, channels *follow.Service, surveys *postcheck.Surveys) *postcheck.Checker {
	db := p.leader.DB
	checker := postcheck.NewChecker(mainBot, db, p.leader.o.Log)
	checker.Addressed = postcheck.Addressed{
		Addresses: db.PostChecks.Addresses, Posts: channels.Telegram().Posts, Surveys: surveys, Storage: p.storage.Current(), Refused: channels.LookAt,
	}
	checker.AwaitTurn, checker.KeepExpiring = mainBot.Channels().AwaitTurn, db.Keeps.KeepExpiring
	return checker
}

// newReceiver creates the receiver, which accepts uploads and posts them in the storage channel.
func (p *ChannelParts) newReceiver(guard splitBrainGuard) *receiver.Receiver {
	db, o := p.leader.DB, p.leader.o
	p.uploadStates.Catalog = measuringCatalog{db, &p.leader.contents, o.Bots.NotePosts}
	return receiver.New(receiver.Options{
		Channel:      guardedUploads{guard.bot, guard},
		Catalog:      &p.uploadStates,
		SegmentSize:  int64(o.Settings.SegmentSize),
		PostInterval: guard.bot.Uploads().PostInterval,
		Abandoned:    db.AbandonedDocuments,
		FindPost:     guard.bot.Uploads().FindPost,
		Thumbnail:    ingest.LocalThumbnails{Scale: o.Converter.LocalThumbnail}.Make,
		TempDir:      string(o.Settings.DataDir),
		Log:          o.Log,
		Added: func(f teleplay.File) {
			o.Log.Info("file added to the library", "user", f.User, "file", f.ID)
			p.fileAdded(f)
		},
	})
}
