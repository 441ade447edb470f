// Package botparts lists what the server gives the bot.
package botparts

import (
	"context"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Parts is what bot.New takes. Package catalogparts fills what the catalog provides, and
// internal/server/leader_parts.go the rest. Bot.Run fails if a part is nil, except Now, Rand and Log, which have defaults.
type Parts struct {
	Feed        Feed
	Talk        Talk
	Storage     Storage
	Library     Library
	Postponed   Postponed
	Summaries   Summaries
	SegmentSets SegmentSets
	BotFolders  BotFolders
	AppLogins   AppLogins
	Leaves      Leaves
	Keeper      Keeper
	Channels    Channels
	Rescue      Rescue
	// ChannelMessages is filled by bot.New.
	ChannelMessages *ChannelMessages

	Works       Works
	News        News
	WorkPicture func(ctx context.Context, user, work int32, name string) (teleplay.Thumb, error)
	Thumbnail   func(ctx context.Context, user, file int32) (teleplay.Thumb, error)

	// Share returns the public link of a user's file. It makes the link if the file has none.
	Share func(ctx context.Context, user, file int32) (url string, err error)
	// LinkURL returns the address of a public link; "" = the secret from which it was made is gone.
	LinkURL func(teleplay.Link) string
	// StoreFile posts the file of a message in the storage channel and returns this copy.
	// Telegram posts only once for each random id; a repeated call looks for the first copy.
	StoreFile func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error)
	// AnswerCodeToWatch is Library.AnswerCode for a login that may only watch.
	AnswerCodeToWatch func(ctx context.Context, id, user int32, match int) (teleplay.LoginCode, error)
	// EmptyTrash deletes everything in a user's trash for good.
	EmptyTrash func(ctx context.Context, user int32) error
	// SetReadsAs changes the Upload.ReadsAs of a file.
	SetReadsAs func(ctx context.Context, file int32, readsAs string) error
	// AddNotice stores a message that the bot must send, and that replies to none.
	AddNotice func(ctx context.Context, chat int64, m teleplay.Outgoing) error
	// ChatLanguage returns the language that a person has chosen, and the last one that Telegram has named; "" = none.
	ChatLanguage func(ctx context.Context, chat int64) (chosen, telegram string, err error)
	// Creator returns the person who owns the storage channel, or the zero value if Telegram does not name this person.
	Creator func(ctx context.Context) (teleplay.Person, error)
	// HouseOf returns the house in which a person has logged in last.
	HouseOf func(ctx context.Context, chat int64) House
	// HTTPSOrigin returns where the leader's house opens the web app with automatic HTTPS, or "" while that does not work.
	HTTPSOrigin func() string
	// SetCommandsIn is Talk.SetCommands for one language.
	SetCommandsIn func(ctx context.Context, language string, list []teleplay.Command) error
	// StorageChannels says in which channel Storage posts. It may be empty for a library that has never moved.
	StorageChannels posts.Storage
	// Restored is when the library was last restored or rebuilt; zero = never. The bot then gets older
	// messages again, and it may have handled them before.
	Restored time.Time

	Node    string
	WebBase string  // scheme and host of the web app, without a slash at the end
	Allowed []int64 // see teleplay.People.Users
	Admins  []int64 // see teleplay.People.Admins
	// ReplyInterval is the shortest time between two replies to one chat. If files arrive faster,
	// one reply can report several of them. 0 = no limit. Messages that the catalog does not store,
	// such as notices about delays, do not wait.
	ReplyInterval time.Duration
	NoCodes       bool // true = the bot creates no login codes that users type on a device, because LEGACY_APPS does not allow them

	Now  func() time.Time
	Rand func([]byte)
	Log  *slog.Logger
}

// House is the site of a person. It is the zero value if there is only one site.
type House struct {
	Site    string
	WebBase string // replaces Parts.WebBase; "" = that one is right
}

// Postponed stores the messages whose files the bot tries again later.
type Postponed interface {
	// Postpone stores a message together with its position in Telegram's updates, or changes when it is due.
	Postpone(ctx context.Context, u teleplay.Update, now, due time.Time) error
	// NextPostponed returns the message that is due first, or fails with ErrNotFound. A message
	// no longer counts when it has been handled.
	NextPostponed(ctx context.Context) (teleplay.PostponedFile, error)
}

// Summaries stores the summaries that replace the replies to many files. catalog/internal/chat describes the methods.
type Summaries interface {
	Begin(ctx context.Context, chat int64, first int32) (open bool, err error)
	Unfinished(ctx context.Context) ([]teleplay.Summary, error)
	Update(ctx context.Context, s teleplay.Summary) error
	Finish(ctx context.Context, chat int64) error
	Totals(ctx context.Context, s teleplay.Summary) (saved int, skipped []teleplay.SkippedFile, err error)
	Files(ctx context.Context, s teleplay.Summary) ([]teleplay.File, error)
	Move(ctx context.Context, s teleplay.Summary, folder int32) (int, error)
}

// SegmentSets joins and separates the pieces of split files. catalog/internal/chat describes the methods. The catalog
// joins a complete set by itself, when it adds the last piece.
type SegmentSets interface {
	Of(ctx context.Context, user, id int32) (pieces.Set, error)
	Join(ctx context.Context, user, id int32, seen int) (teleplay.File, error)
	Separate(ctx context.Context, user, id int32) ([]teleplay.File, error)
	IsMetadata(ctx context.Context, user int32, name string, size int64) (bool, error)
}

// BotFolders stores which folder receives the files of each person. catalog/internal/chat describes the methods. The
// catalog puts new files there by itself.
type BotFolders interface {
	Get(ctx context.Context, user int32) (teleplay.BotFolder, error)
	Set(ctx context.Context, user, folder int32) error
}

// AppLogins confirms the logins of other projects' apps. Such a login keeps its profile, so the person chooses it here.
type AppLogins interface {
	Profiles(ctx context.Context, user int32) ([]teleplay.Profile, error)
	// Approve confirms a login code for a profile, or for the user if profile is 0. The first answer counts.
	Approve(ctx context.Context, code, user, profile int32) (teleplay.LoginCode, error)
}

// Leaves stores a user's answer to the request of a login session to leave a child's profile.
type Leaves interface {
	AnswerLeave(ctx context.Context, user, session, number int32, answer teleplay.LeaveState) error
}

// Keeper adds, lists and ends what people keep at home; athome.Keeper describes the methods.
type Keeper interface {
	List(ctx context.Context, p athome.Person) ([]athome.Status, error)
	Add(ctx context.Context, p athome.Person, t athome.Target) (athome.Status, error)
	Remove(ctx context.Context, p athome.Person, id int32) error
	Limit(ctx context.Context) (athome.Limit, error)
	Targets(f teleplay.File) []athome.Target
}

// Works reads the films, series and albums that a user sees. catalog/internal/workstore describes the methods.
type Works interface {
	All(ctx context.Context, user int32, kind teleplay.WorkKind, search string) ([]works.Listed, error)
	List(ctx context.Context, user int32, q works.Query) (works.Page, error)
	View(ctx context.Context, user, id int32) (works.View, error)
	Outlines(ctx context.Context, user int32, ids []int32) (map[int32]works.Outline, error)
	Files(ctx context.Context, user int32, ids []int32) (map[int32]works.ViewFile, error)
}

// News reads the announcements of new episodes, and turns them on and off. catalog/internal/news describes the methods.
type News interface {
	Describe(ctx context.Context, user int32, files []int32) ([]works.News, error)
	Wanted(ctx context.Context, user int32) (bool, error)
	SetWanted(ctx context.Context, user int32, wanted bool) error
}
