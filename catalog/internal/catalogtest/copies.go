package catalogtest

import (
	"context"
	"database/sql"
	"errors"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/backups"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// RestoreCopy makes a library from a copy, as teleplay restore does.
func (tc *Catalog) RestoreCopy(t *testing.T, path string) (*catalog.DB, teleplay.CopyInfo) {
	t.Helper()
	o := tc.Options
	o.URL = SQLite(t, false).URL
	db, info, err := catalog.OpenCopy(t.Context(), path, o)
	check.OK(t, err)
	t.Cleanup(func() { db.Close() })
	return db, info
}

// MakeCopyOlder removes the tables and columns from a copy that a copy of an earlier schema did not have.
func MakeCopyOlder(ctx context.Context, path string, schema int64) error {
	old, err := sqldb.SQLite(path + ".schema").Open(true)
	if err != nil {
		return err
	}
	defer old.Close()
	provider, err := migrations.NewProvider(sqldb.SQLite("").Goose(), old)
	if err == nil {
		_, err = provider.UpTo(ctx, schema)
	}
	if err != nil {
		return err
	}
	db, err := backups.OpenCopyFile(path, "mode=rw")
	if err != nil {
		return err
	}
	defer db.Close()
	return backups.InTransaction(ctx, db, func(c *sql.Tx) error {
		drops, err := store.List(&store.Tx{Tx: c, Ctx: ctx}, func(s store.Scanner) (string, error) {
			var table, column string
			var columns, same int
			err := errors.Join(s.Scan(&table, &column),
				old.QueryRowContext(ctx, `SELECT count(*), count(*) FILTER (WHERE name = $2) FROM pragma_table_info($1)`, table, column).Scan(&columns, &same))
			switch {
			case columns == 0:
				return `DROP TABLE IF EXISTS ` + backups.Quoted(table) + `;`, err
			case same == 0:
				return `ALTER TABLE ` + backups.Quoted(table) + ` DROP COLUMN ` + backups.Quoted(column) + `;`, err
			}
			return "", err
		}, `SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.name <> 'copy_info'`)
		if err == nil {
			_, err = c.ExecContext(ctx, strings.Join(drops, "")+`UPDATE copy_info SET schema_version = `+strconv.FormatInt(schema, 10))
		}
		return err
	})
}

func (tc *Catalog) RestoredCopy(t *testing.T) *catalog.DB {
	t.Helper()
	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(t.Context(), path, teleplay.CopyInfo{}))
	restored, _ := tc.RestoreCopy(t, path)
	return restored
}

// BackUp writes a copy of the library. The function that it returns replaces the library by this copy.
func (tc *Catalog) BackUp(t *testing.T) (restore func()) {
	check.OK(t, tc.Bind(t.Context(), 7000001, -1001700000001, nil))
	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(t.Context(), path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	return func() {
		tc.Clock.Advance(time.Hour)
		restored, _ := tc.RestoreCopy(t, path)
		Exec(t, tc.OpenRaw(t), `DELETE FROM links`)
		Exec(t, tc.OpenRaw(t), `DELETE FROM files`)
		check.OK(t, tc.Replace(t.Context(), restored))
		check.OK(t, tc.Close())
		tc.Open(t)
	}
}

// RestoreItself replaces the library by a backup of it.
func (tc *Catalog) RestoreItself(t *testing.T) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(t.Context(), path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	restored, _ := tc.RestoreCopy(t, path)
	check.OK(t, tc.Overwrite(t.Context(), restored))
	check.OK(t, tc.Close())
	tc.Open(t)
}
