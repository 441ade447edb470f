package mover

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// batchSize is how many posts Telegram returns for one request.
const batchSize = 200

var errOutdated = errors.New("the round must begin again")

// round tries each waiting file once. Uploads can take days, so the files that need none go first, and the lost ones are known early.
func (w *worker) round(ctx context.Context) (err error) {
	w.lookAround()
	if w.storage, err = w.o.Catalog.Storage(ctx); err != nil {
		return err
	}
	if err := w.o.Catalog.Refresh(ctx); err != nil {
		return err
	}
	review := !time.Now().Before(w.reviewAt)
	if review {
		w.refused = nil
	}
	var problem string
	for _, inTrash := range []bool{false, true} {
		ids, err := w.o.Catalog.Waiting(ctx, inTrash, review)
		if err != nil {
			return err
		}
		if err := w.moveAll(ctx, ids); err != nil {
			return err
		}
		for _, id := range ids {
			if f, ok := w.failed[id]; ok {
				problem = f.problem
				w.dueAt(f.retryAt)
			}
		}
	}
	if review {
		w.reviewAt = time.Now().Add(reviewEvery)
	}
	if err := w.end(ctx); err != nil {
		return err
	}
	w.problem.Store(problem)
	return nil
}

func (w *worker) lookAround() {
	select {
	case <-w.asked:
		clear(w.failed)
	default:
	}
	before := w.nodes
	w.nodes, w.complete = w.o.Home.Nodes()
	if slices.ContainsFunc(w.nodes, func(node string) bool { return !slices.Contains(before, node) }) {
		w.reviewAt = time.Time{}
		clear(w.failed)
	}
	w.next = time.Now().Add(roundEvery)
}

func (w *worker) moveAll(ctx context.Context, ids []int32) error {
	due := slices.DeleteFunc(slices.Clone(ids), func(id int32) bool { return time.Now().Before(w.failed[id].retryAt) })
	var fromHome []int32
	for batch := range slices.Chunk(due, batchSize) {
		later, err := w.moveBatch(ctx, batch, false)
		if err != nil {
			return err
		}
		fromHome = append(fromHome, later...)
	}
	for batch := range slices.Chunk(fromHome, batchSize) {
		if _, err := w.moveBatch(ctx, batch, true); err != nil {
			return err
		}
	}
	return nil
}

// moveBatch moves files, or marks them as lost. Without mayUpload, it returns those that must come from home.
func (w *worker) moveBatch(ctx context.Context, ids []int32, mayUpload bool) (fromHome []int32, _ error) {
	files, err := w.o.Catalog.Files(ctx, ids)
	if err != nil {
		return nil, err
	}
	sources, err := w.readSources(ctx, files...)
	if err != nil {
		return nil, err
	}
	var lost []int32
	var stop error
	for _, f := range files {
		err := w.moveFile(ctx, f, sources, mayUpload)
		gone, isGone := errors.AsType[goneError](err)
		if isGone {
			err = w.rescue(ctx, f, sources)
		}
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case errors.Is(err, errNeedsUpload):
			fromHome = append(fromHome, f.ID)
		case isGone && err == nil:
			delete(w.failed, f.ID)
			if gone.unusable || (w.complete && (!f.Lost || f.Missing.IsZero())) {
				lost = append(lost, gone.posts...)
			}
		case err != nil:
			w.noteFailure(ctx, f, err)
		default:
			delete(w.failed, f.ID)
			w.streak = 0
			w.problem.Store("")
		}
		if w.isOutdated() {
			stop = errOutdated
			break
		}
	}
	if len(lost) > 0 {
		if err := w.o.Catalog.Lose(ctx, lost); err != nil {
			return nil, err
		}
	}
	return fromHome, stop
}

// noteFailure puts a file off. It also pauses if the next file may fail for the same reason.
func (w *worker) noteFailure(ctx context.Context, f repost.File, err error) {
	count := w.failed[f.ID].count
	pause, problem := sleep.Backoff(count, firstPause, maxFilePause), fmt.Sprintf("The file with the id %d has not moved yet. %s", f.ID, explain(err))
	w.failed[f.ID] = failure{count + 1, time.Now().Add(pause), problem}
	if errors.Is(err, teleplay.ErrNotFound) {
		return // it was deleted or changed meanwhile
	}
	w.problem.Store(problem)
	w.o.Log.Warn("giving a file new posts failed, retrying", "file", f.ID, "err", err, "retry_in", pause)
	if errors.Is(err, teleplay.ErrUnavailable) || errors.Is(err, teleplay.ErrDenied) {
		sleep.For(ctx, sleep.Backoff(w.streak, firstPause, maxPause))
		w.streak++
	}
}
