package backups

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/logins"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OpenCopy makes a library from the copy in the file at path, and opens it. o.URL must name a SQLite file
// that does not exist. The rows go into the schema that the copy had, and the usual migrations follow.
func OpenCopy(ctx context.Context, path string, o store.Options) (_ *store.DB, info teleplay.CopyInfo, err error) {
	o.SetDefaults()
	target, err := sqldb.DialectOf(o.URL)
	if err != nil {
		return nil, info, err
	}
	source, err := OpenCopyFile(path, "mode=ro&immutable=1")
	if err != nil {
		return nil, info, err
	}
	defer source.Close()
	schema, info, err := readCopyInfo(ctx, source)
	if err != nil {
		return nil, info, err
	}
	db, err := target.Open(true)
	if err != nil {
		return nil, info, err
	}
	if err = createTables(ctx, db, target, schema); err == nil {
		err = loadCopy(ctx, source, db, target, max(0, o.Now().Sub(info.Made)))
	}
	if err = errors.Join(err, db.Close()); err != nil {
		return nil, info, fmt.Errorf("read the copy of the catalog: %w", err)
	}
	d, err := store.Open(ctx, o)
	if err != nil {
		return nil, info, err
	}
	if err := d.Write(ctx, "prepare the restored library", prepareRestored); err != nil {
		return nil, info, errors.Join(err, d.Close())
	}
	return d, info, nil
}

// ReadCopyInfo describes the copy in the file at path, without the cost of OpenCopy.
func ReadCopyInfo(ctx context.Context, path string) (teleplay.CopyInfo, error) {
	source, err := OpenCopyFile(path, "mode=ro&immutable=1")
	if err != nil {
		return teleplay.CopyInfo{}, err
	}
	_, info, err := readCopyInfo(ctx, source)
	return info, errors.Join(err, source.Close())
}

func readCopyInfo(ctx context.Context, source *sql.DB) (schema int64, info teleplay.CopyInfo, err error) {
	err = source.QueryRowContext(ctx, `SELECT schema_version, made_at, settings FROM copy_info`).
		Scan(&schema, (*sqldb.Time)(&info.Made), sqldb.AsJSON(&info.Settings))
	if err == nil && schema >= store.GenerationsMigration {
		err = source.QueryRowContext(ctx, `SELECT coalesce(max(generation), 0) FROM backups`).Scan(&info.Generation)
	}
	if err != nil {
		err = fmt.Errorf("read the copy of the catalog: %w", err)
	}
	return schema, info, err
}

// prepareRestored changes what is not safe in a library that is older than the world around it, and asks for what the copy lacks.
func prepareRestored(t *store.Tx) error {
	if err := keepRestoredTrash(t); err != nil {
		return err
	}
	// Running nodes still refuse the ids of shares and app passwords that have ended since the copy.
	if err := t.EndTickets("true"); err != nil {
		return err
	}
	if err := logins.RenewPasswordIDs(t, "true"); err != nil {
		return err
	}
	if err := tasks.RepeatRestoredTasks(t); err != nil {
		return err
	}
	// A copy without notes does not say which machines have the files that are kept in all houses; see inventory.Note.
	if _, err := t.Exec(`INSERT INTO noted_machines SELECT 'house-' || id, 'The machines before the restore', '', '', '', false FROM keeps
		WHERE site = '' AND NOT EXISTS (SELECT 1 FROM noted_machines WHERE node NOT LIKE 'house-%' OR site = '') ORDER BY id LIMIT 1`); err != nil {
		return err
	}
	return noteRestore(t)
}

// revAfterRestore is added to the number of each user's newest event. Apps then see that they have
// missed events, and read the library again.
const revAfterRestore = 10_000_000

// versionAfterRestore is added to the version of each user's logins, which ends all access tokens.
const versionAfterRestore = 10_000

