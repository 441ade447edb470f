package uploads

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// postSettles is how long Telegram may still carry out a request for a post whose response did not arrive.
const postSettles = 2 * time.Minute

func waitsForPost(s teleplay.UploadSegment) bool { return s.Document.ID != 0 && s.Message == 0 }

// DropUploads deletes the uploads for which an SQL condition holds, and returns their number. Unfinished ones
// lose their posts too. No other code may delete an upload.
func DropUploads(t *store.Tx, condition string, args ...any) (int, error) {
	dropped, err := store.List(t, func(s store.Scanner) (segments []teleplay.UploadSegment, err error) {
		err = s.Scan(sqldb.AsJSON(&segments))
		return segments, err
	}, `DELETE FROM uploads WHERE `+condition+` RETURNING segments`, args...) // a finished upload has no segments
	for _, segments := range dropped {
		if err := abandonSegments(t, segments); err != nil {
			return 0, err
		}
	}
	return len(dropped), err
}

// noteUploadPosts records the newest post of an upload. If the upload was dropped, for example while the bot made
// that post, it has the posts deleted.
func noteUploadPosts(t *store.Tx, u teleplay.ResumableUpload) (dropped bool, err error) {
	var newest int32
	for _, s := range u.Segments {
		newest = max(newest, s.Message)
	}
	if _, err := t.Exec(`UPDATE newest_upload SET message = $1 WHERE message < $1`, newest); err != nil {
		return false, err
	}
	if exists, err := t.Exists(`SELECT 1 FROM uploads WHERE user_id = $1 AND id = $2`, u.User, u.ID); err != nil || exists {
		return false, err
	}
	return true, abandonSegments(t, u.Segments)
}

// abandonSegments has the posts of a dropped upload deleted, also those whose ids the bot has not learned.
func abandonSegments(t *store.Tx, segments []teleplay.UploadSegment) (err error) {
	for _, s := range segments {
		if s.Message != 0 {
			err = deleteAbandonedPost(t, s.Document.ID, s.Message)
		} else if waitsForPost(s) {
			_, err = t.Exec(`INSERT INTO abandoned_documents VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`,
				s.Document.ID, s.Document.After, sqldb.Time(t.Now.Add(postSettles)))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteAbandonedPost schedules the deletion of a document's post, unless a file has it. A message of 0 means that
// the document has no post.
func deleteAbandonedPost(t *store.Tx, document int64, message int32) error {
	if _, err := t.Exec(`DELETE FROM abandoned_documents WHERE document = $1`, document); err != nil || message == 0 {
		return err
	}
	return t.DeleteUnusedMessages([]int32{message})
}

// AbandonedDocuments are the documents of dropped uploads of which it is unknown whether they have a post.
type AbandonedDocuments struct{ DB *store.DB }

// Due returns up to limit documents that can no longer get a post. They have only an ID and After.
func (a AbandonedDocuments) Due(ctx context.Context, limit int) ([]teleplay.UploadedDocument, error) {
	return store.Read(ctx, a.DB, "list the documents of dropped uploads", func(t *store.Tx) ([]teleplay.UploadedDocument, error) {
		return store.List(t, func(s store.Scanner) (d teleplay.UploadedDocument, err error) {
			err = s.Scan(&d.ID, &d.After)
			return d, err
		}, `SELECT document, after_message FROM abandoned_documents WHERE due_at <= $1 ORDER BY due_at, document LIMIT $2`, sqldb.Time(t.Now), limit)
	})
}

// Resolve forgets a document, and has its post deleted; 0 = it has none.
func (a AbandonedDocuments) Resolve(ctx context.Context, document int64, message int32) error {
	return a.DB.Write(ctx, "forget the document of a dropped upload", func(t *store.Tx) error { return deleteAbandonedPost(t, document, message) })
}
