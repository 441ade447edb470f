package leader

import (
	"context"
	"io"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/media/headstart"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/tags"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/node"
)

// This file has the constructors of those parts of a Leader that survive a move to another storage channel.

// applySettings stores the node's settings in the catalog. It first calls bind, which checks that the configured bot and storage channel fit this library.
func applySettings(ctx context.Context, db *catalog.DB, o Options) error {
	if err := bind(ctx, db, o); err != nil {
		return err
	}
	if err := db.ApplyPeople(ctx, o.Settings.People()); err != nil {
		return err
	}
	if err := db.Keeps.ForgetGivenUpPosts(ctx); err != nil {
		return err
	}
	return db.NoteSettings(ctx, o.Settings.ForBackup())
}

// plannerOptions returns o.Planning plus the options that only a leader can set. The planner decides which chunks the nodes fetch in advance.
func plannerOptions(db *catalog.DB, o Options, watchers *keep.Watchers, limits *settings.Limits) keep.Options {
	p := o.Planning
	p.Keeps, p.KeepsChanged, p.Gone, p.Epoch = db.Keeps, db.Changed, db.Keeps.Gone, db.Epoch()
	p.Wishes, p.Night = watchers.Wishes, keep.NewNight(db, db.Profiles, limits.IsNight, o.Log).Wishes
	p.Rate, p.PerDay = limits.Fill()
	p.Forbidden = func(ctx context.Context, key posts.Key) bool { return isForbidden(ctx, db, key) }
	p.Releasable = func(ctx context.Context, keys []posts.Key) ([]posts.Key, error) {
		free, err := db.Keeps.Releasable(ctx, keys)
		o.Inventory.ExpectRelease(free)
		return free, err
	}
	return p
}

// newKeeper creates the service for the feature "Keep at home".
func newKeeper(db *catalog.DB, o Options, planner *keep.Planner) *athome.Keeper {
	return athome.New(athome.Options{
		Catalog:     db.Keeps,
		Planner:     homePlanner{planner},
		Inventory:   o.Inventory,
		Safety:      db.Keeps.Safety,
		Whereabouts: db.Whereabouts,
		Site:        o.Settings.Site,
		Sites:       func() []string { return machines.Sites(o.Machines.Machines()) },
		Log:         o.Log,
	})
}

// homePlanner converts the results of keep.Planner to the types of package athome. athome has its own types so that the
// catalog, which imports athome, does not depend on package keep.
type homePlanner struct{ *keep.Planner }

func (p homePlanner) Limit(ctx context.Context, site string) (athome.Limit, error) {
	l, err := p.Planner.Limit(ctx, site)
	return athome.Limit(l), err
}

func (p homePlanner) Progress(site string, files []teleplay.File) athome.Progress {
	return athome.Progress(p.Planner.Progress(site, files))
}

// newMachines creates the service that invites and removes machines.
func newMachines(db *catalog.DB, o Options, planner *keep.Planner) *machines.Service {
	s := o.Settings
	return machines.New(machines.Options{
		Cluster: o.Machines, Catalog: db.Nodes, Disks: planner, Secret: string(s.JWTSecret), Log: o.Log,
		ClusterSecrets: [2]string{string(s.ClusterSecret), string(s.ClusterNext)}, Library: int64(s.Channel),
		Releasable: db.Keeps.Releasable, Irreplaceable: db.Keeps.Irreplaceable,
	})
}

// newLookups creates the service that looks up posters and plots online.
func newLookups(db *catalog.DB, s *config.Settings) *lookup.Service {
	return lookup.New(lookup.Options{Catalog: db.Lookups, TMDB: string(s.TMDB), TMDBImages: string(s.TMDBImages), TVmaze: string(s.TVmaze)})
}

func newHeadStarts(engine *node.Engine) *headstart.Reader {
	return headstart.New(func(ctx context.Context, f teleplay.File) io.ReaderAt { return seekable.Streamed(ctx, f, engine.View) })
}

// fetchAttachedThumbnails downloads the thumbnails of attached files until ctx ends.
func (l *Leader) fetchAttachedThumbnails(ctx context.Context) {
	thumbnails := ingest.AttachedThumbnails{
		Catalog:   l.DB.Unopened,
		Changed:   l.DB.Changed,
		Prefetch:  l.o.Bots.Pool.PrefetchReferences,
		Download:  l.o.Bots.Pool.Thumb,
		AwaitTurn: func(ctx context.Context, ids int) { l.Current().Bot.Channels().AwaitTurn(ctx, ids) },
		Log:       l.o.Log,
	}
	thumbnails.Run(ctx)
}

// ingestJobs returns the jobs that read each new file.
func ingestJobs(db *catalog.DB, o Options, contents *ingest.Contents) []ingest.Job {
	pool, engine, converter := o.Bots.Pool, o.Engine, o.Converter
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
	return []ingest.Job{contents.Job(), thumbnails.Job(), photos.Job(), dates.Job(), frames.Job(), fileTags.Job()}
}
