package catalog

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/keeps"
	"github.com/teleplay/teleplay/catalog/internal/open"
	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

// The types in this file are the parts of the catalog as they were released. Add nothing here: use DB.Parts.

// AbandonedDocuments has the documents of dropped uploads that may still have got a post; see uploads.AbandonedDocuments.
type AbandonedDocuments struct{ releasedAbandonedDocuments }

func (d *DB) AbandonedDocuments() AbandonedDocuments {
	return AbandonedDocuments{d.parts.AbandonedDocuments}
}

type releasedAbandonedDocuments interface {
	Due(ctx context.Context, limit int) (documents []teleplay.UploadedDocument, err error)
	Resolve(ctx context.Context, document int64, message int32) error
}

// Apps has the logins of other projects' apps; see logins.Apps.
type Apps struct{ releasedApps }

func (d *DB) Apps() Apps { return Apps{d.parts.Apps} }

type releasedApps interface {
	Code(ctx context.Context, hash []byte) (teleplay.LoginCode, error)
	Approve(ctx context.Context, id, user, profile int32) (teleplay.LoginCode, error)
	Profiles(ctx context.Context, user int32) ([]teleplay.Profile, error)
	LogIn(ctx context.Context, password []byte, s teleplay.Session) (teleplay.Session, error)
	ByToken(ctx context.Context, hash []byte) (teleplay.Session, error)
	ByDevice(ctx context.Context, device int32) (teleplay.Session, error)
	Extend(ctx context.Context, expires map[int32]time.Time) error
	OpenUntil(ctx context.Context, session, file int32) (time.Time, error)
	Open(ctx context.Context, session int32, files []int32, until time.Time) error
	AddPassword(ctx context.Context, p teleplay.AppPassword, hash []byte) (teleplay.AppPassword, error)
}

// BotFolders has the folder into which the bot puts each user's files; see chat.BotFolders.
type BotFolders struct{ releasedBotFolders }

func (d *DB) BotFolders() BotFolders { return BotFolders{d.parts.BotFolders} }

type releasedBotFolders interface {
	Get(ctx context.Context, user int32) (teleplay.BotFolder, error)
	Set(ctx context.Context, user, folder int32) error
}

// Frames stores the thumbnails that other programs make; see tasks.Frames.
type Frames struct{ releasedFrames }

func (d *DB) Frames() Frames { return Frames{d.parts.Frames} }

type releasedFrames interface {
	Wanted(ctx context.Context, file int32) (wanted bool, err error)
	Store(ctx context.Context, file int32, th teleplay.Thumb) error
}

// Keeps has what people keep at home; see keeps.Keeps.
type Keeps struct{ releasedKeeps }

func (d *DB) Keeps() Keeps { return Keeps{d.parts.Keeps} }

func (Keeps) Targets(f teleplay.File) []athome.Target { return keeps.Keeps{}.Targets(f) }

type releasedKeeps interface {
	Files(ctx context.Context) (files []teleplay.File, err error)
	List(ctx context.Context, user int32, everybody bool) ([]athome.Keep, error)
	Find(ctx context.Context, user int32, target athome.Target) (athome.Keep, error)
	Add(ctx context.Context, user int32, target athome.Target) (athome.Keep, error)
	Remove(ctx context.Context, user, id int32, everybody bool) error
	Covered(ctx context.Context, user int32) (athome.Covered, error)
	Limit(ctx context.Context) (bytes int64, err error)
	SetLimit(ctx context.Context, bytes int64) error
	RecordEpisodes(ctx context.Context) error
	CountEpisodes(ctx context.Context, series []teleplay.Series, filter *teleplay.PostFilter) ([]int, error)
}

// Languages has the languages that people prefer; see works.Languages.
type Languages struct{ releasedLanguages }

func (d *DB) Languages() Languages { return Languages{d.parts.Languages} }

type releasedLanguages interface {
	Of(ctx context.Context, user int32) (playback.Languages, error)
	Set(ctx context.Context, user int32, to playback.Languages) error
	OfSeries(ctx context.Context, user, series int32) (playback.SeriesChoice, error)
	ChangeSeries(ctx context.Context, user, series int32, change func(*playback.SeriesChoice)) error
}

// Lookups has the settings, consents and matches of look-ups; see works.Lookups.
type Lookups struct{ releasedLookups }

func (w Works) Lookups() Lookups { return Lookups{w.parts.Lookups} }

type releasedLookups interface {
	Settings(ctx context.Context) (lookup.Settings, error)
	SetSettings(ctx context.Context, s lookup.Settings) error
	Consent(ctx context.Context, user int32) (lookup.Consent, error)
	SetConsent(ctx context.Context, user int32, c lookup.Consent) error
	Work(ctx context.Context, user, id int32) (lookup.Work, error)
	SetMatch(ctx context.Context, user, work int32, m lookup.Match) error
}

// Paths finds files and folders by their paths; see browse.Paths.
type Paths struct{ releasedPaths }

func (d *DB) Paths() Paths { return Paths{d.parts.Paths} }

type releasedPaths interface {
	Find(ctx context.Context, user int32, path []string) (paths.Entry, error)
	List(ctx context.Context, user int32, path []string) (entries []paths.Entry, err error)
}

