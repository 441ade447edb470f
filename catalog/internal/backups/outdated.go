package backups

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// This file is for a database that is older than another one of its library.

// IsBehindCopy reports whether the copy in the file at path is of this generation, and has more urgent changes than this database.
func (bs Backups) IsBehindCopy(ctx context.Context, path string) (_ bool, err error) {
	source, err := OpenCopyFile(path, "mode=ro&immutable=1")
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, source.Close()) }()
	_, info, err := readCopyInfo(ctx, source)
	if err != nil {
		return false, err
	}
	var changes int64
	if err := source.QueryRowContext(ctx, `SELECT urgent_changes FROM backups`).Scan(&changes); err != nil && !errors.Is(err, sql.ErrNoRows) {
		return false, err
	}
	own, err := bs.Lineage(ctx)
	return err == nil && info.Generation == own.Generation && changes > own.Changes, err
}

// KeepLogins gives a library from OpenCopy the logins of the database that it was copied from, except those by app passwords,
// which have new ids.
func (bs Backups) KeepLogins(ctx context.Context, source *store.DB) error {
	return bs.withOther(ctx, "keep the logins", OtherCatalog{DB: source}, func(from, to *store.Tx) error {
		rows := rowCopier{from.Tx, to.Tx, 1, to.ResetTimeout}
		if err := rows.copy(ctx, "sessions", `SELECT * FROM sessions WHERE coalesce(password_id, 0) = 0`); err != nil {
			return err
		}
		return rows.copy(ctx, "replaced_token_ids", `SELECT * FROM replaced_token_ids`)
	})
}

// SuspendAccess ends all shares, links and app passwords, and on request all logins, because nobody can tell which of them the
// other database has ended. They count as lost, so a restore of its backup brings back those that it has. No node may use this DB.
func (bs Backups) SuspendAccess(ctx context.Context, withLogins bool) error {
	return bs.DB.Write(ctx, "suspend all access", func(t *store.Tx) error {
		if err := noteAccessAsLost(t); err != nil {
			return err
		}
		for _, statement := range []string{
			`INSERT INTO ended_shares (id, revoked_at) SELECT id, $1 FROM shares`,
			`UPDATE app_passwords SET revoked_at = $1 WHERE revoked_at IS NULL`,
			fmt.Sprintf(`UPDATE sessions SET revoked_at = $1 WHERE revoked_at IS NULL AND (%t OR coalesce(password_id, 0) <> 0)`, withLogins),
		} {
			if _, err := t.Exec(statement, sqldb.Time(t.Now)); err != nil {
				return err
			}
		}
		for _, statement := range []string{
			`DELETE FROM left_shares`, `DELETE FROM shares`, `DELETE FROM links`, `UPDATE users SET auth_version = auth_version + 1`,
		} {
			if _, err := t.Exec(statement); err != nil {
				return err
			}
		}
		return nil
	})
}

// noteAccessAsLost makes the names of allAccess in Go, because PostgreSQL lacks hex.
func noteAccessAsLost(t *store.Tx) error {
	names, err := store.List(t, func(s store.Scanner) (name string, err error) {
		var hash []byte
		err = s.Scan(&name, &hash)
		return fmt.Sprintf("%s%X", name, hash), err
	}, `SELECT 'link ', token_hash FROM links UNION ALL SELECT 'password ', hash FROM app_passwords WHERE revoked_at IS NULL
		UNION ALL SELECT `+shareAccess+`, NULL FROM shares`)
	for i := 0; i < len(names) && err == nil; i++ {
		t.ResetTimeout()
		_, err = t.Exec(`INSERT INTO lost_access (name) VALUES ($1) ON CONFLICT DO NOTHING`, names[i])
	}
	return err
}
