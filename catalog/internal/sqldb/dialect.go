// Package sqldb connects to SQLite or PostgreSQL, and converts Go values for SQL. Dialect lists the differences between
// the two databases, so that the rest of the catalog has one version of each query.
package sqldb

import (
	"context"
	"database/sql"
	"io"
	"log/slog"
	"time"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog/lease"
)

// Dialect hides the differences between SQLite and PostgreSQL, except those in the migrations and
// in the types of columns (see column_types.go). All other SQL in the catalog works on both.
//
// Only one TelePlay process at a time can write to the database, and it runs its write transactions
// one after the other. On SQLite, a lock file keeps other TelePlay processes away; on PostgreSQL,
// the lease and the fence do. So what a write transaction has read stays true until it commits.
type Dialect interface {
	// Name returns what messages to people call the database: the path of the SQLite file, or the
	// name and host of the PostgreSQL database.
	Name() string
	// On SQLite, Lock prevents other TelePlay processes from opening the catalog until the returned
	// Closer is closed. If the database does not exist, Lock creates it and calls migrate to create
	// its tables. On PostgreSQL, Lock only checks that the address does not lead to an unsuitable
	// connection pooler or a read-only database, and returns no Closer.
	Lock(ctx context.Context, migrate func(context.Context, *sql.DB, int64) error) (io.Closer, error)
	// Open opens a pool of connections to the database. The pool for writing has a single
	// connection. In the pool for reading, each transaction sees one unchanging snapshot.
	Open(write bool) (*sql.DB, error)
	// AfterWrite runs after each write transaction. On SQLite it copies the write-ahead log into the
	// database file when the log has become large.
	AfterWrite(ctx context.Context, writer *sql.DB) error
	// BeforeClose runs before the connections to the database are closed.
	BeforeClose() error
	// TakeLease makes this process the leader and returns its lease. On PostgreSQL it fails with
	// ErrInUse while another process holds the lease.
	TakeLease(ctx context.Context, writer *sql.DB, o LeaseOptions) (*lease.Lease, error)
	// Fence returns a query that each write transaction runs first. The query returns a row only if
	// $1 is still the current epoch (number of a leader's term). It also keeps the epoch from
	// changing until the transaction ends.
	Fence() string
	// WaitForLease waits until another attempt to take the lease may succeed, or until ctx ends.
	WaitForLease(ctx context.Context) error
	// OpenMigrator opens a pool with one connection for running migrations. The parameter epoch is
	// the number of this process's term as the leader; 0 = this process does not lead yet.
	OpenMigrator(epoch uint64) (*sql.DB, error)
	// Check fails if it finds a reason why the catalog cannot use the database, for example damage,
	// a wrong encoding or tables of another program.
	Check(ctx context.Context, db *sql.DB) error
	// OpenForCheck opens the database for the function Check. The result taken is true if a process
	// leads, or if the lease of a crashed leader has not expired yet. The result db is nil if the
	// file of a SQLite database does not exist yet.
	OpenForCheck(ctx context.Context) (db *sql.DB, taken bool, err error)
	// ServerVersion returns a query for the name and the version of the database software.
	ServerVersion() string
	Goose() goose.Dialect
	// Timeouts returns two time limits of a transaction. wait is for getting a free connection or a
	// locked table. total is for this waiting and the transaction together; Tx.ResetTimeout
	// restarts it.
	Timeouts() (wait, total time.Duration)
	// RaiseTimeout returns an SQL statement that lets each later statement of a transaction take as
	// long as the whole transaction may. It returns "" if the database has no time limit for a
	// single statement.
	RaiseTimeout() string
	// RemoveTimeouts returns SQL statements after which the database lets a transaction take any time.
	RemoveTimeouts() []string
	// TableNames returns a query for the names of all tables.
	TableNames() string
	// RowsPerInsert returns the number of rows for one statement with which many rows are inserted fastest.
	RowsPerInsert() int
	// ZeroTime returns the SQL expression for the beginning of 1970, where Unix time starts.
	ZeroTime() string
	// InList returns an SQL condition that is true if the column's value is in a JSON list of
	// numbers. The parameter param is the placeholder of this list in the query, for example $2.
	InList(column, param string) string
	// NotInList is the opposite of InList. It is fast also for a long list.
	NotInList(column, param string) string
	// IndexedBy returns SQL that follows a table in the FROM clause and makes SQLite use this index.
	// SQLite has no statistics, so it cannot know that a partial index is much smaller than others.
	IndexedBy(index string) string
	// DeferForeignKeys returns an SQL statement after which the transaction checks only at its commit
	// that files and folders have the same owner as their parent folders.
	DeferForeignKeys() string
	// JSONRows returns SQL for the FROM clause: a table with the name j, whose column value has each
	// element of a JSON list. The parameter param is the placeholder of this list.
	JSONRows(param string) string
	// Unhex returns an SQL expression for the bytes that a hexadecimal text stands for. The parameter
	// text is the SQL expression for this text.
	Unhex(text string) string
	// SelectNewest returns a query for the folder, id and time of the n newest files directly in each of
	// some folders of the owner $1. $2 is a JSON object with a time for the id of each folder, in ms
	// since 1970. The query may leave out files that were added before that time.
	SelectNewest(n int) string
	// UpdateStatistics returns SQL statements that update the statistics of the query planner after
	// an import. It returns none for SQLite.
	UpdateStatistics() []string
	// TableLocked reports whether a transaction failed because a table was locked, and should be
	// tried again.
	TableLocked(err error) bool
	// Unreachable reports whether opening the catalog failed for a reason that may go away without
	// the operator, such as a server that cannot be reached.
	Unreachable(err error) bool
	// MapError returns ErrUnavailable instead of an error that means that the database cannot be
	// used now, for example because the disk is full or the server cannot be reached. It returns
	// every other error unchanged.
	MapError(err error) error
}

// LeaseOptions has those options of the catalog that its lease needs. catalog.Options describes them.
type LeaseOptions struct {
	Holder     string
	LeaseFile  string
	KnownEpoch func() uint64
	Life       time.Duration // how long the lease lasts without a renewal
	Log        *slog.Logger
}
