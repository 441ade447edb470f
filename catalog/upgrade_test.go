package catalog_test

import (
	"strings"
	"testing"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// createFirstSchema runs only the first migration on an empty database, and adds a user.
func createFirstSchema(t *testing.T, p catalogtest.Database, dialect goose.Dialect) {
	t.Helper()
	raw := p.OpenRaw(t)
	old := check.Must(migrations.NewProvider(dialect, raw))(t)
	check.Must(old.UpTo(t.Context(), 1))(t)
	catalogtest.Exec(t, raw, strings.ReplaceAll(`INSERT INTO users VALUES (7, 1001, '', 'A', '', 1, 0, TIME, TIME)`, "TIME", p.SQLTime("0")))
}

// When a database that has only the first migration is opened, the later migrations keep all data
// and add the file counts that newer versions store.
func TestUpgrade(t *testing.T) {
	catalogtest.RunWithoutTables(t, func(t *testing.T, p catalogtest.Database, dialect goose.Dialect) {
		ctx := t.Context()
		raw := p.OpenRaw(t)
		createFirstSchema(t, p, dialect)
		catalogtest.FillLibrary(t, p, 7, 2, 1, 10, 1)
		catalogtest.Exec(t, raw, `UPDATE files SET deleted_at = created_at WHERE id = 2000010`)
		catalogtest.Exec(t, raw, `INSERT INTO watch_progress SELECT id, user_id, id, 5, 100, false, created_at, created_at FROM files WHERE id = 2000003`)
		catalogtest.Exec(t, raw, `UPDATE files SET duration = 0, file_name = 'Ärger S01E01.mkv' WHERE id = 2000003`)
		catalogtest.Exec(t, raw, `UPDATE files SET file_type = 'document', file_name = 'Ärger S01E02.ts' WHERE id = 2000005`)
		catalogtest.Exec(t, raw, `UPDATE files SET file_type = 'image' WHERE id = 2000010`)

		tc := catalogtest.New(t, p)
		check.Equal(t, tc.A, int32(7))
		root := check.Must(tc.FolderView(ctx, tc.A, 0, teleplay.FolderQuery{}))(t)
		check.Equal(t, []int{root.Folder.Total, root.Subfolders[0].Files, root.Subfolders[1].Files}, []int{9, 4, 5})
		check.Equal(t, root.Folder.Preview[0].ID, int32(2000009))
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{}))(t).Total, 9)
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Sort: "watched_at"}))(t).Files[0].ID, int32(2000003))
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "THE WIRE"}))(t).Total, 1)
		check.Equal(t, check.Must(tc.File(ctx, tc.A, 2000003))(t).Duration, 100.0)
		check.Equal(t, tc.NextName(t, 2000003), "Ärger S01E02.ts")
		videos := check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Kind: teleplay.Video, Sort: "name", Asc: true, PerPage: 2}))(t)
		check.Equal(t, catalogtest.FileNames(videos.Files), []string{"Ärger S01E01.mkv", "Ärger S01E02.ts"})
		check.Equal(t, videos.Total, 9)
		check.OK(t, tc.TrashFile(ctx, tc.A, 2000001))
		tc.NewFile(t, tc.A, "The Wire", 0)
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "the wire"}))(t).Total, 2)
		check.Equal(t, check.Must(tc.FolderView(ctx, tc.A, 0, teleplay.FolderQuery{}))(t).Folder.Total, 9)
		var given int
		check.OK(t, raw.QueryRow(`SELECT given FROM given_ids WHERE kind = 'files'`).Scan(&given))
		check.Equal(t, given, 11)

		check.Equal(t, tc.ThumbsDue(t)[0].ID, int32(2000010))
		check.Equal(t, check.Must(tc.Progress(ctx, tc.A, 2000003))(t).Position, 5.0)
		check.Equal(t, check.Must(tc.Series(ctx, tc.A, nil))(t)[0].Files, []int32{2000003, 2000005})
		tc.Share(t, tc.A, root.Subfolders[1].ID, teleplay.Share{})
		check.Must(tc.SaveProgress(ctx, tc.B, 2000003, teleplay.ProgressUpdate{Position: 9}))(t)
		check.Equal(t, check.Must(tc.Progress(ctx, tc.A, 2000003))(t).Position, 5.0)
	})
}

func TestLoginsAndAppPasswordsKeepTheirRights(t *testing.T) {
	const beforeScopes = 17
	catalogtest.RunWithoutTables(t, func(t *testing.T, p catalogtest.Database, dialect goose.Dialect) {
		ctx, raw := t.Context(), p.OpenRaw(t)
		createFirstSchema(t, p, dialect)
		check.Must(check.Must(migrations.NewProvider(dialect, raw))(t).UpTo(ctx, beforeScopes))(t)
		catalogtest.Exec(t, raw, strings.ReplaceAll(`INSERT INTO app_passwords (id, user_id, name, hash, created_at) VALUES (1, 7, 'Kodi', 'hash', TIME);
				INSERT INTO sessions (id, user_id, salt, generation, hash, rotated_at, device_name, client, address, kind, created_at, last_seen, expires_at)
				VALUES (2, 7, 'salt', 1, 'hash', '[]', 'TV', '', '', 'device', TIME, TIME, TIME)`, "TIME", p.SQLTime("0")))
		tc := catalogtest.New(t, p)
		check.Equal(t, check.Must(tc.AppPasswords(ctx, 7))(t)[0].Scope, teleplay.ScopePlaylists)
		check.Equal(t, check.Must(tc.Session(ctx, 2))(t).Scope, teleplay.ScopeAll)
	})
}

// If the database lacks a migration but has later ones, Open applies the missing migration.
func TestMissingMigrationIsApplied(t *testing.T) {
	tc := catalogtest.New(t, catalogtest.SQLite(t, true))
	tc.NewFile(t, tc.A, "film", 0)
	check.OK(t, tc.Close())
	raw := tc.OpenRaw(t)
	for _, undo := range []string{`DROP INDEX files_kind_name`, `DROP INDEX files_kind_size`, `DROP INDEX files_kind_duration`, `DROP TRIGGER kinds_added`,
		`DROP TRIGGER kinds_removed`, `DROP TRIGGER kinds_changed`, `DROP TABLE kinds`, `DELETE FROM goose_db_version WHERE version_id = 6`} {
		catalogtest.Exec(t, raw, undo)
	}
	tc.Open(t)
	check.Equal(t, check.Must(tc.Usage(t.Context(), tc.A))(t), []teleplay.Usage{{Kind: teleplay.Video, Files: 1, Size: 1 << 20}})
}
