package catalog

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
)

// When a folder is moved to the trash, everything in it gets the same deleted_at, and the trash
// shows the folder as one item. The following conditions select the items: files and folders whose
// parent folder does not have the same deleted_at. They leave out what users have deleted for good
// (see purgeAtOnce).

const (
	trashedFile = `FROM files f WHERE f.deleted_at > $2 AND NOT EXISTS (SELECT 1 FROM folders d
		WHERE d.user_id = f.user_id AND d.id = f.folder_id AND d.deleted_at = f.deleted_at) AND f.user_id = $1`
	trashedFolder = `FROM folders f WHERE f.deleted_at > $2 AND NOT EXISTS (SELECT 1 FROM folders d
		WHERE d.user_id = f.user_id AND d.id = f.parent_id AND d.deleted_at = f.deleted_at) AND f.user_id = $1`
)

// Trash returns one page of the items in the user's trash, last deleted first, and the number of
// all items.
func (d *DB) Trash(ctx context.Context, user int32, page, perPage int) (items []teleplay.Trashed, total int, err error) {
	err = d.read(ctx, "list trash", func(t *tx) error {
		args := []any{user, dbTime(purgeAtOnce), dbTime(t.now.Add(-d.trashLife))}
		query := `SELECT (SELECT count(*) ` + trashedFile + `) + (SELECT count(*) ` + trashedFolder + `) +
			(SELECT count(*) ` + leftFolder + `)`
		if err := t.row(query, args...).Scan(&total); err != nil {
			return err
		}
		var owners []int32
		items, err = list(t, func(s scanner) (i teleplay.Trashed, err error) {
			owners = append(owners, 0)
			err = s.Scan(&i.Folder, &i.ID, &owners[len(owners)-1], &i.Name, &i.Files, &i.Size, (*dbTime)(&i.Deleted), &i.Replaced)
			i.Purge = i.Deleted.Add(d.trashLife)
			return i, err
		}, `SELECT * FROM (
				SELECT false AS folder, f.id AS id, f.user_id, f.file_name, 1, f.file_size,
				f.deleted_at AS deleted_at, coalesce(f.replaced_at = f.deleted_at, false) `+trashedFile+`
				UNION ALL SELECT true, f.id, f.user_id, f.name, 0, 0, f.deleted_at, false `+trashedFolder+`
				UNION ALL SELECT true, f.id, f.user_id, f.name, 0, 0, l.deleted_at, false `+leftFolder+`) items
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
				it.Purge = t.now.Add(d.trashLife)
			}
			if it.Folder {
				if err := t.row(t.subtree()+`SELECT count(*), CAST(coalesce(sum(f.file_size), 0) AS BIGINT) FROM subtree b CROSS JOIN files f
					WHERE f.user_id = $1 AND f.folder_id = b.id AND f.deleted_at IS NOT DISTINCT FROM b.deleted_at`,
					owners[i], jsonList(it.ID)).Scan(&it.Files, &it.Size); err != nil {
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
	return d.write(ctx, "move file to the trash", func(t *tx) error {
		return t.trashFile(user, id)
	})
}

func (t *tx) trashFile(user, id int32) error {
	n, err := t.exec(`UPDATE files SET deleted_at = $3 WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL`, user, id, dbTime(t.now))
	if err != nil {
		return err
	}
	if n == 0 {
		_, err := t.ownFile(user, id) // this returns why the user cannot delete the file
		return err
	}
	if err := t.noteTrashed(user, []int32{id}, nil); err != nil {
		return err
	}
	return t.announce(user, "file", "removed", id)
}

// TrashFolder moves a folder and everything in it to the trash as one item. If moveFilesTo is not
// nil, all files in the folder and its subfolders first move to the folder moveFilesTo (0 = the
// root folder) and stay in the library. TrashFolder fails with ErrConflict folder_cycle if
// moveFilesTo is the folder itself or one of its subfolders. For the top folder of a share, the user only
// leaves the share.
func (d *DB) TrashFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error {
	return d.write(ctx, "move folder to the trash", func(t *tx) error {
		if err := t.requireUser(user); err != nil {
			return err
		}
		if id == 0 {
			return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
		}
		if err := t.requireFolder(user, id); errors.Is(err, teleplay.ErrNotFound) {
			return t.leaveShare(user, id, moveFilesTo, t.now)
		} else if err != nil {
			return err
		}
		return t.removeFolder(user, id, moveFilesTo, t.now)
	})
}

func (t *tx) removeFolder(user, id int32, moveFilesTo *int32, when time.Time) error {
	if moveFilesTo != nil {
		owner, err := t.targetOwner(user, *moveFilesTo)
		if err != nil {
			return err
		}
		ancestors, err := t.ancestors(user, *moveFilesTo)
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
		if err := t.moveFiles(user, owner, files, *moveFilesTo); err != nil {
			return err
		}
	}
	if err := t.setDeleted(user, []int32{id}, when); err != nil {
		return err
	}
	return t.announce(user, "folder", "removed", id)
}

// setDeleted moves folders and everything in them to the trash. The parameter when is the time of
// the deletion. If it is the zero time, setDeleted takes the folders out of the trash instead.
func (t *tx) setDeleted(user int32, folders []int32, when time.Time) error {
	files, err := t.subtreeFiles(user, folders, "")
	if err != nil {
		return err
	}
	subfolders, err := list(t, scanID, t.subtree()+`SELECT id FROM subtree`, user, jsonList(folders...))
	if err != nil {
		return err
	}
	if err := t.updateRows(user, files, `UPDATE files SET deleted_at = $3`, dbTime(when)); err != nil {
		return err
	}
	if err := t.updateRows(user, subfolders, `UPDATE folders SET deleted_at = $3`, dbTime(when)); err != nil {
		return err
	}
	if !when.IsZero() {
		if err := t.noteTrashed(user, files, subfolders); err != nil {
			return err
		}
	}
	return t.shareTrashed(user, subfolders, !when.IsZero())
}
