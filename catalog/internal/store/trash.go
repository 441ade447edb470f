package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// When a folder is moved to the trash, everything in it gets the same deleted_at, and the trash
// shows the folder as one item. The following conditions select the items: files and folders whose
// parent folder does not have the same deleted_at. They leave out what users have deleted for good
// (see PurgeAtOnce). All items of a user with the same deleted_at are one deletion.

const (
	fileItem = `SELECT false AS folder, f.id, f.user_id, f.file_name, 1 AS files, f.file_size, f.deleted_at,
		coalesce(f.replaced_at = f.deleted_at, false) AS replaced, NOT (` + Expires + `) AS held, f.folder_id FROM files f
		WHERE f.deleted_at > $2 AND f.user_id = $1`
	trashItems = fileItem + ` AND f.deleted_at IS DISTINCT FROM (` + folderDeletedAt + `f.folder_id)
		UNION ALL SELECT true, f.id, f.user_id, f.name, 0, 0, f.deleted_at, false, false, f.parent_id FROM folders f WHERE f.deleted_at > $2
		AND f.user_id = $1 AND f.deleted_at IS DISTINCT FROM (` + folderDeletedAt + `f.parent_id)
		UNION ALL SELECT true, f.id, f.user_id, f.name, 0, 0, l.deleted_at, false, false, NULL ` + leftFolder
	// folderDeletedAt selects when the folder whose id follows was deleted. With NOT EXISTS instead, PostgreSQL would compare
	// each item with each deleted folder, because its statistics know none of them yet.
	folderDeletedAt = `SELECT d.deleted_at FROM folders d WHERE d.user_id + 0 = f.user_id AND d.id = `
	// placeInDeletion is 1 for the item that stands for its deletion.
	placeInDeletion = `row_number() OVER (PARTITION BY deleted_at ORDER BY user_id <> $1, folder DESC, file_size DESC, file_name, id)`
)

// Trash returns one page of the user's trash, last deleted first, and the number of all its entries.
func (d *DB) Trash(ctx context.Context, user int32, q teleplay.TrashQuery) (items []teleplay.Trashed, total int, err error) {
	err = d.Read(ctx, "list trash", func(t *Tx) error {
		from, order, args := trashItems, `deleted_at DESC, folder DESC, id`, []any{user, sqldb.Time(PurgeAtOnce), sqldb.Time(t.Now.Add(-d.TrashLife))}
		if !q.Grouped && !q.Deleted.IsZero() {
			from, order, args = fileItem, `coalesce(folder_id, 0), file_name, id`, args[:2]
		}
		from = `FROM (` + from + `) listed`
		if !q.Deleted.IsZero() {
			from, args = fmt.Sprint(from, ` WHERE deleted_at = $`, len(args)+1), append(args, sqldb.Time(q.Deleted))
		}
		count := `SELECT count(*) ` + from
		if q.Grouped {
			count, from = `SELECT count(DISTINCT deleted_at) `+from, `FROM (SELECT *, `+placeInDeletion+` AS n `+from+`) listed WHERE n = 1`
		}
		if err := cmp.Or(t.RaiseTimeout(), t.Row(count, args...).Scan(&total)); err != nil || q.Page-1 > total {
			return err
		}
		var owners []int32
		items, err = List(t, func(s Scanner) (i teleplay.Trashed, err error) {
			owners = append(owners, 0)
			err = s.Scan(&i.Folder, &i.ID, &owners[len(owners)-1], &i.Name, &i.Files, &i.Size, (*sqldb.Time)(&i.Deleted), &i.Replaced, &i.Held,
				&i.Restored, &i.FolderName)
			i.Purge = i.Deleted.Add(d.TrashLife)
			if i.Held || i.Restored {
				i.Purge = t.Now.Add(d.TrashLife)
			}
			return i, err
		}, `SELECT folder, id, user_id, file_name, files, file_size, deleted_at, replaced, held,
			EXISTS (SELECT 1 FROM restored_trash r WHERE r.user_id = $1 AND r.user_id = listed.user_id AND r.deleted_until >= listed.deleted_at),
			coalesce((SELECT name FROM folders d WHERE d.id = folder_id), '') `+from+` ORDER BY `+order+Limit((q.Page-1)*q.PerPage, q.PerPage), args...)
		for i := 0; i < len(items) && err == nil; i++ {
			it := &items[i]
			if it.Folder && (!q.Grouped || owners[i] != user) {
				if err := t.Row(t.Subtree()+`SELECT count(*), CAST(coalesce(sum(f.file_size), 0) AS BIGINT) FROM subtree b CROSS JOIN files f
					WHERE f.user_id = $1 AND f.folder_id = b.id AND f.deleted_at IS NOT DISTINCT FROM b.deleted_at`,
					owners[i], sqldb.JSONList(it.ID)).Scan(&it.Files, &it.Size); err != nil {
					return err
				}
				it.OwnerName, err = t.ownerName(user, owners[i])
			}
			if err == nil && q.Grouped {
				err = t.describeDeletion(user, it)
			}
		}
		return err
	})
	return items, total, err
}

