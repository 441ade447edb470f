package catalog

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// WithHourLease returns options for a lease that lasts an hour without a renewal.
func WithHourLease(o Options) Options {
	o.life = time.Hour
	return o
}

// StopRenewals stops renewing the lease, as if the process were suspended. The catalog does not
// notice when the lease expires, and keeps writing until another process leads.
func (d *DB) StopRenewals() { d.Lease.Stop() }

// RenewLease renews the lease once, for an hour. It is for tests that have called StopRenewals, and
// returns false if the lease has expired or another process leads.
func (d *DB) RenewLease(ctx context.Context) (bool, error) {
	row := &sqldb.PostgresLease{Config: d.Dialect.(sqldb.Postgres).Config, Options: sqldb.LeaseOptions{Life: time.Hour}}
	defer row.Close()
	return row.Renew(ctx, d.Lease.Epoch)
}

// CheckMigrator lets a test check whether the leader of this epoch can still migrate the database.
// It fails if another process leads now.
func (d *DB) CheckMigrator(ctx context.Context, epoch uint64) error {
	db, err := d.Dialect.OpenMigrator(epoch)
	if err != nil {
		return err
	}
	return errors.Join(db.PingContext(ctx), db.Close())
}

// Preload loads or updates the indexes of a user, as Run does.
func (d *DB) Preload(ctx context.Context, user int32) error {
	return (&preloader{DB: d}).load(ctx, user)
}
