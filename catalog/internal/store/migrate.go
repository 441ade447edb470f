package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// leaseMigration is the number of the migration that creates the table lease. A process that is not
// the leader may run the migrations up to this one, and only if this one is missing.
const leaseMigration = 9

// migrate runs the missing migrations of the database if this process is the leader. Any other
// process runs only those up to leaseMigration, and only if leaseMigration itself is missing.
func (d *DB) migrate(ctx context.Context) error {
	_, missing, err := sqldb.SchemaOf(ctx, d.Dialect, d.Writer)
	epoch, to := uint64(0), int64(leaseMigration)
	if d.Lease != nil {
		epoch, to = d.Lease.Epoch, math.MaxInt64
	}
	if err != nil || len(missing) == 0 || (d.Lease == nil && !slices.Contains(missing, to)) {
		return err
	}
	db, err := d.Dialect.OpenMigrator(epoch)
	if err != nil {
		return err
	}
	return errors.Join(d.migrateTo(ctx, db, to), db.Close())
}

// migrateTo runs the missing migrations up to and including the given version. Each migration has
// its own transaction.
func (d *DB) migrateTo(ctx context.Context, db *sql.DB, to int64) error {
	p, err := migrations.NewProvider(d.Dialect.Goose(), db)
	if err != nil {
		return err
	}
	done, err := p.UpTo(ctx, to)
	if err != nil {
		return fmt.Errorf("migrate the database: %w", err)
	}
	if n := len(done); n > 0 {
		d.Log.Info("database migrated", "migrations", n, "version", done[n-1].Source.Version)
	}
	return nil
}
