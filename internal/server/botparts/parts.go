// Package botparts lists what the server gives the bot.
package botparts

import (
	"context"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Parts is what bot.New takes. Bot.Run fails if a part is nil, except Now, Rand and Log, which have defaults.
type Parts struct {
	Catalog  *catalog.DB
	Feed     Feed
	Talk     Talk
	Storage  Storage
	Keeper   *athome.Keeper
	Channels Channels
	Rescue   Rescue
	// ChannelMessages is filled by bot.New.
	ChannelMessages *ChannelMessages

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
	WebBase string // replaces Parts.WebBase; "" = that one is right
}
