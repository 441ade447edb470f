package catalog

import (
	"context"
	"database/sql"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/teleplay/teleplay"
)

// LimitPages simulates a full disk: the file of the SQLite database can grow only to n pages of 4
// KiB.
func (d *DB) LimitPages(n int) error {
	_, err := d.writer.Exec("PRAGMA max_page_count = " + strconv.Itoa(n))
	return err
}

// Reader returns the pool of database connections that the catalog uses for reading.
func (d *DB) Reader() *sql.DB { return d.reader }

// BreakPrepared replaces the prepared queries of the catalog, so that every call that uses one of
// them fails.
func (d *DB) BreakPrepared(ctx context.Context) (err error) {
	for query := range d.preparedReads {
		if d.preparedReads[query], err = d.writer.PrepareContext(ctx, query); err != nil { // a statement of the pool for writing cannot run in a transaction of the pool for reading
			return err
		}
	}
	return nil
}

// UploadQueries are the queries that SQLite prepares for storing a file.
var UploadQueries = uploadQueries

// BreakPreparedWrite does what BreakPrepared does, for one query of write transactions.
func (d *DB) BreakPreparedWrite(ctx context.Context, query string) (err error) {
	d.preparedWrites[query], err = d.reader.PrepareContext(ctx, query)
	return err
}

// ParseFile reads a file like DB.File, but the database parses and plans the query at each call.
func ParseFile(ctx context.Context, d *DB, user, id int32) (f teleplay.File, err error) {
	args := []any{user, id}
	if _, ok := d.dialect.(postgres); ok {
		args = []any{pgx.QueryExecModeExec, user, id}
	}
	err = d.read(ctx, "read file", func(t *tx) error {
		f, err = scanFile(t.QueryRowContext(ctx, selectUserFile, args...))
		return err
	})
	return f, err
}

// ReadFilesTable reads the table of files. It calls around for each attempt, and around must call
// read.
func (d *DB) ReadFilesTable(ctx context.Context, around func(read func() error) error) error {
	return d.read(ctx, "read files", func(t *tx) error {
		return around(func() error {
			_, err := t.exists(`SELECT 1 FROM files`)
			return err
		})
	})
}

// IDRange returns the range for the next random id of a table: from low up to high - 1. The
// parameter used is how many ids were given out for the table.
func IDRange(used int64) (low, high int64) { return idRange(used) }

// MapError returns the error that the catalog makes of an error of PostgreSQL.
func MapError(err error) error { return postgres{}.mapError(err) }

// SetTimeouts sets how long a call of the catalog waits for a database connection, and how long it
// may take in all. Use SetTimeouts only while no other call of the catalog is running.
func (d *DB) SetTimeouts(wait, total time.Duration) { d.dialect = slowDialect{d.dialect, wait, total} }

type slowDialect struct {
	dialect
	wait, total time.Duration
}

func (h slowDialect) timeouts() (wait, total time.Duration) { return h.wait, h.total }

// RefreshKeys computes the keys of all files and folders again, for tests that have written rows
// without keys.
func (d *DB) RefreshKeys(ctx context.Context) error {
	if _, err := d.writer.ExecContext(ctx, `UPDATE stored_keys SET version = 0`); err != nil {
		return err
	}
	return d.refreshKeys(ctx)
}

// WithHourLease returns options for a lease that lasts an hour without a renewal.
func WithHourLease(o Options) Options {
	o.life = time.Hour
	return o
}

// StopRenewals stops renewing the lease, as if the process were suspended. The catalog does not
// notice when the lease expires, and keeps writing until another process leads.
func (d *DB) StopRenewals() { d.lease.Stop() }

// RenewLease renews the lease once, for an hour. It is for tests that have called StopRenewals, and
// returns false if the lease has expired or another process leads.
func (d *DB) RenewLease(ctx context.Context) (bool, error) {
	row := &pgLease{config: d.dialect.(postgres).config, options: Options{life: time.Hour}}
	defer row.Close()
	return row.Renew(ctx, d.lease.Epoch)
}

// CheckMigrator lets a test check whether the leader of this epoch can still migrate the database.
// It fails if another process leads now.
func (d *DB) CheckMigrator(ctx context.Context, epoch uint64) error {
	db, err := d.dialect.openMigrator(epoch)
	if err != nil {
		return err
	}
	return errors.Join(db.PingContext(ctx), db.Close())
}

// LoadSearchIndex loads a user's search index two names at a time, and calls between after each of its
// transactions.
func LoadSearchIndex(ctx context.Context, d *DB, user int32, between func()) error {
	return d.cacheOf(user).index.load(user, 2, func(f func(*tx) error) error {
		defer between()
		return d.read(ctx, "load the search index", f)
	})
}

// SearchEntries returns the ids of all entries of a user's search index, with the outdated ones.
func (d *DB) SearchEntries(user int32) []int32 { return d.cacheOf(user).index.ids }

// DropCaches makes the catalog read everything from the tables again.
func (d *DB) DropCaches() { clear(d.userCaches) }

// SetPosts gives a file other posts.
func SetPosts(ctx context.Context, d *DB, user, file int32, segments []teleplay.Segment) error {
	return d.write(ctx, "set posts", func(t *tx) error { return t.setPosts(user, file, segments) })
}

// MakeCopyOlder removes the tables and columns from a copy that a copy of an earlier schema did not have.
func MakeCopyOlder(ctx context.Context, path string, schema int64) error {
	old, err := sqlite(path + ".schema").open(true)
	if err != nil {
		return err
	}
	defer old.Close()
	migrations, err := migrationProvider(sqlite(""), old)
	if err == nil {
		_, err = migrations.UpTo(ctx, schema)
	}
	if err != nil {
		return err
	}
	db, err := openCopy(path, "mode=rw")
	if err != nil {
		return err
	}
	defer db.Close()
	return inTransaction(ctx, db, func(c *sql.Tx) error {
		drops, err := list(&tx{Tx: c, ctx: ctx}, func(s scanner) (string, error) {
			var table, column string
			var columns, same int
			err := errors.Join(s.Scan(&table, &column),
				old.QueryRowContext(ctx, `SELECT count(*), count(*) FILTER (WHERE name = $2) FROM pragma_table_info($1)`, table, column).Scan(&columns, &same))
			switch {
			case columns == 0:
				return `DROP TABLE IF EXISTS ` + quoted(table) + `;`, err
			case same == 0:
				return `ALTER TABLE ` + quoted(table) + ` DROP COLUMN ` + quoted(column) + `;`, err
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
func (d *DB) DropCachedKeeps(user int32) { d.cacheOf(user).keeps.Store(nil) }

// ForgetRecentReads makes the next read of a file ask the database.
func (d *DB) ForgetRecentReads() { d.signalChange() }
