package catalog

import (
	"context"
	"database/sql"
	"embed"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay"
)

//go:embed migrations/*/*.sql
var migrations embed.FS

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
		return 0, missing, nil // the query also fails if no migration has run yet, because then the table of applied migrations does not exist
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
// It allows goose to run a missing migration even if one with a higher number was applied, because
// two migrations may have been developed at the same time.
//
// A migration that was released must not change. Goose recognizes an applied migration only by the
// number in its file name, so it would not run the changed one. Comments inside a CREATE statement
// must not change either, because SQLite stores the text of the statement.
func migrationProvider(sqlDialect dialect, db *sql.DB) (*goose.Provider, error) {
	dir := "migrations/" + string(sqlDialect.goose()) + "/"
	files, err := migrations.ReadDir(strings.TrimSuffix(dir, "/"))
	if err != nil {
		return nil, err
	}
	// The database gets each file as one script. Goose's own parser takes a buffer of 4 MB for each line,
	// which doubled the time of the API's tests with the race detector.
	var steps []*goose.Migration
	for _, f := range files {
		version, err := goose.NumericComponent(f.Name())
		if err != nil {
			return nil, err
		}
		steps = append(steps, goose.NewGoMigration(version, &goose.GoFunc{RunTx: func(ctx context.Context, t *sql.Tx) error {
			script, err := migrations.ReadFile(dir + f.Name())
			if err == nil {
				_, err = t.ExecContext(ctx, string(script))
			}
			return err
		}}, nil))
	}
	return goose.NewProvider(sqlDialect.goose(), db, nil, goose.WithGoMigrations(steps...),
		goose.WithLogger(goose.NopLogger()), goose.WithDisableGlobalRegistry(true), goose.WithAllowOutofOrder(true))
}

func newerSchema(have, want int64) error {
	return teleplay.Fail(teleplay.ErrConflict, "",
		fmt.Sprintf("the database is too new: a newer teleplay wrote it (schema %d, this one knows %d): start that version, or restore an older copy of the database", have, want))
}