// loadCopy fills the tables of the new database db from a copy of this age.
func loadCopy(ctx context.Context, source, db *sql.DB, target sqldb.Dialect, age time.Duration) error {
	return InTransaction(ctx, source, func(from *sql.Tx) error {
		return InTransaction(ctx, db, func(to *sql.Tx) error {
			if err := replaceRows(ctx, rowCopier{from: from, to: to, rowsPerInsert: target.RowsPerInsert()}, target); err != nil {
				return err
			}
			// A member may have returned to a share since the copy, so the member's trash must list it again.
			const shiftLeftShares = `UPDATE left_shares SET deleted_at = deleted_at + $1 WHERE deleted_at > $2`
			if _, err := to.ExecContext(ctx, shiftLeftShares, age.Milliseconds(), sqldb.Time(store.PurgeAtOnce)); err != nil {
				return err
			}
			const raiseVersions = `UPDATE users SET rev = rev + $1, auth_version = auth_version + $2`
			if _, err := to.ExecContext(ctx, raiseVersions, revAfterRestore, versionAfterRestore); err != nil {
				return err
			}
			_, err := to.ExecContext(ctx, store.ReadChatsByID)
			return err
		})
	})
}

// foldersByDepth reads each folder after its parent.
const foldersByDepth = `WITH RECURSIVE levels (id, depth) AS (
		SELECT id, 0 FROM folders WHERE parent_id IS NULL UNION ALL SELECT f.id, depth + 1 FROM levels l JOIN folders f ON f.parent_id = l.id)
	SELECT f.* FROM folders f JOIN levels l ON l.id = f.id ORDER BY depth`

// replaceRows deletes all rows of a library, and inserts those of a SQLite database with the same schema.
func replaceRows(ctx context.Context, c rowCopier, target sqldb.Dialect) error {
	given, err := tablesOf(ctx, c.from, sqldb.SQLite(""))
	if err != nil {
		return err
	}
	tables, err := tablesOf(ctx, c.to, target)
	if err != nil {
		return err
	}
	referenced := []string{"users", "folders", "works", "files", "keeps", "work_choices"} // foreign keys lead only to these tables
	tables = append(referenced, slices.DeleteFunc(tables, func(table string) bool { return slices.Contains(referenced, table) })...)
	tables = slices.DeleteFunc(tables, func(table string) bool { return slices.Contains(ownTables, table) || !slices.Contains(given, table) })
	for _, table := range slices.Backward(tables) {
		if _, err := c.to.ExecContext(ctx, `DELETE FROM `+Quoted(table)); err != nil {
			return err
		}
	}
	for _, table := range tables {
		query := `SELECT * FROM ` + Quoted(table)
		if table == "folders" {
			query = foldersByDepth
		}
		if err := c.copy(ctx, table, query); err != nil {
			return err
		}
	}
	return nil
}

// ErrHasFiles means that a library cannot be replaced, because it has files.
var ErrHasFiles = teleplay.Fail(teleplay.ErrConflict, "", "The database already has a library with files.")

// Replace replaces this library by one that OpenCopy has returned, in one transaction. It fails with
// ErrHasFiles if this library has a file.
func (bs Backups) Replace(ctx context.Context, restored *store.DB) error {
	return bs.replace(ctx, restored, false)
}

// Overwrite is like Replace, but also replaces a library with files. Their posts stay in the channel.
func (bs Backups) Overwrite(ctx context.Context, restored *store.DB) error {
	return bs.replace(ctx, restored, true)
}

func (bs Backups) replace(ctx context.Context, restored *store.DB, withFiles bool) error {
	return InTransaction(ctx, restored.Reader, func(from *sql.Tx) error {
		return bs.DB.Write(ctx, "store the restored library", func(t *store.Tx) error {
			if has, err := t.Exists(`SELECT 1 FROM files LIMIT 1`); err != nil {
				return err
			} else if has && !withFiles {
				return ErrHasFiles
			}
			for _, statement := range bs.DB.Dialect.RemoveTimeouts() {
				if _, err := t.Exec(statement); err != nil {
					return err
				}
			}
			return replaceRows(ctx, rowCopier{from, t.Tx, bs.DB.Dialect.RowsPerInsert(), t.ResetTimeout}, bs.DB.Dialect)
		})
	})
}
