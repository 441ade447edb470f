package leader

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/backup"
)

// TestNoDeletesBeforeALeaderIsAlone uses a Scheduler that has not read the pinned post yet.
func TestNoDeletesBeforeALeaderIsAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		// It has no channel, so a deletion would panic.
		storage := guardedStorage{splitBrainGuard: splitBrainGuard{backups: backup.NewScheduler(backup.Options{})}}
		if gone, err := storage.Delete(ctx, []int32{1}); len(gone) > 0 || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("Delete returns %v and the error %v, want that it waits", gone, err)
		}
	})
}
