package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"
)

// pgReaders is the maximum number of connections to PostgreSQL for reading. A PostgreSQL server
// allows 100 connections in all by default.
const pgReaders = 10

// pgSettings are the default run-time parameters of each connection to PostgreSQL. Parameters in
// the database's URL take precedence.
var pgSettings = map[string]string{
	"application_name":                    "teleplay",
	"statement_timeout":                   "2000", // time limit of a statement in ms, including the time that it waits for locks
	"idle_in_transaction_session_timeout": "3000", // ms that an open transaction may wait for its next statement; a suspended process then loses its locks
	// PostgreSQL overestimates the cost of queries on tables without statistics, as after a migration. It
	// would then compile a small query for longer than statement_timeout allows.
	"jit": "off",
	// With the following settings, the PostgreSQL server closes a connection after 9 s if the host
	// at the other end no longer responds.
	"tcp_keepalives_idle":     "5",
	"tcp_keepalives_interval": "2",
	"tcp_keepalives_count":    "2",
	"tcp_user_timeout":        "9000", // ms until the server closes a connection that does not acknowledge its data
}

type Postgres struct{ Config *pgx.ConnConfig }

func (p Postgres) Name() string { return p.Config.Database + " at " + p.Config.Host }

func (Postgres) Goose() goose.Dialect { return goose.DialectPostgres }

func (Postgres) ZeroTime() string { return "'epoch'" }

// InList turns the JSON list of ids into an array first. Otherwise PostgreSQL might parse the list
// again for each row of a table without statistics.
func (Postgres) InList(column, param string) string {
	return column + " = ANY (ARRAY(SELECT value::integer FROM json_array_elements_text(" + param + "::text::json)))"
}

func (Postgres) NotInList(column, param string) string {
	return column + " NOT IN (SELECT value::integer FROM json_array_elements_text(" + param + "::text::json))"
}

func (Postgres) IndexedBy(string) string { return " " }

func (Postgres) DeferForeignKeys() string { return "SET CONSTRAINTS ALL DEFERRED" }

func (Postgres) JSONRows(param string) string {
	return "json_array_elements(" + param + "::text::json) j (value)"
}

func (Postgres) Unhex(text string) string { return "decode(" + text + ", 'hex')" }

// Timeouts: a transaction waits up to 2 s for a free connection or a locked table. The limit of 10
// s for the whole transaction is for a server or a network that has stopped responding.
func (Postgres) Timeouts() (wait, total time.Duration) { return 2 * time.Second, 10 * time.Second }

func (Postgres) RaiseTimeout() string { return `SET LOCAL statement_timeout = 10000` }

func (Postgres) RemoveTimeouts() []string {
	return []string{`SET LOCAL statement_timeout = 0`, `SET LOCAL idle_in_transaction_session_timeout = 0`}
}

func (Postgres) TableNames() string {
	return `SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema() ORDER BY tablename`
}

func (Postgres) RowsPerInsert() int { return 500 }

// Lock only checks that the address does not lead to an unsuitable connection pooler or to a
// read-only database. The lease keeps other processes away from the PostgreSQL database.
func (p Postgres) Lock(ctx context.Context, _ func(context.Context, *sql.DB, int64) error) (io.Closer, error) {
	return nil, p.checkConnections(ctx)
}

func (Postgres) AfterWrite(context.Context, *sql.DB) error { return nil }

func (Postgres) BeforeClose() error { return nil }

func (p Postgres) Open(write bool) (*sql.DB, error) {
	config := p.Config.Copy()
	if write {
		// With "read committed", a write transaction that has waited for a lock sees what was written meanwhile.
		config.RuntimeParams["default_transaction_isolation"] = "read committed"
		db := stdlib.OpenDB(*config)
		db.SetMaxOpenConns(1)
		return db, nil
	}
	config.RuntimeParams["default_transaction_isolation"] = "repeatable read"
	config.RuntimeParams["default_transaction_read_only"] = "on"
	config.RuntimeParams["lock_timeout"] = "20" // ms that a read transaction waits for a lock; only a lock on a whole table can make it wait
	db := stdlib.OpenDB(*config)
	db.SetMaxOpenConns(pgReaders)
	db.SetMaxIdleConns(pgReaders)
	return db, nil
}

func (Postgres) ServerVersion() string {
	return "SELECT 'PostgreSQL ' || split_part(current_setting('server_version'), ' ', 1)"
}

