package server

import (
	"cmp"
	"context"
	"path/filepath"
	"sync"
	"time"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/attach/follow"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/skips/finder"
	"github.com/teleplay/teleplay/internal/media/tags"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/server/botparts"
	"github.com/teleplay/teleplay/internal/server/required"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

// This file has the steps of OpenLeader. They connect the parts; LeaderTasks.Run starts them.

func (l *LeaderTasks) openCatalog(ctx context.Context) (err error) {
	s := l.o.Settings
	l.DB, err = catalog.Lead(ctx, catalog.Options{
		URL:         s.CatalogURL(),
		Allowed:     s.People().Allows,
		TrashLife:   time.Duration(s.TrashDays),
		TrustedTime: func() time.Time { return l.Current().trustedTime() },
		Holder:      cmp.Or(l.o.Self, s.Name()),
		LeaseFile:   filepath.Join(string(s.DataDir), config.LeaseFile),
		KnownEpoch:  func() uint64 { return max(l.o.KnownEpoch(), l.generation) },
		Log:         l.o.Log,
	})
	if err != nil {
		return err
	}
	l.database, l.noVolume = l.DB.Name(), s.VolumeProblem()
	l.DB.ProcessMemory = config.MemoryLimit()
	return nil
}

// applySettings binds the library to the bot and the channel, and tells the catalog the other settings.
func (l *LeaderTasks) applySettings(ctx context.Context) error {
	db := l.DB
	s := l.o.Settings
	if err := l.bind(ctx); err != nil {
		return err
	}
	if err := db.ApplyPeople(ctx, s.People()); err != nil {
		return err
	}
	if err := db.Keeps.ForgetGivenUpPosts(ctx); err != nil {
		return err
	}
	return db.NoteSettings(ctx, s.ForBackup())
}

// addMainBot adds the connection for messages and posts. It completes l.o.Telegram from the catalog.
func (l *LeaderTasks) addMainBot(ctx context.Context) (err error) {
	db := l.DB
	if l.storage, err = l.readStorage(ctx); err != nil {
		return err
	}
	l.o.Telegram.Channel, l.o.Telegram.IsOriginal = l.storage.Current(), db.PostChecks.IsOriginal
	if l.o.Telegram.Library, err = db.LibraryID(ctx); err != nil {
		return err
	}
	if l.o.Telegram.Restored, err = db.RestoredAt(ctx); err != nil {
		return err
	}
	l.bot = telegram.NewMainBot(l.o.Telegram, string(l.o.Settings.BotToken), db)
	return nil
}

func (l *LeaderTasks) addBackups() {
	l.Backups = NewScheduler(l.o.Settings, l.DB, l.bot, l.o.Log)
	if l.o.CatchesUp {
		l.Backups.StopIfBehind()
	}
}

// addChannels adds the part that scans and follows attached channels.
func (l *LeaderTasks) addChannels(ctx context.Context) error {
	db := l.DB
	l.channels = follow.New(follow.Options{
		Offer: func(ctx context.Context, p teleplay.Person, c attach.Candidate) error {
			return l.channelMessages.Offer(ctx, p, c)
		},
		Summary: func(language *texts.Language, c attach.Channel) teleplay.Outgoing {
			return l.channelMessages.Summary(language, c)
		},
		Alarm: func(language *texts.Language, c attach.Channel) teleplay.Outgoing {
			return l.channelMessages.Alarm(language, c)
		},

		Catalog:           db.Channels,
		Changed:           db.Changed,
		Telegram:          l.bot.Channels(),
		Storage:           l.storage.Current(),
		StorageChannels:   l.storage,
		Surveys:           l.surveys,
		BotsWithoutAccess: l.botsWithoutAccess,
		Log:               l.o.Log,
	})
	return l.channels.ResumeFloodWait(ctx)
}

// addPostChecks adds the parts that find posts that have lost their files.
func (l *LeaderTasks) addPostChecks() {
	db := l.DB
	l.posts = postcheck.NewChecker(l.bot, db, l.o.Log)
	l.posts.Addressed = postcheck.Addressed{
		Addresses: db.PostChecks.Addresses, Posts: l.channels.Telegram().Posts, Surveys: l.surveys, Storage: l.storage.Current(),
		Refused: l.channels.LookAt,
	}
	l.posts.AwaitTurn = l.bot.Channels().AwaitTurn
	l.posts.KeepExpiring = db.Keeps.KeepExpiring
	l.rounds = postcheck.NewRounds(l.posts, db.PostChecks)
}

// addKeeping adds the parts that decide which files are on the disks at home.
func (l *LeaderTasks) addKeeping() error {
	db := l.DB
	db.Disks, db.Telegram = l.o.Inventory, observedTelegram{l}
	planning, log := l.o.Planning, l.o.Log
	l.Watchers = keep.NewWatchers(watchedFilms{db, l.noteOpened}, log)
	planning.Keeps, planning.KeepsChanged, planning.Epoch = db.Keeps, db.Changed, db.Epoch()
	planning.Gone, planning.Releasable = db.Keeps.Gone, l.releasable
	planning.Forbidden = l.isForbidden
	planning.Wishes, planning.Night = l.Watchers.Wishes, keep.NewNight(db, db.Profiles, l.limits.isNight, log).Wishes
	l.Planner = keep.New(planning)
	l.limits.planner = l.Planner
	l.keeper = athome.New(athome.Options{
		Catalog:   db.Keeps,
		Planner:   homePlanner{l.Planner},
		Inventory: l.o.Inventory,
		Safety:    db.Keeps.Safety,
		Log:       log,

		Whereabouts: db.Whereabouts,
		Site:        l.o.Settings.Site,
		Sites:       l.sites,
	})
	return required.Check(planning, "Owner", "Fills", "Silent", "Send", "Log") // these come with the cluster
}

// addChatBot adds the part that answers people in their chats.
func (l *LeaderTasks) addChatBot() {
	s := l.o.Settings
	replyInterval := time.Second // Telegram allows about one message a second in each chat
	if s.DC != "" {
		// The server in TELEGRAM_DC_ADDR, which replaces Telegram, usually does not limit the number of messages.
		replyInterval = 0
	}
	l.chatBot = bot.New(botparts.Parts{
		Catalog:         l.DB,
		Feed:            l.bot,
		Talk:            l.bot,
		Storage:         soleStorage{l.bot, l},
		StorageChannels: l.storage,
		StoreFile:       soleStoreFile(l.bot, l.Backups),
		FileAdded:       l.fileAdded,
		Keeper:          l.keeper,
		Channels:        l.channels,
		Rescue:          chatRescue{l},
		ChannelMessages: &l.channelMessages,
		SetCommandsIn:   l.bot.SetCommandsIn,
		Share:           l.o.API.Share,
		Creator:         l.creator,
		LinkURL:         l.o.API.LinkURL,
		HouseOf:         l.houseOf,
		HTTPSOrigin:     l.o.HTTPS,

		Restored:      l.o.Telegram.Restored,
		Node:          s.Name(),
		WebBase:       string(s.WebBase),
		Allowed:       s.AuthUsers,
		Admins:        s.AdminUsers,
		NoCodes:       s.LegacyApps&config.AllowBareCode == 0,
		ReplyInterval: replyInterval,
		Log:           l.o.Log,
	})
}

// addIngest adds the jobs that read each new file.
func (l *LeaderTasks) addIngest() {
	db := l.DB
	l.contents = ingest.Contents{Files: l.o.Engine, Catalog: db, Prober: l.o.Converter}
	attached := ingest.AttachedThumbnails{
		Catalog:  db.Unopened,
		Changed:  db.Changed,
		Prefetch: l.o.Pool.PrefetchReferences,
		Download: l.o.Pool.Thumb,
		Log:      l.o.Log,
	}
	l.ingest = func(ctx context.Context) {
		attached.AwaitTurn = l.bot.Channels().AwaitTurn // the bot is added after this part
		var running sync.WaitGroup
		running.Go(func() { attached.Run(ctx) })
		ingest.Run(ctx, db, l.o.Log, l.ingestJobs()...)
		running.Wait()
	}
}

func (l *LeaderTasks) ingestJobs() []ingest.Job {
	db := l.DB
	pool, engine, converter := l.o.Pool, l.o.Engine, l.o.Converter
	thumbnails := ingest.Thumbnails{
		Download: pool.Thumb,
		ReadFile: fileReader(engine),
		Skim:     engine.Skim,
		Store:    db.SetThumb,
	}
	photos := ingest.Photos{
		Thumbnails: thumbnails,
		HasVips:    converter.ScalesPhotos,
		Programs:   ingest.Programs{IDs: converter.VipsIDs, RepeatFailed: db.Frames.RepeatFailed},
		Scale:      converter.ThumbnailOf,
		Catalog:    db.Frames,
	}
	dates := ingest.Dates{Skim: engine.Skim, Background: engine.Background, State: db.Dates.State, Store: db.Dates.Set}
	frames := ingest.Frames{
		HasConverter: converter.CanProbe,
		Programs:     ingest.Programs{IDs: converter.FFmpegIDs, RepeatFailed: db.Frames.RepeatFailed},
		Frame:        converter.FrameOf,
		Catalog:      db.Frames,
	}
	fileTags := ingest.Tags{
		Skim:        engine.Skim,
		Read:        tags.Read,
		Store:       db.SetTags,
		SentThumb:   pool.Thumb,
		Prober:      converter,
		FromFFprobe: tags.FromFFprobe,
	}
	return []ingest.Job{l.contents.Job(), thumbnails.Job(), photos.Job(), dates.Job(), frames.Job(), fileTags.Job()}
}

// addWorkDetails adds the parts that find the posters and texts of works.
func (l *LeaderTasks) addWorkDetails() {
	db := l.DB
	s := l.o.Settings
	l.lookups = lookup.New(lookup.Options{
		Catalog:    db.Lookups,
		TMDB:       string(s.TMDB),
		TMDBImages: string(s.TMDBImages),
		TVmaze:     string(s.TVmaze),
	})
	l.details = details.New(details.Options{
		Catalog:  db.WorkDetails,
		ReadFile: fileReader(l.o.Engine),
		Lookup:   l.lookups,
		Log:      l.o.Log,
	})
}

// addSkips adds the part that finds the intros and credits of episodes.
func (l *LeaderTasks) addSkips() {
	db := l.DB
	l.skips = finder.New(finder.Options{Catalog: db.Sounds, Changed: db.Changed, Inventory: l.o.Inventory, Decoder: l.o.Converter, Log: l.o.Log})
}

// addUploads adds the parts that take uploads and read them back from Telegram.
func (l *LeaderTasks) addUploads() {
	db := l.DB
	s, log := l.o.Settings, l.o.Log
	l.uploadStates.Catalog = measuringCatalog{db, &l.contents, l.o.NotePosts}
	l.Uploads = receiver.New(receiver.Options{
		Channel:      soleUploads{l.bot, l.bot, l.Backups},
		Catalog:      &l.uploadStates,
		SegmentSize:  int64(s.SegmentSize),
		PostInterval: l.bot.Uploads().PostInterval,
		Abandoned:    db.AbandonedDocuments,
		FindPost:     l.bot.Uploads().FindPost,
		Thumbnail:    ingest.LocalThumbnails{Scale: l.o.Converter.LocalThumbnail}.Make,
		TempDir:      string(s.DataDir),
		Log:          log,
		Added: func(f teleplay.File) {
			log.Info("file added to the library", "user", f.User, "file", f.ID)
			l.fileAdded(f)
		},
	})
	l.readBack = readback.New(readback.Options{
		Telegram: l.o.Pool,
		Check:    l.posts.CheckFile,
		SetHash:  db.Sources.SetHash,
		Log:      log,
	})
}

// serveAPI makes the API handle all requests with the parts of this leader.
func (l *LeaderTasks) serveAPI(ctx context.Context) error {
	end, err := l.o.API.Lead(ctx, apiparts.Parts{
		Catalog:      l.DB,
		Services:     l.libraryServices(),
		Bot:          l.botAccount,
		TrashLife:    time.Duration(l.o.Settings.TrashDays),
		Checks:       l.readyChecks(),
		Backup:       l.backupStatus,
		BackUpNow:    l.Backups.CopyNow,
		RecoveryKeys: keyChanger{l.o.Settings, l.Backups},
		Lookups:      l.lookups,
		Keeper:       l.keeper,
	})
	if err != nil {
		return err
	}
	return l.term.addAPIEnd(end)
}

func (l *LeaderTasks) libraryServices() library.Services {
	return library.Services{
		Prepare:          filePreparer(l.DB, l.o.Engine),
		HeadStart:        l.headStarts.Start,
		PrepareNext:      l.o.Pool.PrefetchReferences,
		Opened:           l.noteOpened,
		Watched:          l.Watchers.Progress,
		Safety:           l.keeper.Safety,
		ChannelRefused:   l.ChannelRefused,
		StorageLoss:      func() attach.Loss { return l.Current().refusals.Record().Loss },
		LostChannels:     l.channels.Lost,
		AddImportDetails: detailsLoader(l.DB, l.o.Pool, l.o.Log),
		StoredContents:   l.contents.Stored,
		StoredFacts:      l.contents.StoredFacts,
		CompleteFacts:    l.contents.CompleteFacts,
		FoundSkips:       l.skips.Skips,
		Prober:           l.o.Converter,
		Receiver:         l.Uploads,
		CheckUploads:     l.checkUploads,
		ReadBack:         l.readBack.Read,
		Channels:         l.channels,
		Mover:            l.mover,
		ServerSettings:   l.limits,
		Machines:         l.machines,
	}
}

// readyChecks returns the leader's checks for GET /ready.
func (l *LeaderTasks) readyChecks() map[string]func(context.Context) error {
	return map[string]func(context.Context) error{
		"catalog": func(ctx context.Context) error {
			_, _, err := l.DB.Mark(ctx)
			return err
		},
		"bot": func(context.Context) error {
			return errorUnless(l.bot.Ready() || l.hasJustSwitched(), "The bot is not connected to Telegram.")
		},
		"channel": func(context.Context) error {
			_, ok := l.bot.Channel()
			return errorUnless(ok || l.hasJustSwitched(), "The bot cannot use the storage channel.")
		},
	}
}
