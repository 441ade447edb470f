package catalog

import (
	"database/sql"
	"errors"
	"slices"

	"github.com/teleplay/teleplay"
)

// folderPath returns the folders that lead from the owner's root folder to a folder, for a teleplay.PostNote.
func (t *tx) folderPath(owner, folder int32) ([]teleplay.FolderName, error) {
	return list(t, func(s scanner) (f teleplay.FolderName, err error) {
		err = s.Scan(&f.ID, &f.Name)
		return f, err
	}, `WITH RECURSIVE above (id, parent_id, name, height) AS (SELECT id, parent_id, name, 0 FROM folders WHERE user_id = $1 AND id = $2
		UNION ALL SELECT d.id, d.parent_id, d.name, height + 1 FROM above a JOIN folders d ON d.id = a.parent_id WHERE height < $3)
		SELECT id, name FROM above ORDER BY height DESC`, owner, folder, maxDepth)
}

// isOpen reports whether a share or a public link opens a folder to others.
func (t *tx) isOpen(owner, folder int32) (bool, error) {
	open, err := t.openAbove(openFolders, owner, "folder", []int32{folder})
	return len(open) > 0, err
}

// recoverPath returns the folder for a recovered file whose post names these folders. It adds those that were made after
// the backup, with their old ids. It never chooses a folder by its name, because that one may be shared. It leaves out folders
// that are in the trash or belong to another person. Unless the file was shared, it also leaves out those that the backup
// opens to others, because that share or link had ended before the file came.
func (t *tx) recoverPath(owner int32, path []teleplay.FolderName, shared bool) (folder int32, err error) {
	var lacking []teleplay.FolderName
	for _, f := range slices.Backward(path) {
		var usable bool
		err := t.row(`SELECT user_id = $2 AND deleted_at IS NULL FROM folders WHERE id = $1`, f.ID, owner).Scan(&usable)
		if err == nil && usable && !shared {
			var open bool
			open, err = t.isOpen(owner, f.ID)
			usable = !open
		}
		if errors.Is(err, sql.ErrNoRows) {
			if !slices.ContainsFunc(lacking, func(other teleplay.FolderName) bool { return other.ID == f.ID }) { // people can edit captions
				lacking = append(lacking, f)
			}
		} else if err != nil {
			return 0, err
		} else if usable {
			folder = f.ID
			break
		}
	}
	for _, f := range slices.Backward(lacking) {
		if err := t.checkParent(owner, owner, folder); errors.Is(err, teleplay.ErrConflict) {
			break // folders would be nested too deep
		} else if err != nil {
			return 0, err
		}
		name, err := t.freeName(owner, folder, f.ID, sanitizeName(f.Name))
		if err != nil {
			return 0, err
		}
		if err := t.insertFolder(teleplay.Folder{ID: f.ID, User: owner, Parent: folder, Name: name, Created: t.now, Updated: t.now}); err != nil {
			return 0, err
		}
		if err := t.announce(owner, "folder", "added", f.ID); err != nil {
			return 0, err
		}
		folder = f.ID
	}
	return folder, nil
}
