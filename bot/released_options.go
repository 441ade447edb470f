package bot

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/server/botparts"
	"github.com/teleplay/teleplay/internal/server/required"
)

// This file has the released way to configure a bot, translates it into botparts.Parts, and supplies the
// defaults. Its exported types get no new fields or methods.

// Options configures a bot. Feed, Talk, Storage, Library, Share and WebBase are required.
type Options struct {
	Feed    Feed
	Talk    Talk
	Storage Storage
	Thumbs  Thumbs // nil = the bot leaves thumbnails to the ingest queue, as it does in a node
	Library Library
	// Share returns the public link of a user's file. It makes the link if the file has none.
	Share func(ctx context.Context, user, file int32) (url string, err error)
	// ReadFile returns all bytes of a small file. The bot makes a thumbnail from them if the file is a
	// photo for which Telegram has none; nil = the bot makes no thumbnails.
	ReadFile func(ctx context.Context, f teleplay.File) ([]byte, error)
	// StoreFile is used instead of Storage.Store, because it can write the file's name into the post; nil =
	// Storage.Store.
	StoreFile func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error)
	// Postponed keeps the files for which Telegram reports errors, so that the bot can continue with
	// later messages; nil = later messages wait.
	Postponed Postponed
	// Summaries lets the bot answer a burst of files with one message; nil = each file or album gets a reply.
	Summaries Summaries
	// SegmentSets lets the bot explain, join and separate split files; nil = it does none of these.
	SegmentSets SegmentSets
	// BotFolders lets people choose the folder for the files that they send; nil = the bot does not offer that.
	BotFolders BotFolders
	// AnswerCodeToWatch is Library.AnswerCode for a login that may only watch; nil = the bot confirms only what devices ask for.
	AnswerCodeToWatch func(ctx context.Context, id, user int32, match int) (teleplay.LoginCode, error)
	// AppLogins lets people choose a profile for another project's app; nil = such an app logs in as the person.
	AppLogins AppLogins
	// Keeper lets people keep files at home; nil = the bot has no buttons for that.
	Keeper Keeper
	// EmptyTrash deletes everything in a user's trash for good; nil = users can do that only in the web app.
	EmptyTrash func(ctx context.Context, user int32) error
	// Restored is when the library was last restored or rebuilt; zero = never. The bot then gets older
	// messages again, and it may have handled them before.
	Restored time.Time

	Node    string
	WebBase string  // scheme and host of the web app, without a slash at the end
	Allowed []int64 // Telegram ids of the people who may use the bot without asking an administrator; empty = everybody
	Admins  []int64 // Telegram ids of the administrators, who decide whether other people may join; default: the first of Allowed
	// ReplyInterval is the shortest time between two replies to one chat. If files arrive faster,
	// one reply can report several of them. 0 = no limit. Messages that the catalog does not store,
	// such as notices about delays, do not wait.
	ReplyInterval time.Duration
	NoCodes       bool // true = the bot creates no login codes that users type on a device, because LEGACY_APPS does not allow them

	Now  func() time.Time
	Rand func([]byte)
	Log  *slog.Logger

	// Parts is only for TelePlay's own server, which sets it instead of all other fields. Other programs must
	// leave it empty: its fields may change in any version.
	Parts botparts.Parts
}

// Package botparts describes these interfaces.
type (
	Feed    botparts.Feed
	Talk    botparts.Talk
	Storage botparts.Storage

	Inbox        botparts.Inbox
	Outbox       botparts.Outbox
	Files        botparts.Files
	Folders      botparts.Folders
	Shares       botparts.Shares
	Trash        botparts.Trash
	Dialogs      botparts.Dialogs
	Sessions     botparts.Sessions
	Duplicates   botparts.Duplicates
	People       botparts.People
	JoinRequests botparts.JoinRequests
	Codes        botparts.Codes
	ThumbStore   botparts.ThumbStore
	Library      botparts.Library

	Postponed   botparts.Postponed
	Summaries   botparts.Summaries
	SegmentSets botparts.SegmentSets
	BotFolders  botparts.BotFolders
	AppLogins   botparts.AppLogins
	Keeper      botparts.Keeper
)

