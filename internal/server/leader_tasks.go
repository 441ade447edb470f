package server

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/tags"
	"github.com/teleplay/teleplay/telegram"
)

// LeaderTasks has the parts of a node that run only while the node leads: the catalog, the main bot's
// connection for messages, the bot's chats with users, the backups, the ingest queue, the details of works, the planner,
// and checking posts that may have lost their files.
type LeaderTasks struct {
	DB          *catalog.DB
	bot         *telegram.MainBot
	chatBot     *bot.Bot
	Backups     *backup.Scheduler
	Uploads     *receiver.Receiver
	Watchers    *keep.Watchers
	Planner     *keep.Planner
	ingest      func(context.Context)
	details     *details.Worker
	posts       *postcheck.Checker
	readBack    *readback.Reader
	rounds      *postcheck.Rounds
	database    string // name of the database that people see in the status; it contains no password
	stopServing func() // makes the API stop using the catalog of this node; the API then forwards requests to the new leader
}

// OpenLeader waits until no other node leads. Then it opens the catalog, which makes this node the
// leader, and lets the API use the catalog. The caller must then call the method Run of the
// returned leader, and close the catalog at the end. self is the id of this node in its cluster, or
// "". knownEpoch is catalog.Options.KnownEpoch. planning has the planner's options that need no catalog.
func OpenLeader(ctx context.Context, s *config.Settings, self string, knownEpoch func() uint64, tg telegram.Options, pool *telegram.Pool, engine *node.Engine, converter *convert.Service, apiServer *api.API, index *inventory.Index, planning keep.Options, log *slog.Logger) (_ *LeaderTasks, err error) {
	l := &LeaderTasks{stopServing: func() {}}
	l.DB, err = catalog.Lead(ctx, catalog.Options{
		URL: s.CatalogURL(), Allowed: s.AuthUsers, TrashLife: time.Duration(s.TrashDays), TrustedTime: func() time.Time { return l.bot.ServerTime() },
		Holder: cmp.Or(self, s.Name()), LeaseFile: filepath.Join(string(s.DataDir), config.LeaseFile), KnownEpoch: knownEpoch, Log: log,
	})
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, l.Close())
		}
	}()
	l.database = l.DB.Name()
	if err := l.DB.Bind(ctx, s.BotToken.Bot(), int64(s.Channel), func() error { return waitAccepted(ctx, pool, tg, s.BotToken) }); err != nil {
		return nil, err
	}
	if err := l.DB.DropJoinRequests(ctx, s.AuthUsers); err != nil {
		return nil, err
	}
	if err := l.DB.NoteSettings(ctx, s.ForBackup()); err != nil {
		return nil, err
	}
	if tg.Library, err = l.DB.Parts().LibraryID(ctx); err != nil {
		return nil, err
	}
	if tg.Restored, err = l.DB.RestoredAt(ctx); err != nil {
		return nil, err
	}
	l.bot = telegram.NewMainBot(tg, string(s.BotToken), l.DB)
	replyInterval := time.Second // Telegram allows about one message a second in each chat
	if s.DC != "" {
		replyInterval = 0 // the server in TELEGRAM_DC_ADDR, which replaces Telegram, usually does not limit the number of messages
	}
	l.Backups = NewScheduler(s, l.DB, l.bot, log)
	l.posts = postcheck.NewChecker(l.bot, l.DB, log)
	l.rounds = postcheck.NewRounds(l.posts, l.DB.Parts().PostChecks)
	l.Watchers = keep.NewWatchers(l.DB, log)
	planning.Keeps, planning.KeepsChanged, planning.Epoch = l.DB.Keeps(), l.DB.Changed, l.DB.Epoch()
	planning.Gone, planning.Confirm = l.DB.Parts().Keeps.Gone, l.rounds.Confirm
	planning.Wishes, planning.Night = l.Watchers.Wishes, keep.NewNight(l.DB, l.DB.Profiles(), log).Wishes
	l.Planner = keep.New(planning)
	keeper := athome.New(athome.Options{Catalog: l.DB.Keeps(), Planner: homePlanner{l.Planner}, Inventory: index, Log: log})
	l.chatBot = bot.New(bot.Options{
		Feed: l.bot, Talk: l.bot, Storage: soleStorage{l.bot, l.Backups}, Library: preparingCatalog{l.DB, engine}, Share: apiServer.Share,
		StoreFile: soleStoreFile(l.bot, l.Backups), Postponed: l.DB, Summaries: l.DB.Summaries(), SegmentSets: l.DB.SegmentSets(), EmptyTrash: l.DB.EmptyTrash, Keeper: keeper, Restored: tg.Restored,
		BotFolders: l.DB.BotFolders(), AnswerCodeToWatch: l.DB.WatchLogins().AnswerCode, AppLogins: l.DB.Apps(),
		Node: s.Name(), WebBase: string(s.WebBase), Allowed: s.AuthUsers, Admins: s.AdminUsers, NoCodes: s.LegacyApps&config.AllowBareCode == 0, ReplyInterval: replyInterval, Log: log,
	})
	contents := ingest.Contents{Files: engine, Catalog: l.DB, Prober: converter}
	l.ingest = func(ctx context.Context) {
		thumbnails := ingest.Thumbnails{Download: pool.Thumb, ReadFile: fileReader(engine), Skim: engine.Skim, Store: l.DB.SetThumb}
		vips := ingest.Programs{IDs: converter.VipsIDs, RepeatFailed: l.DB.Parts().Frames.RepeatFailed}
		ffmpeg := ingest.Programs{IDs: converter.FFmpegIDs, RepeatFailed: l.DB.Parts().Frames.RepeatFailed}
		ingest.Run(ctx, l.DB, log, contents.Job(), thumbnails.Job(),
			ingest.Photos{Thumbnails: thumbnails, HasVips: converter.ScalesPhotos, Programs: vips, Scale: converter.ThumbnailOf, Catalog: l.DB.Frames()}.Job(),
			ingest.ClipDates{Skim: engine.Skim, Store: l.DB.SetTags}.Job(),
			ingest.Frames{HasConverter: converter.CanProbe, Programs: ffmpeg, Frame: converter.FrameOf, Catalog: l.DB.Frames()}.Job(),
			ingest.Tags{Skim: engine.Skim, Read: tags.Read, Store: l.DB.SetTags, SentThumb: pool.Thumb, Prober: converter, FromFFprobe: tags.FromFFprobe}.Job())
	}
	lookups := lookup.New(lookup.Options{Catalog: l.DB.Works().Lookups(), TMDB: string(s.TMDB), TMDBImages: string(s.TMDBImages), TVmaze: string(s.TVmaze)})
	l.details = details.New(details.Options{Catalog: l.DB.Works().Details(), ReadFile: fileReader(engine), Lookup: lookups, Log: log})
	l.Uploads = receiver.New(receiver.Options{
		Channel: soleUploads{l.bot, l.Backups}, Catalog: l.DB, SegmentSize: int64(s.SegmentSize), Log: log,
		PostInterval: l.bot.Uploads().PostInterval, Abandoned: l.DB.AbandonedDocuments(), FindPost: l.bot.Uploads().FindPost,
		Thumbnail: ingest.LocalThumbnails{Scale: converter.LocalThumbnail}.Make, TempDir: string(s.DataDir),
		Added: func(f teleplay.File) {
			log.Info("file added to the library", "user", f.User, "file", f.ID)
			prepareNew(engine, f)
		},
	})
	l.readBack = readback.New(readback.Options{Telegram: pool, Check: l.posts.CheckFile, SetHash: l.DB.Parts().Sources.SetHash, Log: log})
	resign, err := apiServer.Lead(ctx, api.Leader{
		CheckUploads: l.DB.Sources().Check, Languages: l.DB.Languages(), WorkLists: l.DB.WorkLists(), Corrections: l.DB.Works(), WorkDetails: l.DB.Works().Details(), Keeper: keeper, Watched: l.Watchers.Progress, StoredFacts: contents.StoredFacts, Prober: converter,
		Library: l.DB, TrashLife: time.Duration(s.TrashDays), Prepare: filePreparer(l.DB, engine), PrepareNext: pool.PrefetchReferences, StoredContents: contents.Stored, AddImportDetails: detailsLoader(l.DB, pool, log), Bot: l.bot.LastAccount,
		Backup: l.backupStatus, BackUpNow: l.Backups.CopyNow, RecoveryKeys: keyChanger{s, l.Backups}, Receiver: l.Uploads, SeparateFile: l.DB.SegmentSets().Separate, Lookups: lookups, Profiles: l.DB.Profiles(),
		BotFolders: l.DB.BotFolders(), Paths: l.DB.Paths(), Strangers: l.DB, Apps: l.DB.Apps(), ReadBack: l.readBack.Read,
		Checks: map[string]func(context.Context) error{
			"catalog": func(ctx context.Context) error { _, _, err := l.DB.Mark(ctx); return err },
			"bot": func(context.Context) error {
				return errorUnless(l.bot.Ready(), "The bot is not connected to Telegram.")
			},
			"channel": func(context.Context) error {
				_, ok := l.bot.Channel()
				return errorUnless(ok, "The bot cannot use the storage channel.")
			},
		},
	})
	if err != nil {
		return nil, err
	}
	l.stopServing = resign
	return l, nil
}

func (l *LeaderTasks) Close() error {
	l.stopServing()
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
	g.Go(func() error { return withName("main bot", l.bot.Run(ctx)) })
	g.Go(func() error { return withName("bot", l.chatBot.Run(ctx)) })
	g.Go(func() error { return withName("backups", l.Backups.Run(ctx)) })
	g.Go(func() error { l.ingest(ctx); return nil })
	g.Go(func() error { l.details.Run(ctx); return nil })
	g.Go(func() error { l.Uploads.Run(ctx); return nil })
	g.Go(func() error { l.readBack.Run(ctx); return nil })
	g.Go(func() error { l.posts.Run(ctx); return nil })
	g.Go(func() error { l.rounds.Run(ctx); return nil })
	g.Go(func() error { l.Planner.Run(ctx); return nil })
	return g.Wait()
}

// homePlanner is the planner with the types of package athome, which the catalog imports too.
type homePlanner struct{ *keep.Planner }

func (p homePlanner) Limit(ctx context.Context) (athome.Limit, error) {
	l, err := p.Planner.Limit(ctx)
	return athome.Limit(l), err
}

func (p homePlanner) Progress(site string, files []teleplay.File) athome.Progress {
	return athome.Progress(p.Planner.Progress(site, files))
}
