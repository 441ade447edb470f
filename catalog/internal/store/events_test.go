package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestEvents(t *testing.T) { catalogtest.Run(t, testEvents) }

func testEvents(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.Equal(t, tc.RevOf(t, tc.A), int64(0))
	check.Equal(t, tc.EventsSince(t, tc.A, 0), []teleplay.Event(nil))
	tc.NewFile(t, tc.B, "another's", 0)
	check.Equal(t, tc.RevOf(t, tc.A), int64(0))
	folder := tc.NewFolder(t, tc.A, "Films", 0)
	file := tc.NewFile(t, tc.A, "x", folder)
	check.Must(tc.SaveProgress(ctx, tc.A, file.ID, teleplay.ProgressUpdate{Position: 1}))(t)
	s := tc.LogIn(t, tc.A)
	check.OK(t, tc.EndSession(ctx, tc.A, s.ID))
	check.Equal(t, tc.EventsSince(t, tc.A, 0), []teleplay.Event{
		{Kind: "folder", Action: "added", ID: folder}, {Kind: "file", Action: "added", ID: file.ID},
		{Kind: "progress", Action: "changed", ID: file.ID}, {Kind: "session", Action: "ended", ID: s.ID},
	})
	check.Equal(t, tc.RevOf(t, tc.A), int64(4))
	check.Equal(t, len(tc.EventsSince(t, tc.A, 3)), 1)
	check.Equal(t, len(tc.EventsSince(t, tc.A, 4)), 0)
	events, complete, err := tc.Events(ctx, tc.A, 1, 2)
	if err != nil || !complete || len(events) != 2 || events[0].Rev != 2 || events[1].Rev != 3 {
		t.Fatalf("Events returned %+v, complete = %v and error %v, want the events 2 and 3", events, complete, err)
	}
	for _, unknown := range []int64{5, -1} {
		_, complete, err := tc.Events(ctx, tc.A, unknown, 10)
		if complete || err != nil {
			t.Fatalf("Events after the unknown event number %d returned complete = %v and error %v, want false and no error", unknown, complete, err)
		}
	}
	_, _, err = tc.Events(ctx, 77, 0, 10)
	check.Error(t, err, teleplay.ErrNotFound, "")
}

// The catalog keeps the last 10,000 events of each user. A client that asks for older events learns
// that they are missing.
func TestEventsKept(t *testing.T) { catalogtest.Run(t, testEventsKept) }

func testEventsKept(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	tc.NewFolder(t, tc.A, "first", 0)
	tc.NewFolder(t, tc.B, "another's", 0)
	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE users SET rev = 9999 WHERE telegram_id = 1001`) // as if the user already had 9,999 events
	kept := func(after int64) (revs []int64) {
		t.Helper()
		events, complete, err := tc.Events(ctx, tc.A, after, 20_000)
		check.OK(t, err)
		for _, e := range events {
			revs = append(revs, e.Rev)
		}
		if !complete {
			revs = append(revs, -1)
		}
		return revs
	}
	tc.NewFolder(t, tc.A, "second", 0)
	check.Equal(t, kept(0), []int64{1, 10_000})
	tc.NewFolder(t, tc.A, "third", 0)
	check.Equal(t, kept(0), []int64{10_000, 10_001, -1})
	check.Equal(t, kept(1), []int64{10_000, 10_001})
	check.Equal(t, len(tc.EventsSince(t, tc.B, 0)), 1)
}

func TestChanged(t *testing.T) { catalogtest.Run(t, testChanged) }

func testChanged(t *testing.T, tc *catalogtest.Catalog) {
	changed := tc.Changed()
	_, err := tc.AddFolder(t.Context(), tc.A, "x", 77)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Must(tc.Files(t.Context(), tc.A, teleplay.FileQuery{}))(t)
	select {
	case <-changed:
		t.Fatal("the channel of Changed was closed without a commit")
	default:
	}
	tc.NewFolder(t, tc.A, "x", 0)
	<-changed
	select {
	case <-tc.Changed():
		t.Fatal("after a commit, Changed returned a channel that is already closed")
	default:
	}
}