// Profiles has the profiles of users, and their PINs; see logins.Profiles.
type Profiles struct{ releasedProfiles }

func (d *DB) Profiles() Profiles { return Profiles{d.parts.Profiles} }

type releasedProfiles interface {
	SetPIN(ctx context.Context, user int32, hash string) error
	CountGuess(ctx context.Context, user int32, wait func(guesses int) time.Duration) (hash string, left time.Duration, err error)
	ForgetGuesses(ctx context.Context, user int32) error
	List(ctx context.Context, user int32) ([]teleplay.Profile, error)
	Get(ctx context.Context, user, id int32) (teleplay.Profile, error)
	Add(ctx context.Context, p teleplay.Profile) (added teleplay.Profile, err error)
	Change(ctx context.Context, user, id int32, c teleplay.ProfileChange) (changed teleplay.Profile, err error)
	Delete(ctx context.Context, user, id int32) error
	Switch(ctx context.Context, s teleplay.Session, profile int32) (switched teleplay.Session, err error)
}

// SegmentSets joins and separates the pieces of split files; see chat.SegmentSets.
type SegmentSets struct{ releasedSegmentSets }

func (d *DB) SegmentSets() SegmentSets { return SegmentSets{d.parts.SegmentSets} }

type releasedSegmentSets interface {
	Of(ctx context.Context, user, id int32) (set pieces.Set, err error)
	Join(ctx context.Context, user, id int32, seen int) (teleplay.File, error)
	Separate(ctx context.Context, user, id int32) (files []teleplay.File, err error)
	IsMetadata(ctx context.Context, user int32, name string, size int64) (bool, error)
}

// Sources knows from which originals files were uploaded; see uploads.Sources.
type Sources struct{ releasedSources }

func (d *DB) Sources() Sources { return Sources{d.parts.Sources} }

type releasedSources interface {
	Check(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) (results []sources.Result, err error)
}

// Summaries has the bot's summaries of many files; see chat.Summaries.
type Summaries struct{ releasedSummaries }

func (d *DB) Summaries() Summaries { return Summaries{d.parts.Summaries} }

type releasedSummaries interface {
	Begin(ctx context.Context, chat int64, first int32) (open bool, err error)
	Unfinished(ctx context.Context) ([]teleplay.Summary, error)
	Update(ctx context.Context, m teleplay.Summary) error
	Finish(ctx context.Context, chat int64) error
	Totals(ctx context.Context, m teleplay.Summary) (saved int, skipped []teleplay.SkippedFile, err error)
	Files(ctx context.Context, m teleplay.Summary) ([]teleplay.File, error)
	Move(ctx context.Context, m teleplay.Summary, folder int32) (int, error)
}

// WorkDetails has the descriptions, pictures and ages of works; see works.Details.
type WorkDetails struct{ releasedWorkDetails }

func (w Works) Details() WorkDetails { return WorkDetails{w.parts.WorkDetails} }

type releasedWorkDetails interface {
	Changed() <-chan struct{}
	Next(ctx context.Context, onlyChanged bool) (task details.Task, wait time.Duration, err error)
	Picture(ctx context.Context, user, work int32, name string) (picture teleplay.Thumb, err error)
	SetAge(ctx context.Context, user, work int32, age *int) error
	Store(ctx context.Context, task details.Task, r details.Result) error
	Postpone(ctx context.Context, task details.Task, again time.Duration) error
}

// WorkLists reads the films, series and albums that a user sees; see works.Lists.
type WorkLists struct{ releasedWorkLists }

func (d *DB) WorkLists() WorkLists { return WorkLists{d.parts.WorkLists} }

type releasedWorkLists interface {
	List(ctx context.Context, user int32, q works.Query) (page works.Page, err error)
	Filters(ctx context.Context, user int32, kind teleplay.WorkKind) (works.Filters, error)
	FilmsIn(ctx context.Context, user int32, folders []teleplay.Folder) (films map[int32]works.Work, err error)
	All(ctx context.Context, user int32, kind teleplay.WorkKind, search string) ([]works.Listed, error)
	Outlines(ctx context.Context, user int32, ids []int32) (map[int32]works.Outline, error)
	Files(ctx context.Context, user int32, ids []int32) (map[int32]works.ViewFile, error)
	View(ctx context.Context, user, id int32) (works.View, error)
}

// Works groups files into films, series and albums; see store.DB.Regroup and works.Corrections.
type Works struct {
	releasedWorks
	parts *open.Parts
}

func (d *DB) Works() Works { return Works{d.parts, d.parts} }

type releasedWorks interface {
	CatchUp(ctx context.Context)
	Regroup(ctx context.Context) error
	Correct(ctx context.Context, user int32, c works.Correction) (work int32, err error)
}

// WatchLogins confirms logins that can only watch, although their devices have asked for more.
type WatchLogins struct{ parts *open.Parts }

func (d *DB) WatchLogins() WatchLogins { return WatchLogins{d.parts} }

// AnswerCode does what DB.AnswerCode does, but gives the scope watch instead of the scope all.
func (w WatchLogins) AnswerCode(ctx context.Context, id, user int32, match int) (teleplay.LoginCode, error) {
	return w.parts.AnswerCodeToWatch(ctx, id, user, match)
}
