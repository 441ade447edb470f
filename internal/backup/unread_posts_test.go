package backup

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// hidingChannel takes all posts, but shows none while it hides them.
type hidingChannel struct {
	*memoryChannel
	hides atomic.Bool
}

func (c *hidingChannel) Posts(ctx context.Context, ids []int32) ([]teleplay.Post, error) {
	if c.hides.Load() {
		return nil, nil
	}
	return c.memoryChannel.Posts(ctx, ids)
}

func TestUnreadablePostsAreReplacedLessAndLessOften(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pass(time.Until(lastNight(time.Now()).AddDate(0, 0, 1).Add(time.Hour)))
		l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
		channel := &hidingChannel{memoryChannel: l.channel}
		l.addFiles(1)
		k, _ := l.leadWith(t.Context(), func(o *Options) { o.Channel = channel })
		pass(10 * time.Minute)
		channel.hides.Store(true)
		pass(time.Hour) // the copies come after 1, 16 and 46 minutes
		if s := k.Status(); l.channel.files != 4 || l.channel.last != 9 || !s.Failed || !strings.Contains(s.Cause, "cannot read its new posts") {
			t.Errorf("the channel has %d copies among %d posts, want 4 and 9; the status is %+v", l.channel.files, l.channel.last, s)
		}
		channel.hides.Store(false)
		if pass(time.Hour); l.channel.files != 5 || k.Status().Failed {
			t.Errorf("after the block the channel has %d copies, want 5; the status is %+v", l.channel.files, k.Status())
		}
	})
}
