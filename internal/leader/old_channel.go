package leader

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// errUnreadPosts refuses a move to another storage channel while people have posted files in the old channel that are not in the library yet.
// The move copies only the library's files, so the others would be left behind. If the old channel cannot be read at all, the move is allowed.

var errUnreadPosts = teleplay.Fail(teleplay.ErrConflict, "channel_scanning",
	"TelePlay has not read all posts of the present storage channel yet, so a move would leave files behind. Try again when its scan has ended.")

// newPostsWait limits how long a move to another storage channel waits until the library has the files that people have just posted in the old one.
const newPostsWait = 5 * time.Second

// followedChannel returns a channel's record if the channel is attached and readable, and otherwise the zero value.
func followedChannel(ctx context.Context, db *catalog.DB, channel int64) (attach.Followed, error) {
	all, err := db.Channels.Followed(ctx)
	for _, c := range all {
		if c.TelegramID == channel && !c.Detached && (c.State == attach.Ready || c.State == attach.Scanning) {
			return c, err
		}
	}
	return attach.Followed{}, err
}

// waitForPeoplesPosts waits until the files that people have posted in the current storage channel are in the library.
// It fails with errUnreadPosts if that takes longer than newPostsWait. The "to" argument is the storage channel to which the library is about to move.
func (p *ChannelParts) waitForPeoplesPosts(ctx context.Context, to int64) error {
	for end := time.Now().Add(newPostsWait); ; {
		c, err := followedChannel(ctx, p.leader.DB, p.storage.Current())
		if err != nil || c.ID == 0 || c.TelegramID == to {
			return err
		}
		// The weekly background scan is running, and may take hours. Replace it with a fast scan.
		if c.IsCrawling() {
			if err := p.channels.Scan(ctx, teleplay.User{ID: c.User}, c.ID); err != nil {
				return err
			}
		}
		if !c.IsScanning() && !p.hasNewFiles(ctx, c) {
			return nil
		}
		if !time.Now().Before(end) {
			return errUnreadPosts
		}
		if err := sleep.For(ctx, time.Second); err != nil {
			return err
		}
	}
}

// hasNewFiles reports whether people might have posted files in c since TelePlay last read that channel. If Telegram's rate limit (a flood wait) prevents
// the check, it returns true. For other errors it returns false, because they can last for days, and true would block the move to another storage channel.
func (p *ChannelParts) hasNewFiles(ctx context.Context, c attach.Followed) bool {
	ctx, cancel := context.WithTimeout(ctx, newPostsWait)
	defer cancel()
	changes, err := p.channels.Telegram().Changes(ctx, c.TelegramID, c.PTS)
	if e, ok := errors.AsType[*teleplay.Error](err); ok {
		return e.FloodWait
	}
	isPeoples := func(post teleplay.Post) bool { return post.Media != nil && !ingest.IsOwnPost(post) }
	return changes.More || changes.TooLong || slices.ContainsFunc(changes.Posts, isPeoples)
}

// checkScanAtStart checks the storage channel that the library is about to leave. It fails if that is readable, but not yet fully scanned for people's files.
// A switch through TELEGRAM_NEW_CHANNEL_ID uses it instead of waitForPeoplesPosts, because that switch happens before the ChannelParts exist.
func checkScanAtStart(ctx context.Context, db *catalog.DB, o Options, from int64) error {
	c, err := followedChannel(ctx, db, from)
	if err != nil || c.State != attach.Scanning {
		return err
	}
	tg := o.Bots.Options
	tg.Channel = from
	if settings.CheckBot(ctx, tg, o.Settings.BotToken, false).LacksRights {
		return nil
	}
	e := *errUnreadPosts
	e.Hint = "start without this setting, and move on the Server page"
	return &e
}