// describeDeletion lets the first item of a deletion stand for all of it. Several items that make up a whole work get its title.
// So does a folder with a whole work that a person has corrected, because it may have the earlier title.
func (t *Tx) describeDeletion(user int32, it *teleplay.Trashed) error {
	all, when := &teleplay.Deletion{}, sqldb.Time(it.Deleted)
	items, err := List(t, func(s Scanner) (folder bool, err error) {
		var id int32
		err = s.Scan(&folder, &id)
		if folder {
			all.Folders = append(all.Folders, id)
		} else {
			all.Files = append(all.Files, id)
		}
		return folder, err
	}, `SELECT folder, id FROM (`+trashItems+`) items WHERE deleted_at = $4 ORDER BY id`, user, sqldb.Time(PurgeAtOnce), sqldb.Time(PurgeAtOnce), when)
	it.Deletion, all.Others = all, len(items)-1
	if err != nil || it.OwnerName != "" {
		return err
	}
	const files = ` FROM files f WHERE f.user_id = $1 AND f.deleted_at = $2`
	const hasPicture = `(EXISTS (SELECT 1 FROM work_pictures WHERE work_id = f.work_id AND name = 'poster')
		OR EXISTS (SELECT 1 FROM thumbs WHERE file_id = f.id AND kind = 'thumbnail' AND bytes IS NOT NULL))`
	var title string
	var corrected int
	err = t.Row(`SELECT n, size, corrected, coalesce((SELECT title FROM works w WHERE w.id = one_work
			AND NOT EXISTS (SELECT 1 FROM files f WHERE f.work_id = w.id AND f.deleted_at IS DISTINCT FROM $2 AND `+IsPlayable+`)), ''),
		(SELECT f.id`+files+` AND `+hasPicture+` ORDER BY f.role = 'artwork' AND f.label = 'poster' DESC, f.file_size DESC, f.id LIMIT 1)
		FROM (SELECT count(*) AS n, CAST(coalesce(sum(file_size), 0) AS BIGINT) AS size, count(correction) AS corrected,
			CASE WHEN count(work_id) = count(*) AND min(work_id) = max(work_id) THEN min(work_id) END AS one_work`+files+`) sums`,
		user, when).Scan(&it.Files, &it.Size, &corrected, &title, (*sqldb.NullID)(&all.Poster))
	if title != "" && all.Others > 0 {
		it.Name, all.Others = title, 0
	} else if title != "" && it.Folder && corrected > 0 && !strings.Contains(it.Name, title) {
		it.Name, it.FolderName = title, it.Name
	}
	t.ResetTimeout()
	return err
}

