package uploader

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/uploader/client"
	"github.com/teleplay/teleplay/internal/uploader/progress"
)

const (
	// checkSize is how many files one request asks about. It is below the server's limit, so that sending
	// begins soon also on a slow disk.
	checkSize = 200
	// readersAtOnce is how many files are fingerprinted at once, which hides the round trips of a network drive.
	readersAtOnce = 4
)

var errEmpty = errors.New("it is empty, and Telegram stores no empty files")

// task is a file on its way through the check and to the server.
type task struct {
	*entry
	fingerprint string
	state       client.State
	item        *progress.Item
}

// check asks the server about the files, and puts those that must be sent into todo, which has room for all.
func (r *run) check(ctx context.Context, files collection, todo chan<- *task) error {
	defer r.queue.SetActivity("")
	checked := 0
	for batch := range slices.Chunk(files, checkSize) {
		r.queue.SetActivity(fmt.Sprintf("Comparing with the library: %d of %s", checked, progress.Files(len(files))))
		checked += len(batch)
		tasks := r.fingerprint(ctx, batch)
		if err := r.ask(ctx, tasks); err != nil {
			return err
		}
		for _, t := range tasks {
			switch {
			case t.ended:
			case t.state == client.Present:
				r.end(t.entry, present)
			case t.state == client.Deleted && !r.SendDeleted:
				r.end(t.entry, deleted)
			case r.DryRun:
				r.announce(t, "Would send", "Would replace")
			default:
				t.item = r.queue.Add(t.Source, t.Size)
				todo <- t
			}
		}
	}
	return ctx.Err()
}

// fingerprint returns a task for each file that can be sent, in the same order.
func (r *run) fingerprint(ctx context.Context, files collection) []*task {
	tasks := make([]*task, len(files))
	var readers errgroup.Group
	readers.SetLimit(readersAtOnce)
	for i, e := range files {
		readers.Go(func() error {
			switch {
			case ctx.Err() != nil:
			case e.Size == 0:
				r.fail(e, errEmpty)
			case e.Size > r.maxSize:
				r.fail(e, fmt.Errorf("it is too large: it has %s, and a file can have %s", teleplay.FormatSize(e.Size), teleplay.FormatSize(r.maxSize)))
			default:
				if sum, err := e.Fingerprint(); err != nil {
					r.fail(e, err)
				} else {
					tasks[i] = &task{entry: e, fingerprint: sum}
				}
			}
			return nil
		})
	}
	readers.Wait()
	return slices.DeleteFunc(tasks, func(t *task) bool { return t == nil })
}

// ask sets the state of each task. If the server refuses the request, ask halves it until it knows for which files.
func (r *run) ask(ctx context.Context, tasks []*task) error {
	if len(tasks) == 0 {
		return nil
	}
	files := make([]client.File, len(tasks))
	for i, t := range tasks {
		files[i] = client.File{Source: t.Source, Size: t.Size, Fingerprint: t.fingerprint}
	}
	var states []client.State
	err := r.retry.Do(ctx, func() (err error) {
		states, err = r.client.Check(ctx, files, r.DryRun)
		return err
	})
	refusal, refused := errors.AsType[*client.StatusError](err)
	switch {
	case err == nil:
		r.waits.end()
		for i, t := range tasks {
			t.state = states[i]
		}
	case r.endsRun(ctx, err):
		return err
	case refused && refusal.Status < 500 && len(tasks) > 1:
		if err := r.ask(ctx, tasks[:len(tasks)/2]); err != nil {
			return err
		}
		return r.ask(ctx, tasks[len(tasks)/2:])
	default:
		for _, t := range tasks {
			r.fail(t.entry, err)
		}
	}
	return nil
}