// Thumbs downloads the thumbnail of a stored file.
type Thumbs interface {
	Thumb(ctx context.Context, message int32) ([]byte, error)
}

// parts returns what the bot uses of o. Only the released fields have defaults; it fails if o.Parts is incomplete.
func (o Options) parts() (botparts.Parts, missingParts, error) {
	if o.Library == nil {
		p := withDefaultSettings(o.Parts)
		return p, missingParts{}, required.Check(p)
	}
	var p botparts.Parts
	o.copyTo(&p)
	missing := missingParts{
		postponed:   p.Postponed == nil,
		summaries:   p.Summaries == nil,
		segmentSets: p.SegmentSets == nil,
		botFolders:  p.BotFolders == nil,
		appLogins:   p.AppLogins == nil,
		keeper:      p.Keeper == nil,
		channels:    true,
		works:       true,
		watchLogins: p.AnswerCodeToWatch == nil,
		emptyTrash:  p.EmptyTrash == nil,
	}
	setDefaults(&p)
	return withDefaultSettings(p), missing, nil
}

// missingParts says which optional parts a program has left out, so that the bot does not offer their
// features. A node has all parts.
type missingParts struct {
	postponed, summaries, segmentSets, botFolders, appLogins, keeper, channels, works, watchLogins, emptyTrash bool
}

// copyTo sets those parts for which Options has a field of its own.
func (o Options) copyTo(p *botparts.Parts) {
	p.Feed, p.Talk, p.Storage, p.Library = o.Feed, o.Talk, o.Storage, o.Library
	p.Postponed, p.Summaries, p.SegmentSets = o.Postponed, o.Summaries, o.SegmentSets
	p.BotFolders, p.Keeper = o.BotFolders, o.Keeper
	p.AppLogins, p.AnswerCodeToWatch, p.NoCodes = o.AppLogins, o.AnswerCodeToWatch, o.NoCodes
	p.Share, p.StoreFile, p.EmptyTrash = o.Share, o.StoreFile, o.EmptyTrash
	p.Node, p.WebBase, p.Allowed, p.Admins = o.Node, o.WebBase, o.Allowed, o.Admins
	p.Restored, p.ReplyInterval = o.Restored, o.ReplyInterval
	p.Now, p.Rand, p.Log = o.Now, o.Rand, o.Log
}

// thumbnailLoop returns a function that stores the thumbnails of new files until its context ends. Without
// Thumbs, the function does nothing.
func (o Options) thumbnailLoop(p botparts.Parts) func(context.Context) {
	return func(ctx context.Context) {
		if o.Thumbs == nil {
			return
		}
		job := ingest.Thumbnails{Download: o.Thumbs.Thumb, ReadFile: o.ReadFile, Store: p.Library.SetThumb}.Job()
		ingest.Run(ctx, &ingest.Listed{Due: p.Library.ThumbsDue, Changes: p.Library.Changed}, p.Log, job)
	}
}

func setDefaults(p *botparts.Parts) {
	p.Postponed = cmp.Or[botparts.Postponed](p.Postponed, noPostponed{})
	p.Summaries = cmp.Or[botparts.Summaries](p.Summaries, noSummaries{})
	p.SegmentSets = cmp.Or[botparts.SegmentSets](p.SegmentSets, noSegmentSets{})
	p.BotFolders = cmp.Or[botparts.BotFolders](p.BotFolders, noBotFolders{})
	p.AppLogins = cmp.Or[botparts.AppLogins](p.AppLogins, noAppLogins{})
	p.Keeper = cmp.Or[botparts.Keeper](p.Keeper, noKeeper{})
	p.ChatLanguage = func(context.Context, int64) (string, string, error) { return "", "", nil }
	p.HouseOf = func(context.Context, int64) botparts.House { return botparts.House{} }
	p.HTTPSOrigin = func() string { return "" }
	p.SetReadsAs = func(context.Context, int32, string) error { return nil }
	if p.StoreFile == nil {
		p.StoreFile = func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
			return p.Storage.Store(ctx, chat, f.Message, f.Document, f.Random)
		}
	}
	if p.AnswerCodeToWatch == nil {
		p.AnswerCodeToWatch = func(context.Context, int32, int32, int) (teleplay.LoginCode, error) {
			return teleplay.LoginCode{}, unknownButton
		}
	}
	if p.EmptyTrash == nil {
		p.EmptyTrash = func(context.Context, int32) error {
			return unknownButton
		}
	}
}

