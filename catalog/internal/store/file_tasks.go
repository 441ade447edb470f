package store

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/ingest/photodate"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A task is the work of one ingest job for one file. This file adds tasks, and package tasks hands them out.

// The catalog itself asks for these jobs, also in commands that run no queue, such as import and restore.
const ThumbnailJob, TagsJob, ClipDateJob = "thumbnail", "tags", "clip_date"

// MakeDue gives a job a task for each file that matches an SQL condition, whose parameters begin with $4.
// Unopened files get none: see tasks.Unopened.
func (t *Tx) MakeDue(job string, due time.Time, slow bool, where string, args ...any) error {
	_, err := t.Exec(`INSERT INTO ingest_tasks (file_id, job, due_at, slow) SELECT id, $1, $2, $3 FROM files WHERE NOT unopened AND (`+where+`)
		ON CONFLICT (file_id, job) DO UPDATE SET due_at = excluded.due_at, slow = excluded.slow, tries = 0`,
		append([]any{job, sqldb.Time(due), slow}, args...)...)
	return err
}

// AddTasks lets all jobs for its kind read a new file.
func (t *Tx) AddTasks(f teleplay.File) (err error) {
	for job, kinds := range t.DB.JobKinds {
		if err == nil && slices.Contains(kinds, f.Kind) {
			err = t.MakeDue(job, t.Now, false, `id = $4`, f.ID)
		}
	}
	return err
}

// RepeatTasks lets the jobs read a file again, because they may have failed for a reason that is gone.
func (t *Tx) RepeatTasks(file int32) error {
	_, err := t.Exec(`UPDATE ingest_tasks SET due_at = $2, slow = false, tries = 0 WHERE file_id = $1`, file, sqldb.Time(t.Now))
	return err
}

// RequestClipDates repeats ClipDateJob for the home videos among some files, if it has skipped them or may be doing so now.
func (t *Tx) RequestClipDates(files ...int32) error {
	if len(files) == 0 {
		return nil
	}
	_, err := t.Exec(`UPDATE ingest_tasks SET due_at = $2, slow = false, tries = 0 WHERE job = $1 AND (result = $3 OR tries > 0)
		AND `+t.DB.Dialect.InList("file_id", "$4")+` AND (SELECT role FROM files WHERE id = file_id) = 'clip'`,
		ClipDateJob, sqldb.Time(t.Now), photodate.Skipped, sqldb.JSONList(files...))
	return err
}

// newClips returns the files that become home videos.
func newClips(changes []placeChange) (files []int32) {
	for _, c := range changes {
		if c.to.Role == teleplay.RoleClip && c.from.Role != teleplay.RoleClip {
			files = append(files, c.to.File)
		}
	}
	return files
}

// ThumbPostedAt is the value of thumbs.posted_at for the file $1.
const ThumbPostedAt = `(SELECT created_at FROM files WHERE id = $1 AND unopened)`

// RequestThumb asks the ingest queue for the thumbnail of a file. It will replace a picture that an app has sent.
func (t *Tx) RequestThumb(file int32) error {
	n, err := t.Exec(`INSERT INTO thumbs (file_id, kind, posted_at) VALUES ($1, 'thumbnail', `+ThumbPostedAt+`)
		ON CONFLICT (file_id, kind) DO UPDATE SET etag = NULL, bytes = NULL WHERE thumbs.etag LIKE $2`, file, teleplay.FrameETagPrefix+"%")
	if err != nil || n == 0 {
		return err
	}
	return t.MakeDue(ThumbnailJob, t.Now, false, `id = $4`, file)
}
