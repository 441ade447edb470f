// Package backups writes a copy of the catalog, makes a library from such a copy, and recovers files from their posts.
// Package backup encrypts the copies, and decides when to make one.
package backups

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Backups writes and restores copies of the catalog, and stores the state of the backups.
type Backups struct{ DB *store.DB }

var errNoRecoveryKey = teleplay.Fail(teleplay.ErrNotFound, "", "The library has no recovery key yet. Start its node once with this version of TelePlay.")

// BackupState returns the state of the backups. It fails with ErrNotFound before the first call of Bind.
func (bs Backups) BackupState(ctx context.Context) (teleplay.BackupState, error) {
	return store.Read(ctx, bs.DB, "read the state of the backups", func(t *store.Tx) (teleplay.BackupState, error) {
		return backupState(t.Ctx, t.Tx, keyChangesMigration)
	})
}

// backupState reads the state from a database that has at least this schema.
func backupState(ctx context.Context, t *sql.Tx, schema int64) (s teleplay.BackupState, err error) {
	later := `former_keys, retired_keys, other_list`
	if schema < keyChangesMigration { // a command reads a database that is not migrated yet
		later = `'[]', 0, 0`
	}
	var secret []byte
	var retired int
	err = t.QueryRowContext(ctx, `SELECT channel, secret, list_post, copy_posts, made_at, `+later+` FROM backups, bound_to`).
		Scan(&s.Channel, &secret, &s.List, sqldb.AsJSON(&s.Copies), (*sqldb.Time)(&s.Made), sqldb.AsJSON(&s.FormerKeys), &retired, &s.OtherList)
	s.ChangingKey = retired < len(s.FormerKeys)
	if len(s.FormerKeys) == 0 {
		s.FormerKeys = nil
	}
	if errors.Is(err, sql.ErrNoRows) {
		err = errNoRecoveryKey
	}
	copy(s.Secret[:], secret)
	return s, err
}

// SetBackupPosts stores where the copies are.
func (bs Backups) SetBackupPosts(ctx context.Context, p teleplay.BackupPosts) error {
	return store.Exec(ctx, bs.DB, "store the state of the backups",
		`UPDATE backups SET list_post = $1, copy_posts = $2, made_at = $3`, p.List, sqldb.AsJSON(&p.Copies), sqldb.Time(p.Made))
}

// SetOtherList stores which post lists the backups of another library, and a notice for these chats.
func (bs Backups) SetOtherList(ctx context.Context, post int32, chats []int64, notice string) error {
	return bs.DB.Write(ctx, "store the list of another library", func(t *store.Tx) error {
		if _, err := t.Exec(`UPDATE backups SET other_list = $1`, post); err != nil {
			return err
		}
		return t.Notify(chats, notice)
	})
}

// NewestFilePost returns the highest id of a post with a file of the library; 0 = there is none.
func (bs Backups) NewestFilePost(ctx context.Context) (post int32, err error) {
	return store.ReadValue[int32](ctx, bs.DB, "find the newest post", `SELECT `+store.NewestPost)
}

// HasFiles reports whether any user has a file, also in the trash.
func (bs Backups) HasFiles(ctx context.Context) (has bool, err error) {
	return store.Exists(ctx, bs.DB, "look for files", `SELECT 1 FROM files LIMIT 1`)
}

// ChangesSince counts the files and folders that were added, changed or moved to the trash after a time.
// It stops counting at about limit.
func (bs Backups) ChangesSince(ctx context.Context, since time.Time, limit int) (changes int, err error) {
	err = bs.DB.Read(ctx, "count changes", func(t *store.Tx) error {
		changes = 0
		for _, table := range []string{"files", "folders"} {
			for _, changed := range []string{`user_id IN (SELECT id FROM users) AND deleted_at IS NULL AND updated_at > $1`, `deleted_at > $1`} {
				var n int
				query := `SELECT count(*) FROM (SELECT 1 FROM ` + table + ` WHERE ` + changed + ` LIMIT $2) changed`
				if err := t.Row(query, sqldb.Time(since), limit).Scan(&n); err != nil {
					return err
				}
				changes += n
			}
		}
		return nil
	})
	return changes, err
}
