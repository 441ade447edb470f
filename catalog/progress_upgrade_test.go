package catalog_test

import (
	"testing"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
)

// Before versions shared their progress, a person has left one in the middle, and has then opened another for four seconds.
func TestProgressOutlastsAnOldLookAtAnotherVersion(t *testing.T) {
	onBothEmptyDatabases(t, func(t *testing.T, p testDatabase, dialect goose.Dialect) {
		const user, begun, opened = 7, 2000001, 2000002
		ctx, raw := t.Context(), p.openRaw(t)
		createFirstSchema(t, p, dialect)
		must(must(migrations.NewProvider(dialect, raw))(t).UpTo(ctx, 36))(t)
		fillLibrary(t, p, user, 3, 1, 2, 1)
		execute(t, raw, `DROP TABLE titles;`+rowsAboutFiles)
		execute(t, raw, `UPDATE files SET work_id = $1, role = 'version', file_name = 'Tide (2001).mkv', file_type = 'video', duration = 1500,
			folder_id = NULL, deleted_at = NULL`, opened)
		execute(t, raw, `UPDATE watch_progress SET duration = 1500, position = CASE WHEN file_id = $1 THEN 600 ELSE 4 END,
			updated_at = (SELECT max(created_at) FROM files)`, begun)
		tc := newTestCatalog(t, p)
		for _, id := range []int32{begun, opened} {
			equal(t, must(tc.Progress(ctx, user, id))(t).Start, 600.0)
		}
	})
}
