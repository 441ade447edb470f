package catalog

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
)

// Revision returns the current revision of the user's library. Its number Rev grows with every
// change of what the user sees. Its times ignore files and folders in the trash.
func (d *DB) Revision(ctx context.Context, user int32) (r teleplay.Revision, err error) {
	err = d.read(ctx, "read revision of the user's library", func(t *tx) error {
		if r.Rev, err = t.rev(user); err != nil {
			return err
		}
		v, err := t.view(user)
		if err != nil {
			return err
		}
		for _, p := range v.allParts() {
			if err := t.addNewestTimes(&r, v, p); err != nil {
				return err
			}
		}
		return nil
	})
	return r, err
}

// addNewestTimes raises the times of a revision to those of the files and folders in a part.
func (t *tx) addNewestTimes(r *teleplay.Revision, v *view, p part) error {
	listed, err := v.folders(t, p.owner)
	if err != nil {
		return err
	}
	files := t.filesIn(p.owner, p, false)
	folders := selection{where: `WHERE f.user_id = $1 AND f.deleted_at IS NULL`, args: files.args}
	if listed != nil {
		folders = folders.and(t.db.dialect.inList("f.id", "$%d"), jsonList(listed...))
	}
	// newest returns a query for the newest time in a column; for own files it reads a single index entry.
	newest := func(column, table string, s selection) string {
		return `(SELECT ` + column + ` FROM ` + table + ` f ` + s.where + ` ORDER BY ` + column + ` DESC LIMIT 1)`
	}
	var found [3]dbTime
	err = t.row(`SELECT `+newest("created_at", "files", files)+`, `+newest("updated_at", "files", files)+`,
		`+newest("updated_at", "folders", folders), folders.args...).
		Scan(&found[0], &found[1], &found[2])
	for i, at := range []*time.Time{&r.FilesCreated, &r.FilesUpdated, &r.FoldersUpdated} {
		if time.Time(found[i]).After(*at) {
			*at = time.Time(found[i])
		}
	}
	return err
}
