package mover

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	lookEvery   = time.Second      // how often a resting worker looks which nodes answer
	probeEvery  = time.Minute      // how often it asks a channel that has refused the bot
	roundEvery  = 10 * time.Minute // a former channel that is attached can bring further files
	reviewEvery = 6 * time.Hour    // lost files are also looked for when nothing seems to have changed
	// The pause after a failure doubles up to maxPause. For one file it doubles up to maxFilePause, because each try may upload it.
	firstPause, maxPause, maxFilePause = time.Second, time.Minute, time.Hour
)

// worker has the state of one call of Run. Nothing of it must survive a crash.
type worker struct {
	*Mover
	storage  posts.Storage
	nodes    []string // this and complete are what Home.Nodes said when the round began
	complete bool
	refused  []int64             // the former channels that have refused the bot since the last review began
	reviewAt time.Time           // when a round must also look for the lost files
	next     time.Time           // when the next round is due
	failed   map[int32]failure   // by the ids of files
	streak   int                 // how many files in a row have failed because of Telegram or a node
	strays   map[int64]time.Time // since when the drafts with these random ids have had neither a file nor a post
}

type failure struct {
	count   int
	retryAt time.Time
	problem string
}

// Run gives files their new posts until ctx ends.
func (m *Mover) Run(ctx context.Context) {
	w := &worker{Mover: m, failed: map[int32]failure{}, strays: map[int64]time.Time{}}
	m.problem.Store("")
	if s, _ := m.o.Catalog.Status(ctx); s.Left > 0 && s.Moved == 0 {
		m.o.BackUpSoon() // the move may take days
	}
	for failures := 0; ctx.Err() == nil; {
		switch err := w.round(ctx); {
		case err == nil:
			failures = 0
			w.rest(ctx)
		case ctx.Err() == nil && !errors.Is(err, errOutdated):
			pause := sleep.Backoff(failures, firstPause, maxPause)
			failures++
			m.problem.Store(explain(err))
			m.o.Log.Warn("giving files new posts failed, retrying", "err", err, "retry_in", pause)
			sleep.For(ctx, pause)
		}
	}
}

// dueAt asks for a round at this time or earlier.
func (w *worker) dueAt(t time.Time) {
	w.next = teleplay.Earlier(w.next, t)
}

// isOutdated reports whether something has happened that a new round must see.
func (w *worker) isOutdated() bool {
	nodes, complete := w.o.Home.Nodes()
	return len(w.asked) > 0 || complete != w.complete || !slices.Equal(nodes, w.nodes)
}

// rest waits until a round is due.
func (w *worker) rest(ctx context.Context) {
	probed := time.Now()
	for time.Now().Before(w.next) && !w.isOutdated() && sleep.For(ctx, lookEvery) == nil {
		if time.Since(probed) < probeEvery {
			continue
		}
		probed = time.Now()
		if still, err := w.refusedOf(ctx, w.refused); err == nil && len(still) < len(w.refused) {
			w.reviewAt = time.Time{}
			return
		}
	}
}

// patiently calls f again after each flood wait.
func (w *worker) patiently(ctx context.Context, f func() error) error {
	for {
		err := f()
		e, ok := errors.AsType[*teleplay.Error](err)
		if !ok || !e.FloodWait {
			return err
		}
		before := w.problem.Load()
		if e.Retry > time.Minute {
			w.problem.Store(fmt.Sprintf("Telegram has asked the bot to wait for %.0f minutes. The move then continues by itself.", e.Retry.Minutes()+0.5))
		}
		if err := sleep.For(ctx, max(e.Retry, time.Second)); err != nil {
			return err
		}
		w.problem.Store(before)
	}
}

// explain returns the text of an error for Status.Problem.
func explain(err error) string {
	text := "The leader's log has the reason."
	if e, ok := errors.AsType[*teleplay.Error](err); ok {
		text = e.Error()
	}
	return text + " TelePlay tries again by itself."
}
