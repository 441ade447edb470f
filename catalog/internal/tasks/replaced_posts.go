package tasks

import (
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// ReplacePost is for an attached post whose owner has put another file into it. The file that has the post with the
// number old gets the segment s in its place, which u describes. It keeps its id, its name and what people have done with
// it, forgets all that was read from the old bytes, and is unopened again.
func ReplacePost(t *store.Tx, old int32, s teleplay.Segment, u teleplay.Upload) error {
	f, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.attached AND f.id IN (SELECT file_id`+store.FromPost+`)`, old))
	if err != nil {
		return sqldb.MapNoRows(err, store.NoFile)
	}
	missing, err := store.List(t, store.ScanID, `SELECT channel_message_id FROM segments WHERE file_id = $1 AND missing`, f.ID)
	if err != nil {
		return err
	}
	segments := f.Posts()
	segments[slices.IndexFunc(segments, func(s teleplay.Segment) bool { return s.Message == old })] = s
	if err := t.SetPosts(f.User, f.ID, segments); err != nil {
		return err
	}
	if err := MarkMissing(t, nil, t.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(missing...)); err != nil {
		return err
	}
	if err := forgetContent(t, f.ID); err != nil {
		return err
	}
	if len(segments) > 1 { // one piece says nothing about the whole
		u = teleplay.Upload{File: teleplay.File{Kind: f.Kind, MIME: f.MIME}}
	}
	if err := describe(t, f, u); err != nil || !f.Deleted.IsZero() {
		return err
	}
	return t.Announce(f.User, "file", "changed", f.ID)
}

// forgetContent deletes what was read from the bytes of a file. Artwork and NFO files were read for their work.
func forgetContent(t *store.Tx, file int32) error {
	const itsWork = `(SELECT work_id FROM files WHERE id = $1 AND file_type <> 'video')`
	for _, statement := range []string{
		`DELETE FROM ingest_tasks WHERE file_id = $1`,
		`DELETE FROM thumbs WHERE file_id = $1`,
		`UPDATE files SET unopened = true, summary = NULL, tags = NULL, taken_at = NULL, content_hash = NULL,
			nfo_numbers = NULL, nfo_read = false WHERE id = $1`,
		`UPDATE work_pictures SET origin = '' WHERE work_id = ` + itsWork,
		`UPDATE work_details SET memo = NULL WHERE work_id = ` + itsWork,
		`UPDATE works SET details_due = details_due + 1 WHERE id = ` + itsWork,
	} {
		if _, err := t.Exec(statement, file); err != nil {
			return err
		}
	}
	return nil
}

// describe stores what Telegram says about the new content of a file. The date changes too, because clients that
// continue a download compare it.
func describe(t *store.Tx, f teleplay.File, u teleplay.Upload) error {
	n := store.SanitizeFile(u.File)
	values := store.KeysOf(f.Name, n.Kind).Values(f.ID, n.Duration, n.MIME, n.Kind, n.Width, n.Height, n.Placeholder, sqldb.Time(t.Now))
	_, err := t.Exec(`UPDATE files SET `+store.SetKeys+`, duration = $10, mime_type = $11, file_type = $12, width = $13, height = $14,
		placeholder = $15, message_date = $16 WHERE id = $1`, values...)
	if err == nil && u.Thumb {
		err = t.RequestThumb(f.ID)
	}
	return err
}