func (p Postgres) OpenForCheck(ctx context.Context) (db *sql.DB, taken bool, err error) {
	if err := p.checkConnections(ctx); err != nil {
		return nil, false, err
	}
	if db, err = p.Open(false); err != nil {
		return nil, false, err
	}
	err = db.QueryRowContext(ctx, `SELECT expires_at >= clock_timestamp() FROM lease`).Scan(&taken)
	// 42P01 is PostgreSQL's error undefined_table: the database is new, or from a version of TelePlay that had no
	// lease.
	if pgErr := (*pgconn.PgError)(nil); errors.As(err, &pgErr) && pgErr.Code == "42P01" {
		err = nil
	}
	if err != nil {
		return nil, false, errors.Join(err, db.Close())
	}
	return db, taken, nil
}

func (Postgres) Check(ctx context.Context, db *sql.DB) error {
	var encoding, grant string
	var hasCatalog, hasTables, mayCreate bool
	err := db.QueryRowContext(ctx, `SELECT current_setting('server_encoding'),
		to_regclass('goose_db_version') IS NOT NULL AND to_regclass('folders') IS NOT NULL,
		EXISTS (SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename <> 'goose_db_version'),
		coalesce(has_schema_privilege(current_schema(), 'CREATE'), false),
		format('GRANT ALL ON SCHEMA %I TO %I', coalesce(current_schema(), 'public'), current_user)`).
		Scan(&encoding, &hasCatalog, &hasTables, &mayCreate, &grant)
	switch {
	case err != nil:
		return err
	case encoding != "UTF8":
		return fmt.Errorf("the database's encoding is %s: create a database with ENCODING 'UTF8'", encoding)
	case hasTables && !hasCatalog:
		return errors.New("the database has tables of another program: create a separate database for teleplay")
	case !hasCatalog && !mayCreate: // since PostgreSQL 15, a user who does not own the database needs a grant to create tables in its schema public
		return hinted("the database's user may not create tables in it", "run this in the database as its administrator: "+grant)
	}
	return nil
}

// SelectNewest uses a lateral join, which SQLite does not have. With SQLite's form of the query,
// PostgreSQL would check every file for every folder. The ORDER BY matches only the index
// files_shelf, so that PostgreSQL does not choose the index files_newest, which contains all files
// of the user. It ignores the times, with which PostgreSQL would read on to a folder's oldest file.
func (Postgres) SelectNewest(n int) string {
	return fmt.Sprintf(`SELECT d.id, f.id, f.created_at FROM (SELECT id::integer FROM json_object_keys($2::text::json) id) d
		CROSS JOIN LATERAL (SELECT f.id, f.created_at FROM files f WHERE f.user_id = $1 AND f.deleted_at IS NULL
		AND coalesce(f.folder_id, 0) BETWEEN d.id AND d.id ORDER BY coalesce(f.folder_id, 0) DESC, f.created_at DESC, f.id DESC LIMIT %d) f`, n)
}

// UpdateStatistics returns the statement ANALYZE, without a time limit. The PostgreSQL server would
// run ANALYZE by itself only some time after the import. Until then it would plan queries as if the
// library were small.
func (Postgres) UpdateStatistics() []string {
	return []string{`SET LOCAL statement_timeout = 0`, `ANALYZE`}
}

// OpenMigrator opens a pool of one connection that holds pgWriterLock, so that only one process
// migrates the database at a time. If the process is suspended between two migrations, PostgreSQL
// 14 or newer closes the connection after 3 s and releases the lock. A process that was the leader
// gets a new connection only if it still leads.
func (p Postgres) OpenMigrator(epoch uint64) (*sql.DB, error) {
	db := stdlib.OpenDB(*p.Config, stdlib.OptionAfterConnect(func(ctx context.Context, c *pgx.Conn) error {
		return lockMigration(ctx, c, epoch)
	}))
	db.SetMaxOpenConns(1)
	return db, nil
}

func lockMigration(ctx context.Context, c *pgx.Conn, epoch uint64) error {
	_, err := c.Exec(ctx, `SELECT pg_advisory_lock($1),
		(SELECT set_config(name, '3000', false) FROM pg_settings WHERE name = 'idle_session_timeout')`, pgWriterLock)
	if timedOut(err) {
		err = ErrInUse
	}
	if err == nil && epoch > 0 {
		var one int
		err = c.QueryRow(ctx, `SELECT 1 FROM lease WHERE epoch = $1`, epoch).Scan(&one)
	}
	if errors.Is(err, pgx.ErrNoRows) {
		err = NoLeader()
	}
	if err != nil {
		c.Close(ctx)
	}
	return err
}
