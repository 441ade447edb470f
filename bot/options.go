package bot

import (
	"context"
	"crypto/rand"
	"log/slog"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
)

// Options configures a bot. Feed, Talk, Storage, Thumbs, Library, Share and WebBase are required.
type Options struct {
	Feed    Feed
	Talk    Talk
	Storage Storage
	Thumbs  Thumbs
	Library Library
	// Share returns the public link of a user's file. It makes the link if the file has none.
	Share func(ctx context.Context, user, file int32) (url string, err error)
	// ReadFile returns all bytes of a small file. The bot makes a thumbnail from them if the file is a
	// photo for which Telegram has none; nil = the bot makes no thumbnails.
	ReadFile func(ctx context.Context, f teleplay.File) ([]byte, error)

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
