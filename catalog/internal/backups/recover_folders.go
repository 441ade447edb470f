package backups

import (
	"database/sql"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// recoverPath returns the folder for a recovered file whose post names these folders. It adds those that were made after
// the backup, with their old ids. It never chooses a folder by its name, because that one may be shared. It leaves out folders
// that are in the trash or belong to another person. Unless the file was shared, it also leaves out those that the backup
// opens to others, because that share or link had ended before the file came.
func recoverPath(t *store.Tx, owner int32, path []teleplay.FolderName, shared bool) (folder int32, err error) {
	var lacking []teleplay.FolderName
	for _, f := range slices.Backward(path) {
		var usable bool
		err := t.Row(`SELECT user_id = $2 AND deleted_at IS NULL FROM folders WHERE id = $1`, f.ID, owner).Scan(&usable)
		if err == nil && usable && !shared {
			var open bool
			open, err = t.IsOpen(owner, f.ID)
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
		if err := t.CheckParent(owner, owner, folder); errors.Is(err, teleplay.ErrConflict) {
			break // folders would be nested too deep
		} else if err != nil {
			return 0, err
		}
		name, err := t.FreeName(owner, folder, f.ID, store.SanitizeName(f.Name))
		if err != nil {
			return 0, err
		}
		if err := t.InsertFolder(teleplay.Folder{ID: f.ID, User: owner, Parent: folder, Name: name, Created: t.Now, Updated: t.Now}); err != nil {
			return 0, err
		}
		if err := t.Announce(owner, "folder", "added", f.ID); err != nil {
			return 0, err
		}
		folder = f.ID
	}
	return folder, nil
}
