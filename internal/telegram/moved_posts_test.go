package telegram_test

import (
	"context"
	"testing"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// stalePool returns a pool with one bot that finds the addresses in l only by Relocate, whose calls it counts.
func stalePool(w *testTelegram, l *attachedLibrary, asked *int) *telegram.Pool {
	return w.connectedPool(1, func(o *telegram.Options) {
		l.setOptions(o)
		present := o.Locate
		o.Locate, o.Relocate = nil, func(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
			*asked++
			return present(ctx, key)
		}
	})
}

func TestPostThatWasSentAgain(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var l attachedLibrary
		asked := 0
		p, post := stalePool(w, &l, &asked), w.storedSegment()
		wantRead(t, p, post, "")
		if asked != 0 {
			t.Errorf("the library was asked %d times about a post that is in its place", asked)
		}
		gone := teleplay.Segment{Message: 77}
		wantRead(t, p, gone, "file_missing")
		l.add(w.storageChannel(), gone.Message, 0)
		wantRead(t, p, gone, "")
		if b, err := p.Thumb(t.Context(), gone.Message); len(b) == 0 {
			t.Errorf("Thumb gave no picture, and the error %v", err)
		}
	})
}

func TestPoolFollowsTheStorageChannel(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var l attachedLibrary
		old, next, bot := w.storageChannel(), w.newChannel(1), w.info.Bots[1].ID
		stays, moves, lost := w.storedSegment(), w.storedSegment(), w.storedSegment()
		l.add(next, -1, 1) // other bytes with the message id of stays
		l.add(next, moves.Message, 0)
		storage := posts.Storage{First: old.Peer, Later: []int64{next.Peer}}
		p := stalePool(w, &l, new(int))
		wantHealthy := func(want bool) {
			t.Helper()
			if state, c := p.Status()[0].State, p.Check(t.Context())[0]; (state == "ready") != want || (c.Problem == "") != want {
				t.Errorf("the bot is %s and has the problem %q; want it healthy: %t", state, c.Problem, want)
			}
		}

		old.setRole(bot, "none")
		wantRead(t, p, moves, "") // before the pool has heard of the move
		wantHealthy(false)
		p.SetStorage(storage)
		wantHealthy(true)
		old.setRole(bot, "admin")
		wantRead(t, p, stays, "")

		old.setRole(bot, "none")
		wantRead(t, p, lost, "channel_unavailable")
		wantRead(t, p, moves, "")
		wantHealthy(true)

		next.setRole(bot, "none")
		wantRead(t, p, l.add(next, lost.Message, 0), "channel_unavailable")
		wantHealthy(false)
	})
}
