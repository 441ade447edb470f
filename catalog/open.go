// Package catalog stores the data about the library: users, folders, files, playback positions,
// logins, public links, and the messages that the bot still has to send. The content of the files
// stays in Telegram. The database is SQLite or PostgreSQL.
//
// Rules for the whole package:
//
//   - A method that takes a user finds only objects of this user, and files and folders that are
//     shared with the user (view.go). Any other object gives the same error as an object that does
//     not exist. A change of a shared file or folder fails with teleplay.ErrOwnerOnly.
//   - A method that reads the library or stores a user's own marks also takes the id of a profile as the
//     user (profiles.go).
//   - Import, PurgeFolder, EmptyTrash and SweepTrash make their changes in several transactions. If
//     one of them is interrupted, a part of its work may be done.
//   - Every other method makes its changes in one transaction, so after an error nothing has
//     changed. But if PostgreSQL becomes unreachable during the commit, the result is unknown: after
//     ErrUnavailable the caller must check whether the change was made.
//   - Events for the user's apps and replies that the bot has to send are stored in the transaction
//     of the change that they report, so neither exists without the other.
//
// open.go, open_as_leader.go, lease.go, schema.go and tx.go open the database and run transactions.
// column_types.go and sql_arguments.go convert Go values for SQL. dialect.go lists the differences
// between the databases, which are in the files sqlite*.go and postgres*.go. users.go,
// folder_tree_cache.go and search_index.go cache what is too slow to read for each request. Most
// other files hold the methods for one or two tables.
package catalog

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/lease"
	"golang.org/x/sync/semaphore"
)

// Options configures Open and Lead. Only URL is required.
type Options struct {
	// URL is the address of the database: sqlite:///PATH or postgres://USER:PASSWORD@HOST/NAME.
	// postgresql:// works, too.
	//
	// SQLite: the URL of an absolute path has four slashes. The database file is created if it does
	// not exist, but its directory is not.
	//
	// PostgreSQL: the database must use UTF-8 and belong to TelePlay alone. Open refuses the
	// address of a connection pooler that shares connections between its clients, because some
	// connections hold a lock or wait for notifications.
	URL string
	// Holder is the id or name of this node, and Address is its address; TelePlay does not set
	// Address yet. Both are stored with the lease. On PostgreSQL, the error of another process that
	// cannot open the catalog names the node that leads.
	Holder, Address string
	// LeaseFile is the path of a file in which this node stores the last lease that it has taken on
	// PostgreSQL. Only one process at a time may use the file. After a crash the node finds its own
	// lease there and leads again at once, instead of waiting until the lease expires. "" = no
	// file.
	LeaseFile string
	// KnownEpoch returns the highest epoch (number of a leader's term) of the library that this
	// node knows of. Open begins a higher one, even if the database was restored from an old copy.
	// nil = the node knows of none.
	KnownEpoch func() uint64
	// Allowed has the Telegram ids of the people who may use the library without a join request; empty =
	// everybody. The keeps of other people count only while an administrator allows them.
	Allowed []int64
	// TrashLife is how long files and folders must have been in the trash before SweepTrash deletes
	// them for good. 0 = 30 days.
	TrashLife time.Duration
	Now       func() time.Time // returns the current time; nil = time.Now
	// TrustedTime returns the time from a second source, or the zero time while this source does
	// not know the time. Files and folders in the trash only expire when they are old enough by
	// both Now and TrustedTime. nil = Now.
	TrustedTime func() time.Time
	Rand        io.Reader    // source of random bytes for ids and codes; only one goroutine at a time reads from it; nil = crypto/rand
	Log         *slog.Logger // log of the catalog; nil = no log

	life time.Duration // how long the leader's lease lasts without a renewal; 0 = lease.Duration; only tests set this time
}

