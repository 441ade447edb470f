package catalog_test

import (
	"fmt"
	"testing"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestLibrariesOfOlderVersionsKeepTheirProgress(t *testing.T) {
	for _, schema := range []int64{9, 14, 36, 61, 72} {
		t.Run(fmt.Sprint("schema ", schema), func(t *testing.T) {
			catalogtest.RunWithoutTables(t, func(t *testing.T, p catalogtest.Database, dialect goose.Dialect) {
				ctx, raw := t.Context(), p.OpenRaw(t)
				createFirstSchema(t, p, dialect)
				catalogtest.FillLibrary(t, p, 7, 2, 1, 4, 1)
				catalogtest.Exec(t, raw, `UPDATE folders SET name = 'Harbour'; UPDATE files SET file_name = 'S01E0' || (id - 2000000) || '.mkv';
					INSERT INTO watch_progress SELECT id, user_id, id, 50, 100, id = 2000001, created_at, created_at FROM files WHERE id < 2000003`)
				check.Must(check.Must(migrations.NewProvider(dialect, raw))(t).UpTo(ctx, schema))(t)
				tc := catalogtest.New(t, p)
				w := tc.ViewOfWork(t, teleplay.File{User: 7, ID: 2000001})
				check.Equal(t, fmt.Sprintln(w.Title, w.Episodes, w.WatchedEpisodes, w.Play.Name, w.Play.Progress.Position), "Harbour 4 1 S01E02.mkv 50\n")
			})
		})
	}
}

func TestOldLibraryIsGrouped(t *testing.T) {
	catalogtest.RunWithoutTables(t, func(t *testing.T, p catalogtest.Database, dialect goose.Dialect) {
		createFirstSchema(t, p, dialect)
		catalogtest.FillLibrary(t, p, 7, 2, 1, 2, 1)
		catalogtest.Exec(t, p.OpenRaw(t), `UPDATE files SET file_name = 'Dark S01E0' || (id - 2000000) || '.mkv'`)
		tc := catalogtest.New(t, p)
		check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"series Dark 0": "episode episode"})

		// Another version of the rules has stored other roles.
		check.OK(t, tc.Close())
		catalogtest.Exec(t, p.OpenRaw(t), `UPDATE stored_keys SET works_version = -1; UPDATE files SET role = 'extra'`)
		tc.Open(t)
		check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"series Dark 0": "episode episode"})
	})
}
