package browse

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tree"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Revision returns the current revision of the user's library. Its number Rev grows with every
// change of what the user sees. Its times ignore files and folders in the trash.
func (b Browser) Revision(ctx context.Context, user int32) (r teleplay.Revision, err error) {
	err = b.DB.Read(ctx, "read revision of the user's library", func(t *store.Tx) error {
		if r.Rev, err = t.Rev(user); err != nil {
			return err
		}
		v, err := t.View(user)
		if err != nil {
			return err
		}
		for _, p := range v.AllParts() {
			if err := addNewestTimes(t, &r, v, p); err != nil {
				return err
			}
		}
		return nil
	})
	return r, err
}

// addNewestTimes raises the times of a revision to those of the files and folders in a part.
func addNewestTimes(t *store.Tx, r *teleplay.Revision, v *store.View, p store.Part) error {
	if v.Owns(p.Owner) { // this is the first part
		newest := func(column, table string) string {
			return `(SELECT ` + column + ` FROM ` + table + ` WHERE user_id = $1 AND deleted_at IS NULL ORDER BY ` + column + ` DESC LIMIT 1)`
		}
		return t.Row(`SELECT `+newest("created_at", "files")+`, `+newest("updated_at", "files")+`, `+newest("updated_at", "folders"), p.Owner).
			Scan((*sqldb.Time)(&r.FilesCreated), (*sqldb.Time)(&r.FilesUpdated), (*sqldb.Time)(&r.FoldersUpdated))
	}
	tr, err := v.FileTree(t, p.Owner)
	if err != nil {
		return err
	}
	raise := func(at *time.Time, ms int64) {
		if ms != tree.Never && ms > at.UnixMilli() {
			*at = time.UnixMilli(ms).UTC()
		}
	}
	for _, id := range p.Area().Tops {
		f := tr.Folder(id)
		raise(&r.FilesCreated, f.LastAdded)
		raise(&r.FilesUpdated, f.LastUpdated)
		raise(&r.FoldersUpdated, f.LastFolderUpdated)
	}
	return nil
}