// DB is an open catalog. Its methods are safe for concurrent use.
type DB struct {
	dialect         dialect
	now, trustedNow func() time.Time
	rand            io.Reader
	log             *slog.Logger
	trashLife       time.Duration
	allowed         []int64
	lock            io.Closer
	lease           *lease.Lease
	writer          *sql.DB // pool with the only connection for writing, so that writers wait for each other in Go and not in the database
	reader          *sql.DB
	lockRetries     *semaphore.Weighted // limits the transactions that try a locked table again
	preparedReads   preparedQueries
	preparedWrites  preparedQueries
	regroup         regroupState
	recent          streamReads
	jobKinds        map[string][]teleplay.FileKind // the kinds of files that each ingest job gets; only write transactions use it

	mu         sync.Mutex
	changed    chan struct{}        // this channel is closed and replaced after each commit of a write transaction; guarded by mu
	userCaches map[int32]*userCache // cached data of each user, by user id; guarded by mu
}

func (o *Options) defaults() {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.TrustedTime == nil {
		o.TrustedTime = o.Now
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.KnownEpoch == nil {
		o.KnownEpoch = func() uint64 { return 0 }
	}
	o.life = cmp.Or(o.life, lease.Duration)
	o.TrashLife = cmp.Or(o.TrashLife, 30*24*time.Hour)
}

// Open opens the catalog, creates or migrates its tables, and makes this process the leader. The
// leader is the only TelePlay process that can write to the database, until it closes the catalog
// or loses its lease (see Lost).
//
// Open fails while another process leads. On PostgreSQL it also fails for up to 8 s after such a
// process has crashed, unless both have the same LeaseFile. Open also fails if the database cannot
// be used, for example because a newer version of TelePlay has written it. It never replaces an
// existing database.
func Open(ctx context.Context, o Options) (*DB, error) {
	sqlDialect, err := dialectOf(o.URL)
	if err != nil {
		return nil, err
	}
	o.defaults()
	d := &DB{
		dialect:    sqlDialect,
		now:        o.Now,
		trustedNow: o.TrustedTime,
		rand:       o.Rand,
		log:        o.Log,
		trashLife:  o.TrashLife,
		allowed:    o.Allowed,
		changed:    make(chan struct{}),
		userCaches: map[int32]*userCache{},
	}
	d.jobKinds = map[string][]teleplay.FileKind{tagsJob: {teleplay.Audio, teleplay.Image}}
	d.regroup.running = make(chan struct{}, 1)
	d.lockRetries = semaphore.NewWeighted(maxLockRetries)
	if err := d.open(ctx, o); err != nil {
		d.Close()
		return nil, fmt.Errorf("open database %s: %w", sqlDialect.name(), oneLine{err})
	}
	return d, nil
}

func (d *DB) open(ctx context.Context, o Options) (err error) {
	if d.lock, err = d.dialect.lock(ctx, d.migrateTo); err != nil {
		return err
	}
	if d.writer, err = d.dialect.open(true); err != nil {
		return err
	}
	if err := d.dialect.check(ctx, d.writer); err != nil {
		return err
	}
	if err := d.migrate(ctx); err != nil {
		return err
	}
	if d.lease, err = d.dialect.takeLease(ctx, d.writer, o); err != nil {
		return err
	}
	if err := d.migrate(ctx); err != nil {
		return err
	}
	if d.reader, err = d.dialect.open(false); err != nil {
		return err
	}
	if err := d.reader.PingContext(ctx); err != nil {
		return err
	}
	if d.preparedReads, err = d.prepare(ctx, d.reader, slices.Concat(streamQueries, queueQueries)); err != nil {
		return err
	}
	if d.preparedWrites, err = d.prepare(ctx, d.writer, uploadQueries); err != nil {
		return err
	}
	if err := d.refreshKeys(ctx); err != nil {
		return err
	}
	return d.Works().markAllAfterUpgrade(ctx)
}

// Name returns what messages to people call the database. The name contains no password.
func (d *DB) Name() string { return d.dialect.name() }

// Close closes the catalog, so that another process can become the leader. It does not wait for
// transactions that are still running.
func (d *DB) Close() error {
	var errs []error
	if d.lock != nil {
		errs = append(errs, d.dialect.beforeClose())
	}
	// reader is closed first: SQLite cleans up its files when the last connection closes, which must be one that
	// can write.
	for _, db := range []*sql.DB{d.reader, d.writer} {
		if db != nil {
			errs = append(errs, db.Close())
		}
	}
	if d.lease != nil {
		errs = append(errs, d.lease.Close())
	}
	if d.lock != nil {
		errs = append(errs, d.lock.Close())
	}
	return errors.Join(errs...)
}
