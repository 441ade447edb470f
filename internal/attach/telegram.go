package attach

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// ErrNoAccess means that the bot is not in a channel. Telegram says the same about a channel that was deleted.
var ErrNoAccess = teleplay.Fail(teleplay.ErrConflict, "bot_not_in_channel",
	"The bot is not in this channel. Add it there as an administrator, and try again.")

// Telegram reads channels with the main bot. No method repeats a request. During a flood wait they send nothing, and
// fail with ErrUnavailable and the time that is left. Each fails with ErrNoAccess if the bot is not in the channel.
type Telegram interface {
	Describe(ctx context.Context, channel int64) (Description, error)
	// Glance asks for one post, whose answer also describes the channel. Results that Telegram has left out are zero.
	Glance(ctx context.Context, channel int64) (d Description, pts int32, err error)
	// IsAdmin reports whether a person has created or administers the channel.
	IsAdmin(ctx context.Context, channel, person int64) (bool, error)
	// Posts returns those of up to 200 posts that exist, in the order of their ids, and the channel's pts, which no
	// id exceeds. It leaves out posts that the bot has emptied. A sticker is a post without text and without a file.
	Posts(ctx context.Context, channel int64, ids []int32) (posts []teleplay.Post, pts int32, err error)
	// Changes returns what has happened in a channel after pts.
	Changes(ctx context.Context, channel int64, pts int32) (Changes, error)
	// NextTurn returns when and how much a scan may read, so that viewers get no flood wait.
	NextTurn() Turn
	// AwaitTurn waits up to some minutes until other background work may read so many posts. Scans mostly go first.
	// It does not wait for a few posts, or if ctx has a near deadline.
	AwaitTurn(ctx context.Context, ids int)
	// PausePosts makes the bot read no posts of any channel for a time, also for other purposes.
	PausePosts(time.Duration)
	// SetStorageLoss makes the bot leave the storage channel alone while the cause is Blocked. The methods above still read it.
	SetStorageLoss(Loss)
	// Listen sets the function that gets Telegram's updates about channels. It must not block.
	Listen(func(Event))
}

const (
	// MaxIDs is how many posts Telegram returns at once.
	MaxIDs = 200
	// ReadableIDs is how many of a channel's newest ids bots can read, as Telegram's users report.
	ReadableIDs = 1_000_000
)

// Turn allows one request for so many ids, from a time on.
type Turn struct {
	At  time.Time
	IDs int
}

// FloodWait is a wait that Telegram has demanded.
type FloodWait struct {
	End      time.Time
	ForPosts bool // true = it was the answer to Telegram.Posts
}

// Description is what Telegram says about a channel.
type Description struct {
	Title     string
	IsGroup   bool // Telegram calls large groups channels too
	Protected bool
}

// Changes is one page of a channel's events.
type Changes struct {
	Posts   []teleplay.Post // new and edited ones as they are now, in the order of their ids
	Deleted []int32         // none of them is in Posts
	PTS     int32           // after these changes
	More    bool
	TooLong bool // true = Telegram no longer has all events, so the channel must be scanned again
}

// Event says that a channel's posts or settings, or the bot's role in it, may have changed. Telegram loses some events.
type Event struct {
	Channel int64
	Title   string          // "" = not known
	AddedBy teleplay.Person // who has just added the bot or changed its rights; ID 0 = another kind of event
	Removed bool            // true = the bot is no longer in the channel
	Demoted bool            // true = some person is no longer an administrator
	Push    *Push           // if it is not nil, nothing else has changed
}

// Push is a change of posts that Telegram has sent by itself.
type Push struct {
	Changes
	After int32 // the channel's pts before the change
}
