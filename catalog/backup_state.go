package catalog

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"time"

	"github.com/teleplay/teleplay"
)

// addBackupState makes the secret of the recovery key, unless the library has one.
func (t *tx) addBackupState() error {
	secret := make([]byte, len(teleplay.BackupState{}.Secret))
	rand.Read(secret)
	_, err := t.exec(`INSERT INTO backups (id, secret, list_post, copy_posts, rebuilt_to) VALUES (1, $1, 0, '[]', 0) ON CONFLICT DO NOTHING`, secret)
	return err
}

var errNoRecoveryKey = teleplay.Fail(teleplay.ErrNotFound, "", "The library has no recovery key yet. Start its node once with this version of TelePlay.")

// BackupState returns the state of the backups. It fails with ErrNotFound before the first call of Bind.
func (d *DB) BackupState(ctx context.Context) (s teleplay.BackupState, err error) {
	err = d.read(ctx, "read the state of the backups", func(t *tx) error {
		s, err = backupState(t.ctx, t.Tx, keyChangesMigration)
		return err
	})
	return s, err
}

// backupState reads the state from a database that has at least this schema.
func backupState(ctx context.Context, t *sql.Tx, schema int64) (s teleplay.BackupState, err error) {
	later := `former_keys, retired_keys, other_list`
	if schema < keyChangesMigration { // a command reads the database of an older node
		later = `'[]', 0, 0`
	}
	var secret []byte
	var retired int
	err = t.QueryRowContext(ctx, `SELECT channel, secret, list_post, copy_posts, made_at, `+later+` FROM backups, bound_to`).
		Scan(&s.Channel, &secret, &s.List, asJSON[[]int32]{&s.Copies}, (*dbTime)(&s.Made), asJSON[[]string]{&s.FormerKeys}, &retired, &s.OtherList)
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
func (d *DB) SetBackupPosts(ctx context.Context, p teleplay.BackupPosts) error {
	return d.write(ctx, "store the state of the backups", func(t *tx) error {
		_, err := t.exec(`UPDATE backups SET list_post = $1, copy_posts = $2, made_at = $3`, p.List, asJSON[[]int32]{&p.Copies}, dbTime(p.Made))
		return err
	})
}

// SetOtherList stores which post lists the backups of another library, and a notice for these chats.
func (d *DB) SetOtherList(ctx context.Context, post int32, chats []int64, notice string) error {
	return d.write(ctx, "store the list of another library", func(t *tx) error {
		if _, err := t.exec(`UPDATE backups SET other_list = $1`, post); err != nil {
			return err
		}
		return t.notify(chats, notice)
	})
}

// NewestFilePost returns the highest id of a post with a file of the library; 0 = there is none.
func (d *DB) NewestFilePost(ctx context.Context) (post int32, err error) {
	err = d.read(ctx, "find the newest post", func(t *tx) error {
		return t.row(`SELECT ` + newestPost).Scan(&post)
	})
	return post, err
}

// HasFiles reports whether any user has a file, also in the trash.
func (d *DB) HasFiles(ctx context.Context) (has bool, err error) {
	err = d.read(ctx, "look for files", func(t *tx) error {
		has, err = t.exists(`SELECT 1 FROM files LIMIT 1`)
		return err
	})
	return has, err
}

// ChangesSince counts the files and folders that were added, changed or moved to the trash after a time.
// It stops counting at about limit.
func (d *DB) ChangesSince(ctx context.Context, since time.Time, limit int) (changes int, err error) {
	err = d.read(ctx, "count changes", func(t *tx) error {
		changes = 0
		for _, table := range []string{"files", "folders"} {
			for _, changed := range []string{`user_id IN (SELECT id FROM users) AND deleted_at IS NULL AND updated_at > $1`, `deleted_at > $1`} {
				var n int
				query := `SELECT count(*) FROM (SELECT 1 FROM ` + table + ` WHERE ` + changed + ` LIMIT $2) changed`
				if err := t.row(query, dbTime(since), limit).Scan(&n); err != nil {
					return err
				}
				changes += n
			}
		}
		return nil
	})
	return changes, err
}
