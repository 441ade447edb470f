package store

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// Revision returns the current revision of the user's library. Its number Rev grows with every
// change of what the user sees. Its times ignore files and folders in the trash.
func (d *DB) Revision(ctx context.Context, user int32) (r teleplay.Revision, err error) {
	err = d.Read(ctx, "read revision of the user's library", func(t *Tx) error {
		if r.Rev, err = t.Rev(user); err != nil {
			return err
		}
		v, err := t.View(user)
		if err != nil {
			return err
		}
		for _, p := range v.AllParts() {
			if err := t.addNewestTimes(&r, v, p); err != nil {
				return err
			}
		}
		return nil
	})
	return r, err
}

// addNewestTimes raises the times of a revision to those of the files and folders in a part.
func (t *Tx) addNewestTimes(r *teleplay.Revision, v *View, p Part) error {
	listed, err := v.Folders(t, p.Owner)
	if err != nil {
		return err
	}
	files := t.FilesIn(p.Owner, p, false)
	folders := Selection{Where: `WHERE f.user_id = $1 AND f.deleted_at IS NULL`, Args: files.Args}
	if listed != nil {
		folders = folders.And(t.DB.Dialect.InList("f.id", "$%d"), sqldb.JSONList(listed...))
	}
	// newest returns a query for the newest time in a column; for own files it reads a single index entry.
	newest := func(column, table string, s Selection) string {
		return `(SELECT ` + column + ` FROM ` + table + ` f ` + s.Where + ` ORDER BY ` + column + ` DESC LIMIT 1)`
	}
	var found [3]sqldb.Time
	err = t.Row(`SELECT `+newest("created_at", "files", files)+`, `+newest("updated_at", "files", files)+`,
		`+newest("updated_at", "folders", folders), folders.Args...).
		Scan(&found[0], &found[1], &found[2])
	for i, at := range []*time.Time{&r.FilesCreated, &r.FilesUpdated, &r.FoldersUpdated} {
		if time.Time(found[i]).After(*at) {
			*at = time.Time(found[i])
		}
	}
	return err
}
