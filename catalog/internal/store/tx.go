package store

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Tx is a read or write transaction of the catalog. Its field Now is when the transaction began, in
// whole milliseconds like the times in the database.
type Tx struct {
	*sql.Tx
	Ctx context.Context
	DB  *DB
	Now time.Time
	// Writes is true in a write transaction. The transaction may still be undone, so what it reads
	// must not get into the caches of DB.
	Writes bool
	// caughtUp is true if Read has just grouped the changed files; see errUngrouped.
	caughtUp bool
	// unconfirmed is true if TrashTime has had only the node's own clock.
	unconfirmed bool
	// ResetTimeout restarts the time limit of the transaction. Long operations call it after each
	// batch, because the limit is only meant for a database that has stopped responding.
	ResetTimeout func()
}

// Write runs the function f in a write transaction. Write transactions run one after the other.
// After the commit, Write closes the channel that Changed has returned. A transaction that has
// begun continues even if ctx ends, because cancelling it could close the only connection for
// writing. Inside a call of Once, f runs as a part of the transaction of Once.
//
// The parameter what describes the operation in error texts. If f returns a *teleplay.Error, Write
// returns it without this description, because its text is meant for the client.
func (d *DB) Write(ctx context.Context, what string, f func(*Tx) error) error {
	return d.withHook(ctx, what, func() error { return d.write(ctx, what, f) })
}

func (d *DB) write(ctx context.Context, what string, f func(*Tx) error) error {
	if t := d.outerTx(ctx); t != nil {
		return d.wrapError(ctx, what, t.savepoint(f))
	}
	select {
	case <-d.Lease.Lost():
		return sqldb.NoLeader()
	default:
	}
	var own *Tx
	run := func(t *Tx) error {
		own = t
		d.largeWrite.Store(nil) // only one write runs at a time
		if err := t.fence(); err != nil {
			return err
		}
		if err := f(t); err != nil || !t.unconfirmed {
			return err
		}
		_, err := t.Exec(`INSERT INTO unconfirmed_times VALUES ($1) ON CONFLICT DO NOTHING`, sqldb.Time(t.Now))
		return err
	}
	var err error
	// The limit for waiting is meant for a database that does not respond. During a large write it begins again, for up to a minute.
	for again, end := true, time.Now().Add(time.Minute); again; {
		wasLarge := d.largeWrite.Load() != nil
		err = d.runTx(ctx, context.WithoutCancel(ctx), d.Writer, run)
		hasWaited := own == nil && ctx.Err() == nil && errors.Is(err, context.DeadlineExceeded)
		again = hasWaited && (wasLarge || d.largeWrite.Load() != nil) && time.Now().Before(end)
	}
	d.largeWrite.CompareAndSwap(own, nil) // the next write may have begun already
	if err == nil {
		d.SignalChange()
		if err := d.Dialect.AfterWrite(context.WithoutCancel(ctx), d.Writer); err != nil {
			d.Log.Warn("copying the log of the database into the database file failed, retrying after the next change", "err", err)
		}
	}
	return d.wrapError(ctx, what, err)
}

// fence fails if this process is no longer the leader. If it succeeds, no other process can become
// the leader before the transaction ends.
func (t *Tx) fence() error {
	leads, err := t.Exists(t.DB.Dialect.Fence(), t.DB.Lease.Epoch)
	if err == nil && !leads {
		t.DB.Lease.Lose()
		return sqldb.NoLeader()
	}
	return err
}

// Read runs the function f in a transaction that sees an unchanging snapshot of the database. If a
// table is locked, Read may run f several times. Inside a call of Once, f runs in the transaction
// of Once instead.
func (d *DB) Read(ctx context.Context, what string, f func(*Tx) error) error {
	return d.withHook(ctx, what, func() error { return d.read(ctx, what, f) })
}

func (d *DB) read(ctx context.Context, what string, f func(*Tx) error) error {
	if t := d.outerTx(ctx); t != nil {
		return d.wrapError(ctx, what, f(t))
	}
	err := d.runTx(ctx, ctx, d.Reader, f)
	if errors.Is(err, errUngrouped) {
		d.groupBatch(ctx) // also during bulk work: a new NFO file hides its film only when it is grouped
		err = d.runTx(ctx, ctx, d.Reader, func(t *Tx) error {
			t.caughtUp = true
			return f(t)
		})
	}
	return d.wrapError(ctx, what, err)
}

// runTx runs the function f in a transaction. It waits for a free connection until the context
// named wait ends, and it cancels the transaction when ctx ends. Dialect.Timeouts returns time
// limits for both. If the transaction needs a locked table, runTx tries again until the time limit
// for waiting is over. Between two attempts runTx holds no connection, and only maxLockRetries
// transactions try again at the same time. So transactions that do not need the locked table, such
// as logins, find a free connection.
func (d *DB) runTx(wait, ctx context.Context, pool *sql.DB, f func(*Tx) error) error {
	waitLimit, totalLimit := d.Dialect.Timeouts()
	wait, cancel := context.WithTimeout(wait, waitLimit)
	defer cancel()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	end := time.AfterFunc(totalLimit, func() { stop(context.DeadlineExceeded) })
	defer end.Stop()
	try := func() error { return d.tryTx(wait, ctx, pool, f, func() { end.Reset(totalLimit) }) }
	retry := func() error {
		defer d.lockRetries.Release(1)
		return try()
	}
	err := try()
	for d.Dialect.TableLocked(err) && d.waitForRetry(wait) {
		err = retry()
	}
	return err
}

