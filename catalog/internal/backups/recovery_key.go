package backups

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// keyChangesMigration is the number of the migration that adds the former recovery keys.
const keyChangesMigration = 16

var errKeyReplaced = teleplay.Fail(teleplay.ErrConflict, "", "Somebody else has just changed the recovery key.")

// ReplaceKey replaces the secret of the recovery key, and makes a copy due. It fails with ErrConflict unless the library
// has the secret old. oldName is the public name of that key.
func (bs Backups) ReplaceKey(ctx context.Context, old, next [16]byte, oldName string) error {
	return bs.DB.Write(ctx, "change the recovery key", func(t *store.Tx) error {
		s, err := backupState(t.Ctx, t.Tx, keyChangesMigration)
		if err != nil {
			return err
		}
		if s.Secret != old {
			return errKeyReplaced
		}
		former := append(s.FormerKeys, oldName)
		_, err = t.Exec(`UPDATE backups SET secret = $1, former_keys = $2, made_at = NULL, list_key = coalesce(list_key, $3)`,
			next[:], sqldb.AsJSON(&former), listKey(old[:]))
		return err
	})
}

// RetireKeys stores that the first n former keys open nothing in the storage channel. If these are all former
// keys, it also stores a notice for these chats.
func (bs Backups) RetireKeys(ctx context.Context, n int, chats []int64, notice string) error {
	return bs.DB.Write(ctx, "finish the change of the recovery key", func(t *store.Tx) error {
		if _, err := t.Exec(`UPDATE backups SET retired_keys = $1`, n); err != nil {
			return err
		}
		if s, err := backupState(t.Ctx, t.Tx, keyChangesMigration); err != nil || s.ChangingKey {
			return err
		}
		return t.Notify(chats, notice)
	})
}
