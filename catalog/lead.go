package catalog

import (
	"context"
	"errors"
	"log/slog"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/lease"
	"github.com/teleplay/teleplay/internal/sleep"
)

// Lead opens the catalog as Open does. While another process leads or the PostgreSQL server cannot
// be reached, Lead waits and tries again until ctx ends. After the leader has closed its catalog, a
// waiting process takes over at once on PostgreSQL, and within about 2 s on SQLite. After a crash
// of the leader on PostgreSQL, it takes over when the lease has expired, within about
// lease.Duration.
//
// Lead fails if the PostgreSQL database is read-only. But if it becomes read-only while Lead waits,
// Lead continues to wait, because another database server may be taking over.
func Lead(ctx context.Context, options Options) (*DB, error) {
	o := options.forStore()
	sqlDialect, err := sqldb.DialectOf(o.URL)
	if err != nil {
		return nil, err
	}
	o.SetDefaults()
	logged := ""
	for {
		db, err := open(ctx, o)
		inUse := errors.Is(err, sqldb.ErrInUse)
		becameReadOnly := logged != "" && errors.Is(err, sqldb.ErrReadOnly)
		if err == nil || ctx.Err() != nil || (!inUse && !becameReadOnly && !sqlDialect.Unreachable(err)) {
			return db, err
		}
		if s := err.Error(); s != logged {
			logged = s
			level := slog.LevelWarn
			if inUse {
				level = slog.LevelInfo
			}
			o.Log.Log(ctx, level, "waiting to become the leader", "err", err)
		}
		if inUse {
			err = sqlDialect.WaitForLease(ctx)
		} else {
			err = sleep.For(ctx, lease.RenewInterval)
		}
		if err != nil {
			return nil, err
		}
	}
}
