package library

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestFewFoldersAreListedAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		db, done := dbtest.Open(t), make(chan struct{})
		begun := dbtest.Count(t, db, "list a path")
		dbtest.Before(t, db, "list a path", func(context.Context) error { <-done; return dbtest.ErrSkip })
		view := &View{library: New(Options{}).Unprepared(), catalog: db}
		var lists sync.WaitGroup
		for range 5 {
			lists.Go(func() { _, _ = view.Path(t.Context(), nil, true) })
		}
		synctest.Wait()
		atOnce := begun.Load()
		close(done)
		if lists.Wait(); atOnce != maxListings || begun.Load() != 5 {
			t.Errorf("%d lists have run at once, and %d of 5 in all", atOnce, begun.Load())
		}
	})
}
