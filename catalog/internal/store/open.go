package store

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/lease"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configures Open. catalog.Options describes the fields that have no comment here.
type Options struct {
	sqldb.LeaseOptions
	URL              string
	Allowed          func(account int64) bool
	TrashLife        time.Duration
	Now, TrustedTime func() time.Time
	Rand             io.Reader
}

// DB is an open catalog. Its methods are safe for concurrent use.
type DB struct {
	Dialect         sqldb.Dialect
	Now, TrustedNow func() time.Time
	rand            io.Reader
	Log             *slog.Logger
	TrashLife       time.Duration
	Allowed         func(account int64) bool
	lock            io.Closer
	Lease           *lease.Lease
	Writer          *sql.DB // pool with the only connection for writing, so that writers wait for each other in Go and not in the database
	Reader          *sql.DB
	lockRetries     *semaphore.Weighted // limits the transactions that try a locked table again
	largeWrite      atomic.Pointer[Tx]  // the write that is changing a folder with more than regroupFiles files; nil = there is none
	regroup         regroupState
	Recent          StreamReads
	JobKinds        map[string][]teleplay.FileKind // the kinds of files that each ingest job gets; only write transactions use it

	// Disks and Telegram are what a running leader observes. It sets them before its parts start.
	Disks    whereabouts.Home
	Telegram whereabouts.Telegram

	Hook atomic.Pointer[Hook] // nil outside tests

	mu         sync.Mutex
	changed    chan struct{}        // this channel is closed and replaced after each commit of a write transaction; guarded by mu
	userCaches map[int32]*userCache // cached data of each user, by user id; guarded by mu
}

func (o *Options) SetDefaults() {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.TrustedTime == nil {
		o.TrustedTime = o.Now
	}
	if o.Allowed == nil {
		o.Allowed = func(int64) bool { return true }
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	if o.KnownEpoch == nil {
		o.KnownEpoch = func() uint64 { return 0 }
	}
	o.Life = cmp.Or(o.Life, lease.Duration)
	o.TrashLife = cmp.Or(o.TrashLife, 30*24*time.Hour)
}

// Open opens the database, creates or migrates its tables, and makes this process the leader; see catalog.Open.
func Open(ctx context.Context, o Options) (*DB, error) {
	sqlDialect, err := sqldb.DialectOf(o.URL)
	if err != nil {
		return nil, err
	}
	o.SetDefaults()
	d := &DB{
		Dialect:    sqlDialect,
		Now:        o.Now,
		TrustedNow: o.TrustedTime,
		rand:       o.Rand,
		Log:        o.Log,
		TrashLife:  o.TrashLife,
		Allowed:    o.Allowed,
		Disks:      whereabouts.Unobserved{},
		Telegram:   whereabouts.Unobserved{},
		changed:    make(chan struct{}),
		userCaches: map[int32]*userCache{},
	}
	d.JobKinds = map[string][]teleplay.FileKind{TagsJob: {teleplay.Audio, teleplay.Image}}
	d.regroup.running = make(chan struct{}, 1)
	d.lockRetries = semaphore.NewWeighted(maxLockRetries)
	if err := d.open(ctx, o); err != nil {
		d.Close()
		return nil, fmt.Errorf("open database %s: %w", sqlDialect.Name(), sqldb.OneLine(err))
	}
	return d, nil
}

func (d *DB) open(ctx context.Context, o Options) (err error) {
	if d.lock, err = d.Dialect.Lock(ctx, d.migrateTo); err != nil {
		return err
	}
	if d.Writer, err = d.Dialect.Open(true); err != nil {
		return err
	}
	if err := d.Dialect.Check(ctx, d.Writer); err != nil {
		return err
	}
	if err := d.migrate(ctx); err != nil {
		return err
	}
	if d.Lease, err = d.Dialect.TakeLease(ctx, d.Writer, o.LeaseOptions); err != nil {
		return err
	}
	if err := d.migrate(ctx); err != nil {
		return err
	}
	if d.Reader, err = d.Dialect.Open(false); err != nil {
		return err
	}
	if err := d.Reader.PingContext(ctx); err != nil {
		return err
	}
	if err := d.RefreshKeys(ctx); err != nil {
		return err
	}
	return d.markAllAfterUpgrade(ctx)
}

// Name returns what messages to people call the database. The name contains no password.
func (d *DB) Name() string { return d.Dialect.Name() }

// Close closes the catalog, so that another process can become the leader. It does not wait for
// transactions that are still running.
func (d *DB) Close() error {
	var errs []error
	if d.lock != nil {
		errs = append(errs, d.Dialect.BeforeClose())
	}
	// reader is closed first: SQLite cleans up its files when the last connection closes, which must be one that
	// can write.
	for _, db := range []*sql.DB{d.Reader, d.Writer} {
		if db != nil {
			errs = append(errs, db.Close())
		}
	}
	if d.Lease != nil {
		errs = append(errs, d.Lease.Close())
	}
	if d.lock != nil {
		errs = append(errs, d.lock.Close())
	}
	return errors.Join(errs...)
}
