package catalog

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
)

// leaseMigration is the number of the migration that creates the table lease. A process that is not
// the leader may run the migrations up to this one, and only if this one is missing.
const leaseMigration = 9

// migrate runs the missing migrations of the database if this process is the leader. Any other
// process runs only those up to leaseMigration, and only if leaseMigration itself is missing.
func (d *DB) migrate(ctx context.Context) error {
	_, missing, err := schemaOf(ctx, d.dialect, d.writer)
	epoch, to := uint64(0), int64(leaseMigration)
	if d.lease != nil {
		epoch, to = d.lease.Epoch, math.MaxInt64
	}
	if err != nil || len(missing) == 0 || d.lease == nil && !slices.Contains(missing, to) {
		return err
	}
	db, err := d.dialect.openMigrator(epoch)
	if err != nil {
		return err
	}
	return errors.Join(d.migrateTo(ctx, db, to), db.Close())
}

// migrateTo runs the missing migrations up to and including the given version. Each migration has
// its own transaction.
func (d *DB) migrateTo(ctx context.Context, db *sql.DB, to int64) error {
	p, err := migrationProvider(d.dialect, db)
	if err != nil {
		return err
	}
	done, err := p.UpTo(ctx, to)
	if err != nil {
		return fmt.Errorf("migrate the database: %w", err)
	}
	if n := len(done); n > 0 {
		d.log.Info("database migrated", "migrations", n, "version", done[n-1].Source.Version)
	}
	return nil
}

// schemaOf returns the highest version of the migrations that were applied to the database (0 =
// none), and the versions of the missing migrations. It fails if a newer TelePlay has migrated the
// database.
func schemaOf(ctx context.Context, sqlDialect dialect, db *sql.DB) (have int64, missing []int64, err error) {
	p, err := migrationProvider(sqlDialect, db)
	if err != nil {
		return 0, nil, err
	}
	for _, s := range p.ListSources() {
		missing = append(missing, s.Version)
	}
	last := missing[len(missing)-1]
	rows, err := db.QueryContext(ctx, `SELECT version_id FROM goose_db_version WHERE is_applied`)
	if err != nil {
		if errors.Is(sqlDialect.mapError(err), teleplay.ErrUnavailable) {
			return 0, nil, err
		}
		// The query also fails if no migration has run yet, because then its table does not exist.
		return 0, missing, nil
	}
	defer rows.Close()
	for rows.Next() {
		var step int64
		if err := rows.Scan(&step); err != nil {
			return 0, nil, err
		}
		have = max(have, step)
		missing = slices.DeleteFunc(missing, func(m int64) bool { return m == step })
	}
	if have > last {
		return have, nil, newerSchema(have, last)
	}
	return have, missing, rows.Err()
}

// migrationProvider returns the goose provider that runs the migrations for this kind of database.
func migrationProvider(sqlDialect dialect, db *sql.DB) (*goose.Provider, error) {
	return migrations.NewProvider(sqlDialect.goose(), db)
}

func newerSchema(have, want int64) error {
	return teleplay.Fail(teleplay.ErrConflict, "", fmt.Sprintf(
		"the database is too new: a newer teleplay wrote it (schema %d, this one knows %d): start that version, or restore an older copy of the database",
		have, want))
}
