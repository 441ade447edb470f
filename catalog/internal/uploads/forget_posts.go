package uploads

import (
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ForgetPosts is called when the library leaves its storage channel. Unfinished uploads keep their parts and documents,
// so their clients continue, and the documents are posted again.
func ForgetPosts(t *store.Tx) error {
	for _, statement := range []string{`UPDATE newest_upload SET message = 0`, `DELETE FROM abandoned_documents`} {
		if _, err := t.Exec(statement); err != nil {
			return err
		}
	}
	unfinished, err := store.List(t, func(s store.Scanner) (u teleplay.ResumableUpload, err error) {
		err = s.Scan(&u.ID, &u.Random, sqldb.AsJSON(&u.Document), sqldb.AsJSON(&u.Segments))
		return u, err
	}, `SELECT id, random_id, document, segments FROM uploads WHERE file_id IS NULL`)
	if err != nil {
		return err
	}
	for _, u := range unfinished {
		t.ResetTimeout()
		u = withoutPosts(u)
		if _, err := t.Exec(`UPDATE uploads SET random_id = $2, document = $3, segments = $4 WHERE id = $1`,
			u.ID, u.Random, sqldb.AsJSON(&u.Document), sqldb.AsJSON(&u.Segments)); err != nil {
			return err
		}
	}
	return nil
}

// withoutPosts gives each document a random id that no segment has had, as package receiver does for a segment that
// begins again. Telegram would answer the old id with the post in the old channel.
func withoutPosts(u teleplay.ResumableUpload) teleplay.ResumableUpload {
	if u.Document.ID != 0 {
		u.Random, u.Document.After = u.Random+2, 0
	}
	for i, s := range u.Segments {
		if s.Document.ID != 0 {
			s.Document.After = 0
			u.Segments[i] = teleplay.UploadSegment{Random: s.Random + 2*int64(len(u.Segments)), Document: s.Document}
		}
	}
	return u
}
