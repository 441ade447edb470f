package details

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// After a failed download, the worker calls no provider and takes only changed works for this long. So a
	// provider that does not answer hardly delays the local posters.
	pauseAfterFailure = 10 * time.Second
	// A work that has failed is due again after firstRetry, and then after twice as long each time.
	firstRetry, longestRetry = 10 * time.Second, 6 * time.Hour
	// stepTimeout is how long one download, one look-up or the scaling of one picture may take.
	stepTimeout = time.Minute
)

// Options configure a Worker.
type Options struct {
	Catalog  Catalog
	ReadFile func(ctx context.Context, f teleplay.File) ([]byte, error)
	Lookup   Lookup // nil = only local files count
	Log      *slog.Logger
}

// Worker keeps the details of all works up to date.
type Worker struct {
	o           Options
	pausedUntil time.Time
	pace        pace
}

// New returns a Worker.
func New(o Options) *Worker {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	return &Worker{o: o}
}

// Run works until ctx ends.
func (w *Worker) Run(ctx context.Context) {
	sleep.Loop(ctx, w.o.Log.With("job", "details"), w.o.Catalog.Changed, w.Step)
}

// Step does the next task, and fails only if the catalog does. If no task is due, it returns how long to wait at
// most; 0 = until the catalog changes. It must not be called while Run runs.
func (w *Worker) Step(ctx context.Context) (worked bool, wait time.Duration, err error) {
	pause := max(0, time.Until(w.pausedUntil))
	t, wait, err := w.o.Catalog.Next(ctx, pause > 0)
	if err != nil || t.Work == 0 {
		return false, cmp.Or(pause, wait), err
	}
	p := newPass(w.o, &w.pace, t, pause > 0)
	r := p.run(ctx)
	if ctx.Err() != nil {
		return false, 0, ctx.Err()
	}
	retry := sleep.Backoff(t.Memo.Failures, firstRetry, longestRetry)
	if p.failure != nil {
		asked := min(teleplay.RetryAfter(p.failure), longestRetry)
		w.pausedUntil = time.Now().Add(max(pause, pauseAfterFailure, asked))
		r.Again = max(asked, retry)
		r.Memo.Failures = t.Memo.Failures + 1
		w.o.Log.Info("cannot get all details of a work, retrying", "work", t.Work, "retry_in", r.Again, "err", p.failure)
	}
	if err = w.o.Catalog.Store(ctx, t, r); err != nil { // the cause may be this work, and the others must not wait for it
		t.Memo.Failures++
		err = errors.Join(fmt.Errorf("work %d: %w", t.Work, err), w.o.Catalog.Postpone(ctx, t, retry))
	}
	return true, 0, err
}
