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

// A move ends the attachment of the storage channel, and takes along only the files that the library has. So people's
// posts must have been read first. A channel that cannot be read stops no move.

var errUnreadPosts = teleplay.Fail(teleplay.ErrConflict, "channel_scanning",
	"TelePlay has not read all posts of the present storage channel yet, so a move would leave files behind. Try again when its scan has ended.")

// newPostsWait is how long a move waits until the newest posts have become files.
const newPostsWait = 5 * time.Second

// followedChannel returns the attachment of a channel if it can be read, and otherwise the zero value.
func followedChannel(ctx context.Context, db *catalog.DB, channel int64) (attach.Followed, error) {
	all, err := db.Channels.Followed(ctx)
	for _, c := range all {
		if c.TelegramID == channel && !c.Detached && (c.State == attach.Ready || c.State == attach.Scanning) {
			return c, err
		}
	}
	return attach.Followed{}, err
}

// waitForPeoplesPosts fails if a move to a channel would leave files behind that the library is about to get.
func (p *ChannelParts) waitForPeoplesPosts(ctx context.Context, to int64) error {
	for end := time.Now().Add(newPostsWait); ; {
		c, err := followedChannel(ctx, p.leader.DB, p.storage.Current())
		if err != nil || c.ID == 0 || c.TelegramID == to {
			return err
		}
		if c.IsCrawling() { // that may take hours, and a new scan is fast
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

// hasNewFiles reports whether people may have posted files since a channel was last read. Other errors than a wait can
// last for days, so they count as no.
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

// checkScanAtStart is waitForPeoplesPosts for a leader whose parts do not run yet.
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
