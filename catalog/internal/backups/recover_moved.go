package backups

import (
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// adoptMoved is for a post that no file has. If the post was made after the backup to take the place of a file's
// post, it does so again. known = the post must not become a file of its own.
func adoptMoved(t *store.Tx, p teleplay.Post) (known bool, err error) {
	note, _ := p.Note()
	if !note.Key.Valid() {
		return false, nil
	}
	f, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id IN (SELECT file_id`+store.FromPost+`)`, note.Key.Number))
	if errors.Is(err, sql.ErrNoRows) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	storage, err := t.Storage()
	if err != nil {
		return false, err
	}
	for _, s := range f.Posts() {
		if s.Message != note.Key.Number || s.Address.Tag != note.Key.Tag || s.Size != p.Media.Size {
			continue
		}
		// A library that was rebuilt from a later channel has given the numbers in its notes to other posts.
		const otherHash = `SELECT 1 FROM files WHERE id = $1 AND $2 <> '' AND coalesce(content_hash, '') NOT IN ('', $2)`
		if other, err := t.Exists(otherHash, f.ID, note.Hash); err != nil || other {
			return false, err
		}
		if storage.Locate(s.Message, s.Address).Channel == storage.Current() && f.Missing.IsZero() {
			return !s.Address.IsZero(), nil // a post that has moved already was posted twice
		}
		if err = t.MovePost(s.Message, p.Message, p.Media.Document); errors.Is(err, teleplay.ErrConflict) {
			return false, nil
		}
		return true, err
	}
	return false, nil
}
