package bot

import (
	"context"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configure a Bot. Only Now, Rand and Log may be nil.
type Options struct {
	Catalog  *catalog.DB
	Feed     Feed
	Talk     Talk
	Storage  Storage
	Keeper   *athome.Keeper
	Channels Channels
	Rescue   Rescue

	// FileAdded is told of each file that the bot has added to the library.
	FileAdded func(teleplay.File)
	// Share returns the public link of a user's file. It makes the link if the file has none.
	Share func(ctx context.Context, user, file int32) (url string, err error)
	// LinkURL returns the address of a public link; "" = the secret from which it was made is gone.
	LinkURL func(teleplay.Link) string
	// StoreFile posts the file of a message in the storage channel and returns this copy.
	// Telegram posts only once for each random id; a repeated call looks for the first copy.
	StoreFile func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error)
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
	WebBase string // replaces Options.WebBase; "" = that one is right
}

// Feed delivers the messages that people send to the bot, and tells which buttons they press.
type Feed interface {
	Updates() <-chan teleplay.Update
	Presses() <-chan teleplay.Press
}

// Talk sends messages to private chats and answers pressed buttons. Telegram sends only one message
// for each random id.
type Talk interface {
	Send(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) (message int32, err error)
	Edit(ctx context.Context, chat int64, message int32, m teleplay.Outgoing) error
	Answer(ctx context.Context, query int64, text string, alert bool) error
	SetCommands(ctx context.Context, list []teleplay.Command) error
}

// Storage is the storage channel, which keeps the files.
type Storage interface {
	// StoreAlbum posts the files of up to 100 messages in the storage channel and returns the
	// copies by random id. Some copies may be missing in the result; Options.StoreFile finds them.
	StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error)
	// Keeps returns false if the message is no longer in the channel, or if Telegram will delete
	// it.
	Keeps(ctx context.Context, message int32) (bool, error)
	// Delete deletes up to 100 messages from the storage channel. It returns those that are gone,
	// even if it fails at another message.
	Delete(ctx context.Context, messages []int32) (gone []int32, err error)
	// OtherProgram reports whether this process has noticed that another program uses the same bot.
	OtherProgram() bool
}

// Channels lists and attaches a person's channels; follow.Service describes the methods.
type Channels interface {
	List(ctx context.Context, user teleplay.User) ([]attach.Channel, []attach.Candidate, error)
	Attach(ctx context.Context, user teleplay.User, r attach.Request) (attach.Channel, error)
}

// Rescue is what people can do in the chat after the loss of a channel.
type Rescue interface {
	// IsStorageLost is true from the first refusal on.
	IsStorageLost(ctx context.Context) bool
	// PreviewMove and StartMove fail unless the person administers the channel. A move that starts ends the bot's context.
	PreviewMove(ctx context.Context, person, channel int64) (move.Preview, error)
	StartMove(ctx context.Context, person, channel int64) error
	// CountTrashedLastCopies counts the last copies in a user's trash.
	CountTrashedLastCopies(ctx context.Context, user int32) (int, error)
	// SendLastCopies starts to send all of a user's last copies to the storage channel, and counts them.
	SendLastCopies(ctx context.Context, user teleplay.User) (int, error)
}