const (
	// lockPause is the shortest time between two attempts to run a transaction that needs a locked
	// table.
	lockPause = 200 * time.Millisecond
	// maxLockRetries is how many transactions may try a locked table again at the same time. Each
	// attempt uses a connection for 20 ms, so without a limit about 100 waiting transactions would
	// use all connections.
	maxLockRetries = 2
)

// waitForRetry waits until a transaction may try a locked table again, and returns false if ctx
// ends first. If it returns true, the caller must release lockRetries after the attempt.
func (d *DB) waitForRetry(ctx context.Context) bool {
	return sleep.For(ctx, lockPause) == nil && d.lockRetries.Acquire(ctx, 1) == nil
}

func (d *DB) tryTx(wait, ctx context.Context, pool *sql.DB, f func(*Tx) error, resetTimeout func()) (err error) {
	defer func() {
		if err != nil && ctx.Err() != nil {
			err = errors.Join(context.Cause(ctx), err) // add why ctx has ended, because the driver only says that the call was interrupted
		}
	}()
	conn, t, err := begin(wait, ctx, pool)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer t.Rollback()
	if err = f(&Tx{Tx: t, Ctx: ctx, DB: d, Now: d.Now().UTC().Truncate(time.Millisecond), Writes: pool == d.Writer, ResetTimeout: resetTimeout}); err == nil {
		err = t.Commit()
	}
	return err
}

// begin begins a transaction on a connection of the pool. If this connection is broken, begin tries
// another one. That is safe, because the transaction has not changed anything yet.
func begin(wait, ctx context.Context, pool *sql.DB) (*sql.Conn, *sql.Tx, error) {
	for {
		conn, err := pool.Conn(wait)
		if err != nil {
			return nil, nil, err
		}
		t, err := conn.BeginTx(ctx, nil)
		if err == nil {
			return conn, t, nil
		}
		dead := errors.Is(conn.PingContext(ctx), driver.ErrBadConn)
		conn.Close()
		if !dead || ctx.Err() != nil {
			return nil, nil, err
		}
	}
}

// Exec runs an SQL statement and returns the number of rows that it has inserted, changed or
// deleted.
func (t *Tx) Exec(query string, args ...any) (int64, error) {
	r, err := t.ExecContext(t.Ctx, query, sqldb.ValidTexts(args)...)
	if err != nil {
		return 0, err
	}
	return r.RowsAffected()
}

func (t *Tx) Row(query string, args ...any) *sql.Row {
	return t.QueryRowContext(t.Ctx, query, sqldb.ValidTexts(args)...)
}

// RaiseTimeout gives the later statements of the transaction more time, for example to read all
// files in a large folder.
func (t *Tx) RaiseTimeout() error {
	if set := t.DB.Dialect.RaiseTimeout(); set != "" {
		_, err := t.Exec(set)
		return err
	}
	return nil
}

func (t *Tx) Exists(query string, args ...any) (bool, error) {
	var one int
	err := t.Row(query, args...).Scan(&one)
	if errors.Is(err, sql.ErrNoRows) {
		return false, nil
	}
	return err == nil, err
}

type Scanner interface{ Scan(dest ...any) error }

func (t *Tx) Rows(query string, args ...any) (*sql.Rows, error) {
	return t.QueryContext(t.Ctx, query, sqldb.ValidTexts(args)...)
}

// List runs an SQL query and returns all of its rows. The function scan converts each row.
func List[T any](t *Tx, scan func(Scanner) (T, error), query string, args ...any) ([]T, error) {
	return ListSized(t, 0, scan, query, args...)
}

// ListSized does what List does for a query that returns about n rows. It allocates the memory for
// n rows at once.
func ListSized[T any](t *Tx, n int, scan func(Scanner) (T, error), query string, args ...any) ([]T, error) {
	rows, err := t.Rows(query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var all []T
	if n > 0 {
		all = make([]T, 0, n)
	}
	for rows.Next() {
		v, err := scan(rows)
		if err != nil {
			return nil, err
		}
		all = append(all, v)
	}
	return all, rows.Err()
}

func ScanID(s Scanner) (id int32, err error) {
	err = s.Scan(&id)
	return id, err
}

func ScanText(s Scanner) (text string, err error) {
	err = s.Scan(&text)
	return text, err
}

// savepoint runs the function f as a part of the transaction. If f fails, only the changes that f
// has made are undone.
func (t *Tx) savepoint(f func(*Tx) error) error {
	if _, err := t.Exec(`SAVEPOINT part`); err != nil {
		return err
	}
	if err := f(t); err != nil {
		if _, lost := t.Exec(`ROLLBACK TO SAVEPOINT part`); lost != nil {
			return errors.Join(err, lost)
		}
		return err
	}
	_, err := t.Exec(`RELEASE SAVEPOINT part`)
	return err
}

// Changed returns a channel that is closed after the next commit of a write transaction. Event
// streams, login requests and the bot, for example, wait for this channel, because only a commit
// can bring them something new. To miss no commit, call Changed before you read from the catalog.
func (d *DB) Changed() <-chan struct{} {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.changed
}

func (d *DB) SignalChange() {
	d.mu.Lock()
	defer d.mu.Unlock()
	close(d.changed)
	d.changed = make(chan struct{})
}

func (d *DB) wrapError(ctx context.Context, what string, err error) error {
	var known *teleplay.Error
	switch {
	case err == nil:
		return nil
	case errors.As(err, &known):
		return known
	case ctx.Err() != nil:
		return fmt.Errorf("%s: %w", what, ctx.Err())
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("%s: %w", what, sqldb.Unavailable("the database did not respond in time"))
	}
	return fmt.Errorf("%s: %w", what, d.Dialect.MapError(err))
}
