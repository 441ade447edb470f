package access_test

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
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

func TestFollowerKeepsTheAllowedPeopleAfterAnError(t *testing.T) {
	var failure error
	follower := access.New(access.Options{
		Settings: access.Settings{Users: []int64{1}}, Now: func() time.Time { return time.Unix(1e9, 0) },
		CallLeader: func(_ context.Context, name string, _ []byte, response any) error {
			if name != "people" {
				return nil
			} else if failure != nil {
				return failure
			}
			return json.Unmarshal([]byte(`{"joined":[2]}`), response)
		},
	})
	check.OK(t, follower.Refresh(t.Context()))
	for _, failure = range []error{teleplay.ErrNotFound, teleplay.ErrUnavailable} {
		if err := follower.Refresh(t.Context()); !errors.Is(err, failure) || !follower.IsAllowed(teleplay.User{TelegramID: 2}) {
			t.Errorf("after the leader's error %q, the update gives %v, or the person is no longer allowed", failure, err)
		}
	}
}

// A node that may lead has settings of its own, which may differ from those of the leader.
func TestFollowerAgreesWithTheLeader(t *testing.T) {
	for _, own := range [][]int64{nil, {teleplay.Everybody}, {3}} {
		follower := access.New(access.Options{
			Settings: access.Settings{Users: own}, Now: func() time.Time { return time.Unix(1e9, 0) },
			CallLeader: func(_ context.Context, name string, _ []byte, response any) error {
				if name != "people" {
					return nil
				}
				return json.Unmarshal([]byte(`{"joined":[1,2],"chosen":1}`), response)
			},
		})
		check.OK(t, follower.Refresh(t.Context()))
		var got []bool
		for id := range int64(3) {
			user := teleplay.User{TelegramID: id + 1}
			got = append(got, follower.IsAllowed(user), follower.IsAdmin(user))
		}
		check.Equal(t, got, []bool{true, true, true, false, false, false})
	}
}
