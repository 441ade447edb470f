package postqueue

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// albumSize is the number of posts in a full album.
const albumSize = 10

func postResult(err error) func() error { return func() error { return err } }

func TestShortWaitAfterSlowPostsGivesAShortInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var q Queue
		for range 3 {
			_ = q.PostLater(t.Context(), postResult(nil))
			time.Sleep(15 * time.Second)
		}
		_ = q.PostLater(t.Context(), postResult(tgerr.New(420, "FLOOD_WAIT_1")))
		if got := q.Interval(); got < time.Second || got > 2*time.Second {
			t.Errorf("the interval is %v after a wait of 1 s, want a little more than 1 s", got)
		}
	})
}

func TestRefusedAlbumCanBeRepeatedSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := Queue{learned: 3 * time.Second, learnedAt: time.Now()}
		_ = q.PostNow(t.Context(), albumSize, postResult(tgerr.New(400, "FILE_REFERENCE_EXPIRED")))
		if err := q.PostNow(t.Context(), albumSize, postResult(nil)); err != nil {
			t.Errorf("the post after a refused album: %v", err)
		}
		if err := q.PostNow(t.Context(), 1, postResult(nil)); !errors.As(err, new(errpolicy.PausedError)) {
			t.Errorf("the post after an album returns %v, want a pause", err)
		}
	})
}

func TestCancelledPostLeavesTheQueue(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		q := Queue{next: time.Now().Add(5 * time.Second)}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		first := make(chan error, 1)
		go func() { first <- q.PostLater(ctx, postResult(nil)) }()
		synctest.Wait()
		if second := q.PostLater(t.Context(), postResult(nil)); second != nil || !errors.Is(<-first, context.DeadlineExceeded) {
			t.Errorf("the first post was made, or the second one returns %v", second)
		}
	})
}
