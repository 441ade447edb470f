package bot

import (
	"context"
	"crypto/rand"
	"log/slog"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
)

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
}

func (o *Options) setDefaults() {
	if storage := o.Storage; o.StoreFile == nil {
		o.StoreFile = func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
			return storage.Store(ctx, chat, f.Message, f.Document, f.Random)
		}
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rand == nil {
		o.Rand = func(b []byte) { rand.Read(b) }
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	o.Admins = teleplay.Administrators(o.Admins, o.Allowed)
	o.WebBase = strings.TrimSuffix(o.WebBase, "/")
}
