package uploader

import (
	"context"
	"errors"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/uploader/client"
)

// compare sets the finding of each task, or ends it with an error. It asks the server again for as long as it can tell more
// about a file: from where it was moved, or its hash.
func (r *run) compare(ctx context.Context, tasks []*task) error {
	claimed := map[string]bool{} // the earlier sources that a file has named
	for len(tasks) > 0 {
		if err := r.ask(ctx, tasks); err != nil {
			return err
		}
		again := make([]bool, len(tasks))
		readers, reading := errgroup.WithContext(ctx)
		readers.SetLimit(readersAtOnce)
		for i, t := range tasks {
			if again[i] = !t.dropped && r.findMove(t, claimed); t.dropped || again[i] {
				continue
			}
			readers.Go(func() (err error) {
				if again[i], err = r.readInFull(reading, t); err != nil && !r.endsRun(reading, err) {
					r.drop(t, err)
					return nil
				}
				return err
			})
		}
		if err := readers.Wait(); err != nil {
			return err
		}
		var next []*task
		mayRename := false // a new file in a renamed folder may be a new version
		for i, t := range tasks {
			mayRename = mayRename || (again[i] && t.about.Gone != "")
		}
		for i, t := range tasks {
			if (again[i] || (mayRename && t.State == client.Unknown)) && !t.dropped {
				next = append(next, t)
			}
		}
		tasks = next
	}
	return nil
}

// findMove looks for an earlier source that the file has left, and reports whether it has found one. A copy of an original
// that still exists has none.
func (r *run) findMove(t *task, claimed map[string]bool) bool {
	stillThere, gone := map[int32]bool{}, map[string]string{}
	for _, e := range t.Earlier {
		if left, folder := r.places.Left(t.File, t.about.Fingerprint, e.Source, e.LocalPath); left {
			gone[e.Source] = folder
		} else if e.FileID != 0 {
			stillThere[e.FileID] = true
		}
	}
	i := slices.IndexFunc(t.Earlier, func(e client.Earlier) bool {
		_, left := gone[e.Source]
		return left && !stillThere[e.FileID] && !claimed[e.Source]
	})
	if i < 0 {
		return false
	}
	source := t.Earlier[i].Source
	t.about.MovedFrom, t.about.Gone, claimed[source] = source, gone[source], true
	return true
}

// readInFull does the reading that a task's finding asks for, and reports whether there was any.
func (r *run) readInFull(ctx context.Context, t *task) (read bool, err error) {
	if r.Verify == VerifyTelegram && t.State == client.Present && t.verified != t {
		if err := r.readBack(ctx, t, t.FileID); err != nil {
			return false, err
		}
		read = true
	}
	if t.about.Hash != "" || (!read && !t.NeedsHash && (r.Verify == "" || t.State != client.Present || !t.HasHash)) {
		return read, nil
	}
	r.queue.SetActivity("Comparing " + t.Source + " in full")
	t.about.Hash, err = t.Hash(ctx)
	return true, err
}

// ask sets the finding of each task. If the server refuses the request, ask halves it until it knows for which files.
func (r *run) ask(ctx context.Context, tasks []*task) error {
	files := slicesx.Map(tasks, func(t *task) client.File { return t.about })
	var findings []client.Finding
	err := r.retry.Do(ctx, func() (err error) {
		findings, err = r.client.Check(ctx, files, r.DryRun)
		return err
	})
	refusal, refused := errors.AsType[*client.StatusError](err)
	switch {
	case err == nil:
		r.waits.end()
		for i, t := range tasks {
			t.Finding, t.moved = findings[i], t.moved || (findings[i].Moved && !findings[i].NeedsHash && t.about.MovedFrom != "")
		}
	case r.endsRun(ctx, err):
		return err
	case refused && refusal.Status < 500 && !client.IsDamage(err) && len(tasks) > 1:
		if err := r.ask(ctx, tasks[:len(tasks)/2]); err != nil {
			return err
		}
		return r.ask(ctx, tasks[len(tasks)/2:])
	default:
		for _, t := range tasks {
			r.drop(t, err)
		}
	}
	return nil
}

// drop ends the check of a file with an error.
func (r *run) drop(t *task, err error) {
	t.dropped = true
	r.fail(t.entry, err)
}
