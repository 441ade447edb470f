package catalog

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
)

// A task is the work of one ingest job for one file. The methods in this file implement ingest.Tasks.

// The catalog itself asks for these jobs, also in commands that run no queue, such as import and restore.
const thumbnailJob, tagsJob, clipDateJob = "thumbnail", "tags", "clip_date"

// makeDue gives a job a task for each file that matches an SQL condition, whose parameters begin with $4.
func (t *tx) makeDue(job string, due time.Time, slow bool, where string, args ...any) error {
	_, err := t.exec(`INSERT INTO ingest_tasks (file_id, job, due_at, slow) SELECT id, $1, $2, $3 FROM files WHERE `+where+`
		ON CONFLICT (file_id, job) DO UPDATE SET due_at = excluded.due_at, slow = excluded.slow, tries = 0`, append([]any{job, dbTime(due), slow}, args...)...)
	return err
}

// addTasks lets all jobs for its kind read a new file.
func (t *tx) addTasks(f teleplay.File) (err error) {
	for job, kinds := range t.db.jobKinds {
		if err == nil && slices.Contains(kinds, f.Kind) {
			err = t.makeDue(job, t.now, false, `id = $4`, f.ID)
		}
	}
	return err
}

// repeatTasks lets the jobs read a file again, because they may have failed for a reason that is gone.
func (t *tx) repeatTasks(file int32) error {
	_, err := t.exec(`UPDATE ingest_tasks SET due_at = $2, slow = false, tries = 0 WHERE file_id = $1`, file, dbTime(t.now))
	return err
}

// repeatRestoredTasks asks for what a copy of the catalog leaves out. Thumbnails of images come last,
// because they may need the whole file.
func (t *tx) repeatRestoredTasks() error {
	return errors.Join(
		t.makeDue(tagsJob, t.now, false, `file_type IN ('audio', 'image')`),
		t.makeDue(clipDateJob, t.now, false, `id IN (SELECT file_id FROM ingest_tasks WHERE job = $1)`),
		t.makeDue(thumbnailJob, t.now, false, `file_type <> 'image' AND id IN (SELECT file_id FROM thumbs)`),
		t.makeDue(thumbnailJob, t.now.Add(-time.Second), false, `file_type = 'image' AND id IN (SELECT file_id FROM thumbs)`))
}

// RegisterJob gives a job a task for each later file of these kinds. It also gives it a slow task for each present
// one that the job has never seen, in the order of the kinds, and then for each file that a lower version has finished.
func (d *DB) RegisterJob(ctx context.Context, job string, version int, kinds []teleplay.FileKind) error {
	err := d.write(ctx, "register ingest job", func(*tx) error { d.jobKinds[job] = kinds; return nil })
	queue := func(rank int, query string, arg any) {
		var old []int32
		if err == nil {
			err = d.read(ctx, "list old files for an ingest job", func(t *tx) (err error) {
				if err = t.raiseTimeout(); err == nil {
					old, err = list(t, scanID, query, job, arg)
				}
				return err
			})
		}
		for batch := range slices.Chunk(old, batchSize) {
			if err == nil {
				err = d.write(ctx, "queue old files for an ingest job", func(t *tx) error { // the task that became due last runs first
					return t.makeDue(job, t.now.Add(-time.Duration(rank)*time.Hour), true, d.dialect.inList("id", "$4"), jsonList(batch...))
				})
			}
		}
	}
	for rank, kind := range kinds {
		queue(rank, `SELECT id FROM files WHERE file_type = $2 AND NOT EXISTS (SELECT 1 FROM ingest_tasks WHERE file_id = id AND job = $1)`, kind)
	}
	queue(len(kinds), `SELECT file_id FROM ingest_tasks WHERE job = $1 AND version < $2 AND due_at IS NULL`, version)
	return err
}

const (
	pendingTasks      = ` FROM ingest_tasks WHERE job = $1 AND slow <= $2 AND due_at IS NOT NULL`
	selectDueTask     = `SELECT file_id, tries` + pendingTasks + ` AND due_at <= $3 ORDER BY slow, due_at DESC LIMIT 1`
	selectNextDueTime = `SELECT min(due_at)` + pendingTasks
)

// NextTask returns the file of the job's next task, and how often it has been started. Slow tasks come last,
// and only if slow is true. Among the others the newest comes first, so that no backlog delays a new file. If no
// task is due, the file has the id 0, and wait says when one will be; 0 = not before the catalog changes.
func (d *DB) NextTask(ctx context.Context, job string, slow bool) (f teleplay.File, tries int, wait time.Duration, err error) {
	err = d.read(ctx, "find the next ingest task", func(t *tx) error {
		err := t.row(selectDueTask, job, slow, dbTime(t.now)).Scan(&f.ID, &tries)
		if err == nil {
			f, err = scanFile(t.row(selectFileAsOwner+`WHERE f.id = $1`, f.ID))
		} else if errors.Is(err, sql.ErrNoRows) {
			var due dbTime
			err = t.row(selectNextDueTime, job, slow).Scan(&due)
			wait = max(0, time.Time(due).Sub(t.now))
		}
		return err
	})
	return f, tries, wait, err
}

// StartTask counts a try. Unless FinishTask follows, the task is due again after retryIn, as a slow one.
func (d *DB) StartTask(ctx context.Context, job string, file int32, retryIn time.Duration) error {
	return d.write(ctx, "start ingest task", func(t *tx) error {
		_, err := t.exec(`UPDATE ingest_tasks SET tries = tries + 1, slow = true, due_at = $3
			WHERE job = $1 AND file_id = $2`, job, file, dbTime(t.now.Add(retryIn)))
		return err
	})
}

// FinishTask records that this version of the job is done with a file. An empty result keeps the stored one. A
// task that has been asked for again since StartTask stays due.
func (d *DB) FinishTask(ctx context.Context, job string, file int32, version int, result string) error {
	return d.write(ctx, "finish ingest task", func(t *tx) error {
		_, err := t.exec(`UPDATE ingest_tasks SET version = $3, result = coalesce(nullif($4, ''), result), due_at = NULL, tries = 0
			WHERE job = $1 AND file_id = $2 AND tries > 0`, job, file, version, result)
		return err
	})
}

// TaskResult returns what a job has stored for a file that the user sees, or "".
func (d *DB) TaskResult(ctx context.Context, job string, user, file int32) (result string, err error) {
	err = d.read(ctx, "read the result of an ingest task", func(t *tx) error {
		if _, err := t.file(user, file); err != nil {
			return err
		}
		return t.row(`SELECT coalesce(max(result), '') FROM ingest_tasks WHERE job = $1 AND file_id = $2`, job, file).Scan(&result)
	})
	return result, err
}
