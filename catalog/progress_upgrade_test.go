package catalog_test

import (
	"testing"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Before versions shared their progress, a person has left one file in the middle, and has then opened another for four seconds.
func TestProgressOfOldVersions(t *testing.T) {
	const user, begun, opened = 7, 2000001, 2000002
	for name, c := range map[string]struct {
		change string
		start  float64
	}{
		"upgrade": {`UPDATE files SET role = 'version'`, 600},
		"backup":  {`UPDATE files SET role = ''`, 600},
		"false version in the trash": {`UPDATE files SET role = 'version', file_name = '0' || channel_message_id || '. Harbour (2023).mkv';
			UPDATE files SET deleted_at = created_at WHERE id = 2000001; UPDATE watch_progress SET completed = true WHERE file_id = 2000001`, 0},
	} {
		t.Run(name, func(t *testing.T) {
			catalogtest.RunWithoutTables(t, func(t *testing.T, p catalogtest.Database, dialect goose.Dialect) {
				ctx, raw := t.Context(), p.OpenRaw(t)
				createFirstSchema(t, p, dialect)
				check.Must(check.Must(migrations.NewProvider(dialect, raw))(t).UpTo(ctx, 36))(t)
				catalogtest.FillLibrary(t, p, user, 3, 1, 2, 1)
				catalogtest.Exec(t, raw, `DROP TABLE titles;`+rowsAboutFiles)
				catalogtest.Exec(t, raw, `UPDATE files SET work_id = $1, file_name = 'Tide (2001).mkv', file_type = 'video', duration = 1500,
			folder_id = NULL, deleted_at = NULL`, opened)
				catalogtest.Exec(t, raw, `UPDATE watch_progress SET duration = 1500, position = CASE WHEN file_id = $1 THEN 600 ELSE 4 END,
			updated_at = (SELECT max(created_at) FROM files)`, begun)
				catalogtest.Exec(t, raw, `UPDATE works SET kind = 'film';`+c.change)
				got := check.Must(catalogtest.New(t, p).Progress(ctx, user, opened))(t)
				check.Equal(t, got.Start, c.start)
				check.Equal(t, got.Completed, false)
			})
		})
	}
}
