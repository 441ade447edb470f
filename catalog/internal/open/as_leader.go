package open

import (
	"context"
	"errors"
	"log/slog"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/lease"
	"github.com/teleplay/teleplay/internal/sleep"
)

// AsLeader calls Catalog until this process leads; see catalog.Lead.
func AsLeader(ctx context.Context, o store.Options) (*Parts, error) {
	sqlDialect, err := sqldb.DialectOf(o.URL)
	if err != nil {
		return nil, err
	}
	o.SetDefaults()
	logged := ""
	for {
		db, err := Catalog(ctx, o)
		inUse := errors.Is(err, sqldb.ErrInUse)
		becameReadOnly := logged != "" && errors.Is(err, sqldb.ErrReadOnly)
		if err == nil || ctx.Err() != nil || !inUse && !becameReadOnly && !sqlDialect.Unreachable(err) {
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
