package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/teleplay/teleplay/catalog/lease"
	"github.com/teleplay/teleplay/internal/sleep"
)

// pgWriterLock is the key of an advisory lock in PostgreSQL, made of the bytes of "TELEPLAY". Each
// write transaction and each migration holds this lock. So a process that lost a connection and
// opened another one cannot run two write transactions at once, and nothing else is written during
// a migration.
const pgWriterLock int64 = 0x54454c45504c4159

// Fence locks the row of the lease, so that the leader's epoch cannot change until the transaction
// ends. Without the fence, a process that was suspended could still write after another process has
// taken over.
func (Postgres) Fence() string {
	return fmt.Sprintf(`SELECT 1 FROM lease, pg_advisory_xact_lock(%d) WHERE epoch = $1 FOR KEY SHARE OF lease`, pgWriterLock)
}

// PostgresLease stores the leader's lease in PostgreSQL. It has its own connection, so that a slow
// transaction or a pool without free connections does not cost the leader its lease.
type PostgresLease struct {
	Config  *pgx.ConnConfig
	Options LeaseOptions
	conn    *pgx.Conn
}

// queryRow runs a query and reads its single row. It first connects to PostgreSQL if no connection
// is open.
func (l *PostgresLease) queryRow(ctx context.Context, query string, args []any, into ...any) error {
	if l.conn == nil || l.conn.IsClosed() {
		conn, err := pgx.ConnectConfig(ctx, l.Config)
		if err != nil {
			return err
		}
		l.conn = conn
	}
	return l.conn.QueryRow(ctx, query, args...).Scan(into...)
}

func (p Postgres) TakeLease(ctx context.Context, _ *sql.DB, o LeaseOptions) (*lease.Lease, error) {
	row := &PostgresLease{Config: p.Config, Options: o}
	l, err := lease.Take(ctx, row, o.Log)
	if err != nil {
		return nil, errors.Join(err, row.Close())
	}
	if o.LeaseFile != "" {
		if err := os.WriteFile(o.LeaseFile, fmt.Appendf(nil, "%s %d", l.Catalog, l.Epoch), 0o600); err != nil {
			o.Log.Warn("writing the lease file failed; after a crash this node must wait until its lease expires", "err", err)
		}
	}
	return l, nil
}

// Take makes this process the leader and begins a new epoch. Running write transactions of the last
// leader lock the epoch (see fence), so Take waits until they end. If they take too long,
// PostgreSQL cancels Take's statement, and Take fails with ErrInUse. Renew does not change the
// epoch, so it does not wait for write transactions.
func (l *PostgresLease) Take(ctx context.Context) (epoch uint64, catalog string, err error) {
	own, _ := os.ReadFile(l.Options.LeaseFile) // if the lease file cannot be read, this node must wait until the old lease has expired, like any other node
	err = l.queryRow(ctx, `UPDATE lease SET epoch = greatest(epoch, $1) + 1, holder = $2, expires_at = clock_timestamp() + $3
		WHERE expires_at < clock_timestamp() OR concat(catalog, ' ', epoch) = $4 RETURNING epoch, catalog`,
		[]any{l.Options.KnownEpoch(), l.Options.Holder, l.Options.Life, string(own)}, &epoch, &catalog)
	if timedOut(err) {
		return 0, "", ErrInUse
	}
	if !errors.Is(err, pgx.ErrNoRows) {
		return epoch, catalog, err
	}
	var holder string
	if err := l.queryRow(ctx, `SELECT holder FROM lease`, nil, &holder); err != nil {
		return 0, "", err
	}
	if holder != "" {
		return 0, "", fmt.Errorf("%w: %s", ErrInUse, holder)
	}
	return 0, "", ErrInUse
}

func (l *PostgresLease) Renew(ctx context.Context, epoch uint64) (bool, error) {
	return l.updateRow(ctx, `UPDATE lease SET expires_at = clock_timestamp() + $2
		WHERE epoch = $1 AND expires_at >= clock_timestamp() RETURNING 1`, epoch, l.Options.Life)
}

func (l *PostgresLease) Resign(ctx context.Context, epoch uint64) error {
	_, err := l.updateRow(ctx, `WITH free AS (UPDATE lease SET expires_at = 'epoch' WHERE epoch = $1 RETURNING 1)
		SELECT 1 FROM free, pg_notify('lease', '')`, epoch)
	return err
}

// updateRow runs an SQL statement and reports whether it has changed the row of the lease.
func (l *PostgresLease) updateRow(ctx context.Context, query string, args ...any) (bool, error) {
	var one int
	err := l.queryRow(ctx, query, args, &one)
	if errors.Is(err, pgx.ErrNoRows) {
		return false, nil
	}
	return err == nil, err
}

func (l *PostgresLease) Close() error {
	if l.conn != nil {
		ctx, cancel := context.WithTimeout(context.Background(), lease.RenewTimeout)
		defer cancel()
		l.conn.Close(ctx)
	}
	return nil
}

// WaitForLease returns when the leader gives up the lease, which the leader announces with NOTIFY,
// or when the lease has expired. If the lease cannot be read, WaitForLease returns after
// lease.RenewInterval.
func (p Postgres) WaitForLease(ctx context.Context) error {
	config := p.Config.Copy()
	config.AfterConnect = func(ctx context.Context, c *pgconn.PgConn) error { return c.Exec(ctx, `LISTEN lease`).Close() }
	l := &PostgresLease{Config: config}
	defer l.Close()
	for {
		left, err := l.left(ctx)
		if err != nil { // the PostgreSQL server is unreachable, or the database is from a version of TelePlay that had no lease
			return sleep.For(ctx, lease.RenewInterval)
		}
		if left < 0 {
			return nil
		}
		waitCtx, cancel := context.WithTimeout(ctx, min(left, lease.RenewInterval))
		l.conn.WaitForNotification(waitCtx) // the error is ignored, because a broken connection shows at the next query
		cancel()
	}
}

// left returns how long the leader's lease lasts without another renewal. It is negative if the
// lease has expired.
func (l *PostgresLease) left(ctx context.Context) (left time.Duration, err error) {
	ctx, cancel := context.WithTimeout(ctx, lease.RenewTimeout)
	defer cancel()
	err = l.queryRow(ctx, `SELECT expires_at - clock_timestamp() FROM lease`, nil, &left)
	return left, err
}