// TrashPoster returns the poster of the work of a file in the user's trash, or else the file's thumbnail.
func (d *DB) TrashPoster(ctx context.Context, user, file int32) (th teleplay.Thumb, err error) {
	err = d.Read(ctx, "read a poster in the trash", func(t *Tx) error {
		return sqldb.MapNoRows(t.Row(`SELECT coalesce(p.etag, t.etag), coalesce(p.bytes, t.bytes) FROM files f
			LEFT JOIN work_pictures p ON p.work_id = f.work_id AND p.name = 'poster' LEFT JOIN thumbs t ON t.file_id = f.id AND t.kind = 'thumbnail'
			WHERE f.user_id = $1 AND f.id = $2 AND f.deleted_at IS NOT NULL AND coalesce(p.bytes, t.bytes) IS NOT NULL`,
			user, file).Scan(&th.ETag, &th.Bytes), NoFile)
	})
	return th, err
}

func (d *DB) TrashFile(ctx context.Context, user, id int32) error {
	return d.Write(ctx, "move file to the trash", func(t *Tx) error { return t.TrashFile(user, id) })
}

func (t *Tx) TrashFile(user, id int32) error { return t.TrashFileAt(user, id, t.TrashTime()) }

// TrashFileAt adds a file to the deletion with this time.
func (t *Tx) TrashFileAt(user, id int32, when time.Time) error {
	n, err := t.Exec(`UPDATE files SET deleted_at = $3 WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL`, user, id, sqldb.Time(when))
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

// trashEmptied moves the folders of the works of these deleted files to the trash, from the bottom up, if they are empty now and nothing needs them.
// Uploads need a folder that was moved or renamed: without it, their next files would go to its former place, which others may see.
func (t *Tx) trashEmptied(user int32, files []int32, when time.Time) error {
	var homes []FolderRef
	var corrected []string
	names, err := List(t, func(s Scanner) (w works.Name, err error) {
		homes, corrected = append(homes, FolderRef{Owner: user}), append(corrected, "")
		err = s.Scan(&homes[len(homes)-1].ID, &w.Kind, &w.Key, &w.Title, &w.Year, &corrected[len(homes)-1])
		return w, err
	}, `SELECT DISTINCT coalesce(f.folder_id, 0), w.kind, w.name_key, w.name, w.name_year, CASE WHEN f.correction IS NULL THEN '' ELSE f.file_name END
		FROM files f CROSS JOIN works w WHERE w.id = f.work_id AND `+t.DB.Dialect.InList("f.id", "$1"), sqldb.JSONList(files...))
	own, units := []int32{}, NewUnitFinder(t)
	for i := 0; i < len(homes) && err == nil; i++ {
		var chain []chainFolder
		for chain, err = units.Chain(homes[i]); len(chain) > 1 && works.IsOwnFolder(PathOfChain(chain), names[i], corrected[i]); {
			own, chain = append(own, chain[len(chain)-1].ID), chain[:len(chain)-1]
		}
	}
	for emptied := own; err == nil && len(emptied) > 0; {
		if emptied, err = List(t, ScanID, `SELECT id FROM folders d WHERE `+t.DB.Dialect.InList("id", "$2")+` AND deleted_at IS NULL
			AND NOT EXISTS (SELECT 1 FROM files f WHERE f.user_id = $1 AND f.folder_id = d.id AND f.deleted_at IS NULL)
			AND NOT EXISTS (SELECT 1 FROM folders c WHERE c.user_id = $1 AND c.parent_id = d.id AND c.deleted_at IS NULL)
			AND NOT EXISTS (SELECT 1 FROM (`+NeededFolders+`) n WHERE n.folder_id = d.id)
			AND NOT EXISTS (SELECT 1 FROM source_folders r WHERE r.folder_id = d.id AND (r.parent_id <> coalesce(d.parent_id, 0) OR r.name_key <> d.name_key))
			ORDER BY id`, user, sqldb.JSONList(own...)); err == nil {
			err = cmp.Or(t.setDeleted(user, emptied, when), t.Announce(user, "folder", "removed", emptied...))
		}
	}
	return err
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
