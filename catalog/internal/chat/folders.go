package chat

import (
	"context"
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// BotFolders stores for each person the folder that receives the files which the person sends to the bot. AddFile
// checks the choice for each file. So it counts again when the folder returns from the trash or is shared again.
type BotFolders struct{ DB *store.DB }

// Get returns the user's choice.
func (b BotFolders) Get(ctx context.Context, user int32) (c teleplay.BotFolder, err error) {
	err = b.DB.Read(ctx, "read the folder for files from the bot", func(t *store.Tx) error {
		to, err := botTargetOf(t, user)
		c = (teleplay.BotFolder{ID: to.folder, Unavailable: to.unavailable})
		if err != nil || to.folder == 0 {
			return err
		}
		f, err := t.Folder(user, to.folder)
		c.Name, c.OwnerName = f.Name, f.OwnerName
		return err
	})
	return c, err
}

// Set chooses a folder to which the user may add files; 0 is the root folder.
func (b BotFolders) Set(ctx context.Context, user, folder int32) error {
	return b.DB.Write(ctx, "choose the folder for files from the bot", func(t *store.Tx) error {
		if _, err := t.TargetOwner(user, folder); err != nil {
			return err
		}
		// After a restore without this change, private files could go into a shared folder again.
		const remove = `DELETE FROM bot_folders WHERE user_id = $1 AND coalesce(folder_id, -1) <> $2`
		if err := t.NoteUrgentIf(t.Exec(remove, user, folder)); err != nil || folder == 0 {
			return err
		}
		_, err := t.Exec(`INSERT INTO bot_folders (user_id, folder_id) VALUES ($1, $2) ON CONFLICT DO NOTHING`, user, folder)
		return err
	})
}

// botTarget is where a file goes that a person sends to the bot now.
type botTarget struct {
	owner, folder int32
	unavailable   bool // the person may not add to the chosen folder, so this is the person's root folder
}

func botTargetOf(t *store.Tx, user int32) (botTarget, error) {
	var folder int32
	switch err := t.Row(`SELECT folder_id FROM bot_folders WHERE user_id = $1`, user).Scan((*sqldb.NullID)(&folder)); {
	case errors.Is(err, sql.ErrNoRows):
		return botTarget{owner: user}, nil
	case err != nil:
		return botTarget{}, err
	}
	owner, err := t.TargetOwner(user, folder)
	if folder == 0 || errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrDenied) {
		return botTarget{owner: user, unavailable: true}, nil
	}
	return botTarget{owner: owner, folder: folder}, err
}

// sharedDuplicate is for a user whose files go to another person's folder. It returns a file of that person which has
// this Telegram document, and which the user can play. It fails with sql.ErrNoRows if there is none.
func sharedDuplicate(t *store.Tx, user int32, document int64) (teleplay.File, error) {
	to, err := botTargetOf(t, user)
	if err != nil {
		return teleplay.File{}, err
	}
	if to.owner == user {
		return teleplay.File{}, sql.ErrNoRows
	}
	ids, err := store.List(t, store.ScanID, `SELECT file_id FROM (`+store.DocumentsWhere(`f.user_id = $1`)+`) documents WHERE NOT missing`, to.owner, document)
	if err != nil {
		return teleplay.File{}, err
	}
	files, err := t.VisibleFiles(user, ids)
	if err != nil {
		return teleplay.File{}, err
	}
	if len(files) == 0 {
		return teleplay.File{}, sql.ErrNoRows
	}
	return files[0], nil
}