func withDefaultSettings(p botparts.Parts) botparts.Parts {
	if p.Now == nil {
		p.Now = time.Now
	}
	if p.Rand == nil {
		p.Rand = func(b []byte) { rand.Read(b) }
	}
	if p.Log == nil {
		p.Log = slog.New(slog.DiscardHandler)
	}
	p.Admins = teleplay.Administrators(p.Admins, p.Allowed)
	p.WebBase = strings.TrimSuffix(p.WebBase, "/")
	return p
}

// noPostponed has no postponed file, and takes none.
type noPostponed struct{}

func (noPostponed) Postpone(context.Context, teleplay.Update, time.Time, time.Time) error {
	return errors.ErrUnsupported
}

func (noPostponed) NextPostponed(context.Context) (teleplay.PostponedFile, error) {
	return teleplay.PostponedFile{}, teleplay.ErrNotFound
}

// noSummaries begins no summary, and refuses the buttons of earlier ones.
type noSummaries struct{}

func (noSummaries) Begin(context.Context, int64, int32) (bool, error) {
	return false, nil
}

func (noSummaries) Unfinished(context.Context) ([]teleplay.Summary, error) {
	return nil, nil
}

func (noSummaries) Update(context.Context, teleplay.Summary) error {
	return nil
}

func (noSummaries) Finish(context.Context, int64) error {
	return nil
}

func (noSummaries) Totals(context.Context, teleplay.Summary) (int, []teleplay.SkippedFile, error) {
	return 0, nil, unknownButton
}

func (noSummaries) Files(context.Context, teleplay.Summary) ([]teleplay.File, error) {
	return nil, unknownButton
}

func (noSummaries) Move(context.Context, teleplay.Summary, int32) (int, error) {
	return 0, unknownButton
}

// noSegmentSets finds no pieces, and refuses to join or separate files.
type noSegmentSets struct{}

func (noSegmentSets) Of(context.Context, int32, int32) (pieces.Set, error) {
	return pieces.Set{}, nil
}

func (noSegmentSets) Join(context.Context, int32, int32, int) (teleplay.File, error) {
	return teleplay.File{}, unknownButton
}

func (noSegmentSets) Separate(context.Context, int32, int32) ([]teleplay.File, error) {
	return nil, unknownButton
}

func (noSegmentSets) IsMetadata(context.Context, int32, string, int64) (bool, error) {
	return false, nil
}

// noBotFolders lets nobody choose a folder.
type noBotFolders struct{}

func (noBotFolders) Get(context.Context, int32) (teleplay.BotFolder, error) {
	return teleplay.BotFolder{}, nil
}

func (noBotFolders) Set(context.Context, int32, int32) error {
	return unknownButton
}

// noAppLogins lets nobody choose a profile.
type noAppLogins struct{}

func (noAppLogins) Profiles(context.Context, int32) ([]teleplay.Profile, error) {
	return nil, nil
}

func (noAppLogins) Approve(context.Context, int32, int32, int32) (teleplay.LoginCode, error) {
	return teleplay.LoginCode{}, unknownButton
}

// noKeeper keeps nothing at home.
type noKeeper struct{}

func (noKeeper) List(context.Context, athome.Person) ([]athome.Status, error) {
	return nil, nil
}

func (noKeeper) Add(context.Context, athome.Person, athome.Target) (athome.Status, error) {
	return athome.Status{}, unknownButton
}

func (noKeeper) Remove(context.Context, athome.Person, int32) error {
	return unknownButton
}

func (noKeeper) Limit(context.Context) (athome.Limit, error) {
	return athome.Limit{}, nil
}

func (noKeeper) Targets(teleplay.File) []athome.Target {
	return nil
}
