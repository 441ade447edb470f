package catalog

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/backups"
	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// LimitPages simulates a full disk: the file of the SQLite database can grow only to n pages of 4
// KiB.
func (d *DB) LimitPages(n int) error {
	_, err := d.parts.Writer.Exec("PRAGMA max_page_count = " + strconv.Itoa(n))
	return err
}

// Reader returns the pool of database connections that the catalog uses for reading.
func (d *DB) Reader() *sql.DB { return d.parts.Reader }

// ParseFile reads a file like DB.File, but the database parses and plans the query at each call.
func ParseFile(ctx context.Context, d *DB, user, id int32) (f teleplay.File, err error) {
	args := []any{user, id}
	if _, ok := d.parts.Dialect.(sqldb.Postgres); ok {
		args = []any{pgx.QueryExecModeExec, user, id}
	}
	err = d.parts.Read(ctx, "read file", func(t *store.Tx) error {
		f, err = store.ScanFile(t.QueryRowContext(ctx, store.SelectUserFile+" -- "+rand.Text(), args...))
		return err
	})
	return f, err
}

// ReadFilesTable reads the table of files. It calls around for each attempt, and around must call
// read.
func (d *DB) ReadFilesTable(ctx context.Context, around func(read func() error) error) error {
	return d.parts.Read(ctx, "read files", func(t *store.Tx) error {
		return around(func() error {
			_, err := t.Exists(`SELECT 1 FROM files`)
			return err
		})
	})
}

// IDRange returns the range for the next random id of a table: from low up to high - 1. The
// parameter used is how many ids were given out for the table.
func IDRange(used int64) (low, high int64) { return store.IDRange(used) }

// MapError returns the error that the catalog makes of an error of PostgreSQL.
func MapError(err error) error { return sqldb.Postgres{}.MapError(err) }

// SetTimeouts sets how long a call of the catalog waits for a database connection, and how long it
// may take in all. Use SetTimeouts only while no other call of the catalog is running.
func (d *DB) SetTimeouts(wait, total time.Duration) {
	d.parts.Dialect = slowDialect{d.parts.Dialect, wait, total}
}

type slowDialect struct {
	sqldb.Dialect
	wait, total time.Duration
}

func (h slowDialect) Timeouts() (wait, total time.Duration) { return h.wait, h.total }

// RefreshKeys computes the keys of all files and folders again, for tests that have written rows
// without keys.
func (d *DB) RefreshKeys(ctx context.Context) error {
	if _, err := d.parts.Writer.ExecContext(ctx, `UPDATE stored_keys SET version = 0`); err != nil {
		return err
	}
	return d.parts.RefreshKeys(ctx)
}

// WithHourLease returns options for a lease that lasts an hour without a renewal.
func WithHourLease(o Options) Options {
	o.life = time.Hour
	return o
}

// StopRenewals stops renewing the lease, as if the process were suspended. The catalog does not
// notice when the lease expires, and keeps writing until another process leads.
func (d *DB) StopRenewals() { d.parts.Lease.Stop() }

// RenewLease renews the lease once, for an hour. It is for tests that have called StopRenewals, and
// returns false if the lease has expired or another process leads.
func (d *DB) RenewLease(ctx context.Context) (bool, error) {
	row := &sqldb.PostgresLease{Config: d.parts.Dialect.(sqldb.Postgres).Config, Options: sqldb.LeaseOptions{Life: time.Hour}}
	defer row.Close()
	return row.Renew(ctx, d.parts.Lease.Epoch)
}

// CheckMigrator lets a test check whether the leader of this epoch can still migrate the database.
// It fails if another process leads now.
func (d *DB) CheckMigrator(ctx context.Context, epoch uint64) error {
	db, err := d.parts.Dialect.OpenMigrator(epoch)
	if err != nil {
		return err
	}
	return errors.Join(db.PingContext(ctx), db.Close())
}

// LoadSearchIndex loads a user's search index two names at a time, and calls between after each of its
// transactions.
func LoadSearchIndex(ctx context.Context, d *DB, user int32, between func()) error {
	return browse.LoadIndex(d.parts.DB, user, 2, func(f func(*store.Tx) error) error {
		defer between()
		return d.parts.Read(ctx, "load the search index", f)
	})
}

// SearchEntries returns the ids of all entries of a user's search index, with the outdated ones.
func (d *DB) SearchEntries(user int32) []int32 { return browse.IndexEntries(d.parts.DB, user) }

// DropCaches makes the catalog read everything from the tables again.
func (d *DB) DropCaches() { d.parts.DropCaches(math.MinInt64, nil) }

// SetPosts gives a file other posts.
func SetPosts(ctx context.Context, d *DB, user, file int32, segments []teleplay.Segment) error {
	return d.parts.Write(ctx, "set posts", func(t *store.Tx) error { return t.SetPosts(user, file, segments) })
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

// DropCachedKeeps makes the catalog read a user's keeps from the tables again.
func (d *DB) DropCachedKeeps(user int32) { d.parts.Keeps.DropCached(user) }

// ForgetRecentReads makes the next read of a file ask the database.
func (d *DB) ForgetRecentReads() { d.parts.SignalChange() }
