package access_test

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
)

// The clock stands still in this test, so the regular update of the access lists cannot make it pass.
func TestLeaderNoticesAnEndedSessionAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLeader(t)
		viewer := l.logIn(tv).Viewer
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		defer running.Wait()
		defer stop()
		running.Go(func() { l.checker.Run(ctx) })
		synctest.Wait()
		if l.checker.HasEnded(viewer) {
			t.Fatal("a new login session counts as ended")
		}
		l.ok(l.db.EndSession(ctx, viewer.User.ID, viewer.Session))
		synctest.Wait()
		if !l.checker.HasEnded(viewer) {
			t.Error("the leader still accepts a login session that has ended in the library")
		}
	})
}
