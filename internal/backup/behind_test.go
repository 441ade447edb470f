package backup

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// unboundedChannel does not say where its posts end, until it is mended.
type unboundedChannel struct {
	*fileChannel
	mended atomic.Bool
}

func (c *unboundedChannel) PostIDBound(ctx context.Context) (int32, error) {
	if !c.mended.Load() {
		return 0, teleplay.ErrUnavailable
	}
	return c.fileChannel.PostIDBound(ctx)
}

func TestARestoredLeaderPostsNothingBeforeItHasComparedTheChannel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old, c := libraryWithCopies(t)
		restored, channel := c.restore(t, KeyOf(old.state())), &unboundedChannel{fileChannel: c}
		check(t, restored.BeginGeneration(t.Context(), 0, time.Now(), false))
		copies, _ := old.find()
		check(t, restored.AddRuns(t.Context(), ComparedRun(copies[0].Made, 1)))
		k := NewScheduler(restored.options(func(o *Options) { o.Channel = channel }))
		k.StopIfBehind()
		go func() { _ = k.Run(t.Context()) }()

		before := c.files
		if pass(time.Hour); !k.IsComparing() || c.files != before {
			t.Errorf("comparing: %v, after %d new copies", k.IsComparing(), c.files-before)
		}
		channel.mended.Store(true)
		if pass(2 * checkInterval); k.IsComparing() || c.files == before {
			t.Errorf("comparing: %v, after %d new copies", k.IsComparing(), c.files-before)
		}
	})
}
