package store

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Restore takes files and folders out of the trash in one commit. Each one returns to its old
// folder. It moves to the root folder if the old folder was deleted for good or is still in the
// trash, or if folders would be nested too deep there. A folder gets another name if its own is
// taken. Restore ignores ids that are not in the user's trash, and returns the ids of what it has
// restored. It also brings back shared folders that the user has left.
func (d *DB) Restore(ctx context.Context, user int32, files, folders []int32) (gotFiles, gotFolders []int32, err error) {
	err = d.Write(ctx, "restore from trash", func(t *Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		// Folders that were moved to the trash last are restored first, because a folder that was
		// moved to the trash earlier may have been inside one that was moved later.
		trashed, err := List(t, ScanID, `SELECT id FROM folders
			WHERE user_id = $1 AND deleted_at > $3 AND `+t.DB.Dialect.InList("id", "$2")+`
			ORDER BY deleted_at DESC, id`, user, sqldb.JSONList(folders...), sqldb.Time(PurgeAtOnce))
		if err != nil {
			return err
		}
		if gotFolders, err = t.rejoinShares(user, folders); err != nil {
			return err
		}
		for _, id := range trashed {
			switch err := t.restoreFolder(user, id); {
			case err == nil:
				gotFolders = append(gotFolders, id)
			case !errors.Is(err, teleplay.ErrNotFound): // ErrNotFound means that the folder was already restored together with another one
				return err
			}
		}
		query := `SELECT id FROM files
			WHERE user_id = $1 AND deleted_at > $3 AND ` + t.DB.Dialect.InList("id", "$2") + ` ORDER BY id`
		if gotFiles, err = List(t, ScanID, query, user, sqldb.JSONList(files...), sqldb.Time(PurgeAtOnce)); err != nil {
			return err
		}
		if err := t.RestoreFiles(user, gotFiles); err != nil {
			return err
		}
		if err := t.NoteUrgentIf(int64(len(gotFiles)+len(gotFolders)), nil); err != nil {
			return err
		}
		return t.Announce(user, "file", "added", gotFiles...)
	})
	return gotFiles, gotFolders, err
}

// RestoreFiles keeps the time of a file that had its name before another file in its folder got it, because by this
// time package paths decides to which of them the name leads. "IS TRUE" keeps the database from searching by that
// time, which would read each recently changed file once for each restored one.
func (t *Tx) RestoreFiles(user int32, ids []int32) error {
	return t.UpdateRows(user, ids, `UPDATE files SET deleted_at = NULL, updated_at = CASE WHEN EXISTS (SELECT 1 FROM files o
		WHERE o.user_id = files.user_id AND coalesce(o.folder_id, 0) = coalesce(files.folder_id, 0) AND o.name_sort = files.name_sort AND o.deleted_at IS NULL
		AND (o.updated_at BETWEEN files.updated_at AND files.deleted_at) IS TRUE) THEN updated_at ELSE $3 END, folder_id = (SELECT d.id FROM folders d
		WHERE d.user_id = files.user_id AND d.id = files.folder_id AND d.deleted_at IS NULL)`, sqldb.Time(t.Now))
}

func (t *Tx) restoreFolder(user, id int32) error {
	var parent sqldb.NullID
	var name string
	var deleted sqldb.Time
	const query = `SELECT parent_id, name, deleted_at FROM folders
		WHERE user_id = $1 AND id = $2 AND deleted_at IS NOT NULL`
	if err := t.Row(query, user, id).Scan(&parent, &name, &deleted); err != nil {
		return sqldb.MapNoRows(err, noFolder)
	}
	exists, err := t.Exists(`SELECT 1 FROM folders WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL`, user, parent)
	if err != nil {
		return err
	}
	if !exists {
		parent = 0
	}
	switch err := t.CheckParent(user, user, int32(parent), id); {
	case errors.Is(err, teleplay.ErrConflict): // folders would be nested too deep if the restored folder returned to its old parent folder
		parent = 0
	case err != nil:
		return err
	}
	if name, err = t.FreeName(user, int32(parent), id, name); err != nil {
		return err
	}
	if _, err := t.Exec(`UPDATE folders SET parent_id = $3, name = $4, name_key = $5, name_sort = $6, updated_at = $7 WHERE user_id = $1 AND id = $2`,
		user, id, parent, name, NameKey(name), SortKey(name), sqldb.Time(t.Now)); err != nil {
		return err
	}
	if err := t.setDeleted(user, []int32{id}, time.Time{}); err != nil {
		return err
	}
	return t.Announce(user, "folder", "added", id)
}
