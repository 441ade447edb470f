package store

import (
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// RecoveredFolder returns the id of a user's teleplay.RecoveredFolder, which it adds if necessary.
func (t *Tx) RecoveredFolder(user int32) (folder int32, err error) {
	err = t.Row(`SELECT id FROM folders WHERE user_id = $1 AND coalesce(parent_id, 0) = 0
		AND name_key = $2 AND deleted_at IS NULL`, user, NameKey(teleplay.RecoveredFolder)).Scan(&folder)
	if !errors.Is(err, sql.ErrNoRows) {
		return folder, err
	}
	if folder, err = t.NewID("folders"); err != nil {
		return 0, err
	}
	if err := t.InsertFolder(teleplay.Folder{ID: folder, User: user, Name: teleplay.RecoveredFolder, Created: t.Now, Updated: t.Now}); err != nil {
		return 0, err
	}
	return folder, t.Announce(user, "folder", "added", folder)
}
