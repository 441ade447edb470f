package athome_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var errNoRoom = teleplay.Fail(teleplay.ErrConflict, "no_room", "")

// slowPlanner has room for one file. It answers only when the test lets it.
type slowPlanner struct {
	athome.Planner
	keeps interface {
		Files(context.Context) ([]teleplay.File, error)
	}
	answer chan struct{}
}

func (p slowPlanner) Fit(ctx context.Context, _ string, files []teleplay.File) error {
	kept, err := p.keeps.Files(ctx)
	if <-p.answer; len(kept)+len(files) > 1 {
		return errNoRoom
	}
	return err
}

func (slowPlanner) Progress(string, []teleplay.File) athome.Progress { return athome.Progress{} }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestTwoKeepsAtOnceDoNotExceedTheLimit(t *testing.T) {
	needs.RaceDetector(t)
	url, err := sqlitetest.Create(t.TempDir())
	must(t, err)
	synctest.Test(t, func(t *testing.T) {
		ctx := t.Context()
		db, err := catalog.Open(ctx, catalog.Options{URL: url})
		must(t, err)
		defer db.Close()
		planner := slowPlanner{keeps: db.Keeps, answer: make(chan struct{})}
		keeper, results := athome.New(athome.Options{Catalog: db.Keeps, Whereabouts: db.Whereabouts, Planner: planner}), make(chan error)
		for n := int32(1); n <= 2; n++ {
			user, err := db.SaveUser(ctx, teleplay.Person{ID: int64(n)})
			must(t, err)
			f, err := db.AddFile(ctx,
				teleplay.Upload{File: teleplay.File{User: user.ID, Message: n, Name: "Film.mkv", Kind: teleplay.Video, Size: 1}, Chat: int64(n), Source: n})
			must(t, err)
			go func() {
				_, err := keeper.Add(ctx, athome.Person{User: user.ID}, athome.Target{File: f.ID})
				results <- err
			}()
			synctest.Wait()
		}

		ended, cancel := context.WithCancel(ctx)
		cancel()
		if _, err := keeper.Add(ended, athome.Person{}, athome.Target{}); !errors.Is(err, context.Canceled) {
			t.Errorf("a cancelled request that waits for its turn got the error %v", err)
		}
		close(planner.answer)
		if a, b := <-results, <-results; (a != nil) == (b != nil) || !errors.Is(errors.Join(a, b), errNoRoom) {
			t.Errorf("the requests got the errors %v and %v, want one refusal", a, b)
		}
	})
}
