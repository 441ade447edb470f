package sqldb

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SchemaOf returns the highest version of the migrations that were applied to the database (0 =
// none), and the versions of the missing migrations. It fails if a newer TelePlay has migrated the
// database.
func SchemaOf(ctx context.Context, sqlDialect Dialect, db *sql.DB) (have int64, missing []int64, err error) {
	p, err := migrations.NewProvider(sqlDialect.Goose(), db)
	if err != nil {
		return 0, nil, err
	}
	for _, s := range p.ListSources() {
		missing = append(missing, s.Version)
	}
	last := missing[len(missing)-1]
	rows, err := db.QueryContext(ctx, `SELECT version_id FROM goose_db_version WHERE is_applied`)
	if err != nil {
		if errors.Is(sqlDialect.MapError(err), teleplay.ErrUnavailable) {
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

func newerSchema(have, want int64) error {
	return teleplay.Fail(teleplay.ErrConflict, "", fmt.Sprintf(
		"the database is too new: a newer teleplay wrote it (schema %d, this one knows %d): start that version, or restore an older copy of the database",
		have, want))
}
