package ingest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// A failed task is tried again after firstRetry, and then after twice as long each time. maxTries
	// tries take a day and a half. If Telegram is still unavailable then, the next leader begins again.
	firstRetry, maxTries = time.Second, 18
	// slowPause is how long a job rests before it takes an old file or tries a file again.
	slowPause = time.Second
	// limitedPause is how often a limited job is asked whether it still is, and a job with Programs for new ones.
	limitedPause = time.Minute
)

// ErrLimited means that a task must be done again when its job is no longer limited.
var ErrLimited = errors.New("the task needs a program that no node has")

// Job is something that the leader does once for each file. Its work for one file is a task.
// A new job is added in internal/leader/parts.go.
type Job struct {
	Name string // stored in the catalog, so it never changes
	// Version begins with 1. Raise it when Run has become better: the job then runs again over the old files, slowly.
	Version int
	// Kinds says which files the job gets, besides those for which the catalog itself asks.
	Kinds   []teleplay.FileKind
	Timeout time.Duration // for one call of Run; 0 = a minute
	// Run does a task. The catalog stores its result, unless that is empty. Run may be called again for the same
	// file. After ErrNotFound and ErrInvalid the queue gives up at once, after other errors when no tries are left.
	Run func(ctx context.Context, f teleplay.File) (result string, err error)
	// Limited reports whether a program is missing that some tasks need; nil = never. Run returns ErrLimited for
	// these tasks, and they count as done by the version before. So raise the Version of such a job by two.
	Limited  func() bool
	Programs Programs
	// GiveUp is called when the queue gives up a file. It may be nil.
	GiveUp func(ctx context.Context, f teleplay.File) error
}

// Tasks stores the queue, so that it outlasts the leader. catalog/internal/tasks implements it, and describes the methods.
type Tasks interface {
	RegisterJob(ctx context.Context, job string, version int, kinds []teleplay.FileKind) error
	NextTask(ctx context.Context, job string, slow bool) (f teleplay.File, tries int, wait time.Duration, err error)
	StartTask(ctx context.Context, job string, file int32, retryIn time.Duration) error
	FinishTask(ctx context.Context, job string, file int32, version int, result string) error
	Changed() <-chan struct{}
}

// Run runs the jobs until ctx ends. Each job does one task at a time, and waits for no other job.
func Run(ctx context.Context, tasks Tasks, log *slog.Logger, jobs ...Job) {
	var wg sync.WaitGroup
	for _, job := range jobs {
		w := &worker{Job: job, tasks: tasks, log: log.With("job", job.Name)}
		wg.Go(func() { sleep.Loop(ctx, w.log, tasks.Changed, w.step) })
	}
	wg.Wait()
}

// worker does the tasks of one job.
type worker struct {
	Job
	tasks      Tasks
	log        *slog.Logger
	registered int       // the files of lower versions have been queued
	restUntil  time.Time // the worker takes no slow task before this time

	seenPrograms []uint32
}

// step does the next task. If none is due, it returns how long to wait at most; 0 = until the catalog changes.
func (w *worker) step(ctx context.Context) (worked bool, wait time.Duration, err error) {
	version, limited := w.Version, w.Limited != nil && w.Limited()
	if limited {
		version--
	}
	if w.registered < version {
		if err := w.tasks.RegisterJob(ctx, w.Name, version, w.Kinds); err != nil {
			return false, 0, err
		}
		w.registered = version
	}
	if err := w.noteNewPrograms(ctx); err != nil {
		return false, 0, err
	}
	rest := max(0, time.Until(w.restUntil))
	f, tries, wait, err := w.tasks.NextTask(ctx, w.Name, rest == 0)
	if err != nil || f.ID == 0 {
		wait = cmp.Or(rest, wait)
		if limited || w.Programs.IDs != nil {
			wait = min(cmp.Or(wait, limitedPause), limitedPause)
		}
		return false, wait, err
	}
	err = w.do(ctx, f, tries)
	w.restUntil = time.Now().Add(slowPause)
	return true, 0, err
}

// do tries a task, and fails only if the catalog does. The try is counted first, so that a file that
// crashes the node runs out of tries, too.
func (w *worker) do(ctx context.Context, f teleplay.File, tries int) error {
	retryIn := sleep.Backoff(tries, firstRetry, firstRetry<<maxTries)
	if err := w.tasks.StartTask(ctx, w.Name, f.ID, retryIn); err != nil {
		return err
	}
	result, err := "", errors.New("the last try has not ended")
	if tries < maxTries {
		result, err = w.try(ctx, f)
	}
	version := w.Version
	switch {
	case err == nil:
	case errors.Is(err, ErrLimited):
		version--
		w.registered = version
	case ctx.Err() != nil:
		return nil
	case tries+1 < maxTries && !errors.Is(err, teleplay.ErrNotFound) && !errors.Is(err, teleplay.ErrInvalid):
		w.log.Info("an ingest task failed, retrying", "file", f.ID, "retry_in", retryIn, "err", err)
		if tries == 0 { // the cause may be Telegram, and then a whole backlog would fail and become slow
			_ = sleep.For(ctx, pauseAfter(err))
		}
		return nil
	default:
		w.log.Info("an ingest task was given up", "file", f.ID, "err", err)
		if errors.Is(err, teleplay.ErrUnavailable) {
			version = 0 // RegisterJob asks for the file again
		}
		result = ""
		if w.GiveUp != nil {
			if err := w.GiveUp(ctx, f); err != nil && !errors.Is(err, teleplay.ErrNotFound) {
				return err
			}
		}
	}
	return w.tasks.FinishTask(ctx, w.Name, f.ID, version, result)
}

func (w *worker) try(ctx context.Context, f teleplay.File) (_ string, err error) {
	defer func() {
		if p := recover(); p != nil { // parsers may panic on damaged files
			err = fmt.Errorf("%w: panic: %v", teleplay.ErrInvalid, p)
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(w.Timeout, time.Minute))
	defer cancel()
	return w.Run(ctx, f)
}

// pauseAfter returns the wait that an error asks for, between a second and a minute.
func pauseAfter(err error) time.Duration {
	return min(max(teleplay.RetryAfter(err), time.Second), time.Minute)
}
