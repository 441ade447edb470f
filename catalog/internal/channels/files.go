package channels

import (
	"database/sql"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (w *writer) segmentOf(p attach.Post) (teleplay.Segment, error) {
	s, err := w.t.NumberPost(posts.Address{Channel: w.channel.TelegramID, Message: p.Message, Attached: true}, p.File.Document)
	s.Size = p.File.File.Size
	return s, err
}

// addFile adds the file of a post to the channel's folder, and returns the post's new row. The file counts as sent by
// the person who has attached the channel, and as added when it was posted. It has the age of the post's earlier files.
func (w *writer) addFile(p attach.Post, row postRow) (postRow, error) {
	row.number.Int32, row.name, row.readsAs = 0, store.SanitizeName(p.File.File.Name), p.File.ReadsAs
	segment, err := w.segmentOf(p)
	if err != nil {
		return row, err
	}
	u := *p.File
	u.Chat = w.channel.Person
	f := store.SanitizeFile(u.File).WithSegments([]teleplay.Segment{segment})
	f.User, f.Folder, f.Created, f.Updated = w.channel.owner, w.channel.Folder, f.Date, w.t.Now
	if f.ID, err = w.t.NewID("files"); err != nil {
		return row, err
	}
	if added, err := w.t.InsertFile(f, u); err != nil || !added {
		return row, err
	}
	if age := w.histories[p.Message].age; age.Valid {
		if _, err := w.t.Exec(`UPDATE files SET min_age = $2, age_inherited = true WHERE id = $1`, f.ID, age); err != nil {
			return row, err
		}
	}
	f, err = chat.AddPiece(w.t, f, u)
	w.added, row.number.Int32 = append(w.added, f.ID), segment.Message
	return row, err
}

// fileWith returns the file that has a post, whoever owns it, also in the trash. Its ID is 0 if there is none.
func (w *writer) fileWith(number int32) (teleplay.File, error) {
	f, err := store.ScanFile(w.t.Row(store.SelectFileAsOwner+`WHERE f.attached AND f.id IN (SELECT file_id`+store.FromPost+`)`, number))
	if errors.Is(err, sql.ErrNoRows) {
		return teleplay.File{}, nil
	}
	return f, err
}

// rename gives a file what its post says now, and returns the post's new row. A file that a person has renamed, or that is
// out of the channel's reach, stays as it is. A joined file keeps its name, and reads as its first piece.
func (w *writer) rename(p attach.Post, row postRow) (postRow, error) {
	name, readsAs := store.SanitizeName(p.File.File.Name), p.File.ReadsAs
	if row.number.Int32 == 0 || (name == row.name && readsAs == row.readsAs) {
		return row, nil
	}
	row.name, row.readsAs = name, readsAs
	f, err := w.fileWith(row.number.Int32)
	if err != nil || f.Message != row.number.Int32 {
		return row, err
	}
	if reaches, err := w.reaches(f); err != nil || !reaches {
		return row, err
	}
	if f.Segments != nil {
		name = f.Name
		if piece, isPiece := pieces.Parse(readsAs); isPiece {
			readsAs = piece.Whole
		}
	}
	if err := w.t.SetReadsAs(f.ID, readsAs); err != nil || name == f.Name {
		return row, err
	}
	n, err := w.t.Exec(`UPDATE files SET `+store.SetKeys+`, file_name = $10, updated_at = $11 WHERE id = $1 AND NOT renamed`,
		store.KeysReadAs(name, readsAs, f.Kind).Values(f.ID, name, sqldb.Time(w.t.Now))...)
	if n > 0 {
		w.changed = append(w.changed, f.ID)
	}
	return row, err
}

// replaceDetails forgets all that was known about the former bytes of a file. Its date changes, because clients
// use it to continue a download. Updated stays, because it decides which of two equal names has the plain path.
func replaceDetails(t *store.Tx, f teleplay.File, u teleplay.Upload) error {
	readsAs, err := t.ReadName(f)
	if err != nil {
		return err
	}
	to := store.SanitizeFile(u.File)
	f.Kind = to.Kind
	date := teleplay.Later(f.Date.Add(time.Second), t.Now) // HTTP compares whole seconds
	if _, err := t.Exec(`UPDATE files SET `+store.SetKeys+`, mime_type = $10, file_type = $11, duration = $12, width = $13, height = $14,
		placeholder = $15, dc = $16, message_date = $17, updated_at = $18, unopened = true,
		summary = NULL, tags = NULL, taken_at = NULL, content_hash = NULL, nfo_numbers = NULL, nfo_ids = NULL, nfo_read = false WHERE id = $1`,
		store.KeysReadAs(f.Name, readsAs, f.Kind).Values(f.ID, to.MIME, to.Kind, to.Duration, to.Width, to.Height,
			to.Placeholder, sqldb.NullIfZero(u.DC), sqldb.Time(date), sqldb.Time(f.Updated))...); err != nil {
		return err
	}
	const describedWork = `(SELECT work_id FROM files WHERE id = $1 AND file_type <> 'video')` // it remembers artwork and NFOs by their ids
	for _, statement := range []string{
		`DELETE FROM thumbs WHERE file_id = $1`,
		`DELETE FROM ingest_tasks WHERE file_id = $1`,
		`UPDATE work_pictures SET origin = '' WHERE work_id = ` + describedWork,
		`UPDATE work_details SET memo = NULL, digest = 'outdated' WHERE work_id = ` + describedWork,
		`UPDATE works SET details_due = details_due + 1 WHERE id = (SELECT work_id FROM files WHERE id = $1)`,
	} {
		if _, err := t.Exec(statement, f.ID); err != nil {
			return err
		}
	}
	if !u.Thumb {
		return nil
	}
	return t.RequestThumb(f.ID)
}
