package store

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// When a folder is moved to the trash, everything in it gets the same deleted_at, and the trash
// shows the folder as one item. The following conditions select the items: files and folders whose
// parent folder does not have the same deleted_at. They leave out what users have deleted for good
// (see PurgeAtOnce).

const (
	trashedFile = `FROM files f WHERE f.deleted_at > $2 AND NOT EXISTS (SELECT 1 FROM folders d
		WHERE d.user_id = f.user_id AND d.id = f.folder_id AND d.deleted_at = f.deleted_at) AND f.user_id = $1`
	trashedFolder = `FROM folders f WHERE f.deleted_at > $2 AND NOT EXISTS (SELECT 1 FROM folders d
		WHERE d.user_id = f.user_id AND d.id = f.parent_id AND d.deleted_at = f.deleted_at) AND f.user_id = $1`
)

// Trash returns one page of the items in the user's trash, last deleted first, and the number of
// all items.
func (d *DB) Trash(ctx context.Context, user int32, page, perPage int) (items []teleplay.Trashed, total int, err error) {
	err = d.Read(ctx, "list trash", func(t *Tx) error {
		args := []any{user, sqldb.Time(PurgeAtOnce), sqldb.Time(t.Now.Add(-d.TrashLife))}
		query := `SELECT (SELECT count(*) ` + trashedFile + `) + (SELECT count(*) ` + trashedFolder + `) +
			(SELECT count(*) ` + leftFolder + `)`
		if err := t.Row(query, args...).Scan(&total); err != nil {
			return err
		}
		var owners []int32
		items, err = List(t, func(s Scanner) (i teleplay.Trashed, err error) {
			owners = append(owners, 0)
			err = s.Scan(&i.Folder, &i.ID, &owners[len(owners)-1], &i.Name, &i.Files, &i.Size, (*sqldb.Time)(&i.Deleted), &i.Replaced, &i.Held)
			i.Purge = i.Deleted.Add(d.TrashLife)
			if i.Held {
				i.Purge = t.Now.Add(d.TrashLife)
			}
			return i, err
		}, `SELECT * FROM (
				SELECT false AS folder, f.id AS id, f.user_id, f.file_name, 1, f.file_size,
				f.deleted_at AS deleted_at, coalesce(f.replaced_at = f.deleted_at, false), NOT (`+Expires+`) `+trashedFile+`
				UNION ALL SELECT true, f.id, f.user_id, f.name, 0, 0, f.deleted_at, false, false `+trashedFolder+`
				UNION ALL SELECT true, f.id, f.user_id, f.name, 0, 0, l.deleted_at, false, false `+leftFolder+`) items
			ORDER BY deleted_at DESC, folder DESC, id LIMIT $4 OFFSET $5`, append(args, perPage, int64(page-1)*int64(perPage))...)
		if err != nil {
			return err
		}
		restoredUntil, err := t.restoredUntil(user)
		if err != nil {
			return err
		}
		for i := range items {
			it := &items[i]
			if it.Restored = owners[i] == user && !it.Deleted.After(restoredUntil); it.Restored {
				it.Purge = t.Now.Add(d.TrashLife)
			}
			if it.Folder {
				if err := t.Row(t.Subtree()+`SELECT count(*), CAST(coalesce(sum(f.file_size), 0) AS BIGINT) FROM subtree b CROSS JOIN files f
					WHERE f.user_id = $1 AND f.folder_id = b.id AND f.deleted_at IS NOT DISTINCT FROM b.deleted_at`,
					owners[i], sqldb.JSONList(it.ID)).Scan(&it.Files, &it.Size); err != nil {
					return err
				}
				if it.OwnerName, err = t.ownerName(user, owners[i]); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return items, total, err
}

func (d *DB) TrashFile(ctx context.Context, user, id int32) error {
	return d.Write(ctx, "move file to the trash", func(t *Tx) error {
		return t.TrashFile(user, id)
	})
}

func (t *Tx) TrashFile(user, id int32) error {
	n, err := t.Exec(`UPDATE files SET deleted_at = $3 WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL`, user, id, sqldb.Time(t.TrashTime()))
	if err != nil {
		return err
	}
	if n == 0 {
		_, err := t.OwnFile(user, id) // this returns why the user cannot delete the file
		return err
	}
	if err := t.NoteTrashed(user, []int32{id}, nil); err != nil {
		return err
	}
	return t.Announce(user, "file", "removed", id)
}

// TrashFolder moves a folder and everything in it to the trash as one item. If moveFilesTo is not
// nil, all files in the folder and its subfolders first move to the folder moveFilesTo (0 = the
// root folder) and stay in the library. TrashFolder fails with ErrConflict folder_cycle if
// moveFilesTo is the folder itself or one of its subfolders. For the top folder of a share, the user only
// leaves the share.
func (d *DB) TrashFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error {
	return d.Write(ctx, "move folder to the trash", func(t *Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		if id == 0 {
			return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
		}
		if err := t.RequireFolder(user, id); errors.Is(err, teleplay.ErrNotFound) {
			return t.leaveShare(user, id, moveFilesTo, t.TrashTime())
		} else if err != nil {
			return err
		}
		return t.RemoveFolder(user, id, moveFilesTo, t.TrashTime())
	})
}

func (t *Tx) RemoveFolder(user, id int32, moveFilesTo *int32, when time.Time) error {
	if moveFilesTo != nil {
		owner, err := t.TargetOwner(user, *moveFilesTo)
		if err != nil {
			return err
		}
		ancestors, err := t.Ancestors(user, *moveFilesTo)
		if err != nil {
			return err
		}
		if slices.Contains(ancestors, id) {
			return errCycle
		}
		files, err := t.subtreeFiles(user, []int32{id}, ` AND f.deleted_at IS NULL`)
		if err != nil {
			return err
		}
		if err := t.MoveFiles(user, owner, files, *moveFilesTo); err != nil {
			return err
		}
	}
	if err := t.setDeleted(user, []int32{id}, when); err != nil {
		return err
	}
	return t.Announce(user, "folder", "removed", id)
}

// setDeleted moves folders and everything in them to the trash. The parameter when is the time of
// the deletion. If it is the zero time, setDeleted takes the folders out of the trash instead.
func (t *Tx) setDeleted(user int32, folders []int32, when time.Time) error {
	files, err := t.subtreeFiles(user, folders, "")
	if err != nil {
		return err
	}
	subfolders, err := List(t, ScanID, t.Subtree()+`SELECT id FROM subtree`, user, sqldb.JSONList(folders...))
	if err != nil {
		return err
	}
	if err := t.UpdateRows(user, files, `UPDATE files SET deleted_at = $3`, sqldb.Time(when)); err != nil {
		return err
	}
	if err := t.UpdateRows(user, subfolders, `UPDATE folders SET deleted_at = $3`, sqldb.Time(when)); err != nil {
		return err
	}
	if !when.IsZero() {
		if err := t.NoteTrashed(user, files, subfolders); err != nil {
			return err
		}
	}
	return t.shareTrashed(user, subfolders, !when.IsZero())
}

// restoredUntil returns the newest time of deletion in the restored part of a user's trash, or PurgeAtOnce if
// there is no such part.
func (t *Tx) restoredUntil(user int32) (time.Time, error) {
	var until time.Time
	err := t.Row(`SELECT deleted_until FROM restored_trash WHERE user_id = $1`, user).Scan((*sqldb.Time)(&until))
	if errors.Is(err, sql.ErrNoRows) {
		return PurgeAtOnce, nil
	}
	return until, err
}
