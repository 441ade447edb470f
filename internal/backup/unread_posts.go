package backup

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A channel that Telegram has blocked may take posts, and then hide them. They look deleted, so the Scheduler would
// replace them every minute.

var errUnreadable = teleplay.Fail(teleplay.ErrUnavailable, "",
	"The bot cannot read its new posts in the storage channel. Telegram may have blocked the channel, or another program deletes them.")

// maxUnreadPause limits the pause after unread posts.
const maxUnreadPause = 4 * time.Hour

// unreadPosts counts the new posts in a row that the bot has not read again.
type unreadPosts struct {
	count   int
	retryAt time.Time
}

func (u *unreadPosts) add(now time.Time) {
	u.retryAt = now.Add(sleep.Backoff(u.count, retryPause, maxUnreadPause))
	u.count++
}

// listNewCopy adds a copy to the list. It fails if the channel answers without that copy.
func (s *Scheduler) listNewCopy(ctx context.Context, id int32, now time.Time) error {
	before := s.readings
	s.newLists.retryAt = time.Time{}
	s.checkList(ctx)
	if s.readings > before && !slices.Contains(idsOf(s.copies), id) {
		s.newCopies.add(now)
		return errUnreadable
	}
	s.newCopies = unreadPosts{}
	return nil
}
