package library

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// slowPaths lists a folder when done is closed.
type slowPaths struct {
	Paths
	begun atomic.Int32
	done  chan struct{}
}

func (p *slowPaths) List(context.Context, int32, []string) ([]paths.Entry, error) {
	p.begun.Add(1)
	<-p.done
	return nil, nil
}

func TestFewFoldersAreListedAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		slow := &slowPaths{done: make(chan struct{})}
		view := &View{library: New(Options{Services: Services{Paths: slow}}).Unprepared()}
		var lists sync.WaitGroup
		for range 5 {
			lists.Go(func() { _, _ = view.Path(t.Context(), nil, true) })
		}
		synctest.Wait()
		atOnce := slow.begun.Load()
		close(slow.done)
		if lists.Wait(); atOnce != maxListings || slow.begun.Load() != 5 {
			t.Errorf("%d lists have run at once, and %d of 5 in all", atOnce, slow.begun.Load())
		}
	})
}
