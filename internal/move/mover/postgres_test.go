package mover_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestMoveWithPostgres also shows that a missing file needs its original only while it does not wait for new posts.
func TestMoveWithPostgres(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	server := must(pgtest.Start())
	defer server.Close()
	inDatabase(t, server.URL("postgres"), func(w *world) {
		ctx, db := t.Context(), w.db
		plain, mixed, lost := w.add(5), w.keep(w.add(6, maxPost+1)), w.add(7, 8)
		w.deletePost(first, mixed.Segments[1].Message)
		w.deletePost(first, lost.Message)
		if sample := must(db.PostChecks.Sample(ctx, first, 10)); len(sample) != 3 {
			t.Errorf("the sample of the channel is %v, want one post of each file", sample)
		}
		w.start(second)
		func() {
			w.mu.Unlock()
			defer w.mu.Lock()
			wait.Until(t, "the end of the move", func() bool { return must(w.Status(ctx)).State == move.Done })
			must(w.Preview(ctx, third))
		}()
		w.stop()
		w.wantStatus(move.Done, 2, 0, 1)
		survivor := w.now(lost).Segments[1].Address
		if survivor.Channel != second {
			t.Fatalf("the surviving post of the lost file is at %+v", survivor)
		}
		w.deletePost(second, survivor.Message) // wantPosted knows only whole files
		w.wantPosted(plain, mixed)
		if list, _, err := w.Lost(ctx, w.user, 1, 10); len(list) != 1 {
			t.Errorf("the lost files are %v (%v)", list, err)
		}
		for _, want := range []sources.State{sources.New, sources.Present} {
			if got := must(db.Sources.Check(ctx, w.user, 0, []sources.File{{Source: lost.Name, Size: lost.Size}}, true))[0]; got.State != want {
				t.Errorf("the original is %+v, want %v", got, want)
			}
			check(w.SendAgain(ctx, w.keep(lost)))
		}
	})
}
