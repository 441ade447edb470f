package server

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
		storage := soleStorage{leader: &LeaderTasks{Backups: backup.NewScheduler(backup.Options{})}} // it has no channel, so a deletion would panic
		if gone, err := storage.Delete(ctx, []int32{1}); len(gone) > 0 || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("Delete returns %v and the error %v, want that it waits", gone, err)
		}
	})
}
