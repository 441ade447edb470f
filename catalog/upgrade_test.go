package catalog_test

import (
	"strings"
	"testing"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
)

// createFirstSchema runs only the first migration on an empty database, and adds a user.
func createFirstSchema(t *testing.T, p testDatabase, dialect goose.Dialect) {
	t.Helper()
	raw := p.openRaw(t)
	old := must(migrations.NewProvider(dialect, raw))(t)
	must(old.UpTo(t.Context(), 1))(t)
	execute(t, raw, strings.ReplaceAll(`INSERT INTO users VALUES (7, 1001, '', 'A', '', 1, 0, TIME, TIME)`, "TIME", p.sqlTime("0")))
}

// When a database that has only the first migration is opened, the later migrations keep all data
// and add the file counts that newer versions store.
func TestUpgrade(t *testing.T) {
	onBothEmptyDatabases(t, func(t *testing.T, p testDatabase, dialect goose.Dialect) {
		ctx := t.Context()
		raw := p.openRaw(t)
		createFirstSchema(t, p, dialect)
		fillLibrary(t, p, 7, 2, 1, 10, 1)
		execute(t, raw, `UPDATE files SET deleted_at = created_at WHERE id = 2000010`)
		execute(t, raw, `INSERT INTO watch_progress SELECT id, user_id, id, 5, 100, false, created_at, created_at FROM files WHERE id = 2000003`)
		execute(t, raw, `UPDATE files SET duration = 0, file_name = 'Ärger S01E01.mkv' WHERE id = 2000003`)
		execute(t, raw, `UPDATE files SET file_type = 'document', file_name = 'Ärger S01E02.ts' WHERE id = 2000005`)
		execute(t, raw, `UPDATE files SET file_type = 'image' WHERE id = 2000010`)

		tc := newTestCatalog(t, p)
		equal(t, tc.a, int32(7))
		root := must(tc.FolderView(ctx, tc.a, 0, teleplay.FolderQuery{}))(t)
		equal(t, []int{root.Folder.Total, root.Subfolders[0].Files, root.Subfolders[1].Files}, []int{9, 4, 5})
		equal(t, root.Folder.Preview[0].ID, int32(2000009))
		equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{}))(t).Total, 9)
		equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{Sort: "watched_at"}))(t).Files[0].ID, int32(2000003))
		equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "THE WIRE"}))(t).Total, 1)
		equal(t, must(tc.File(ctx, tc.a, 2000003))(t).Duration, 100.0)
		equal(t, tc.nextName(t, 2000003), "Ärger S01E02.ts")
		videos := must(tc.Files(ctx, tc.a, teleplay.FileQuery{Kind: teleplay.Video, Sort: "name", Asc: true, PerPage: 2}))(t)
		equal(t, fileNames(videos.Files), []string{"Ärger S01E01.mkv", "Ärger S01E02.ts"})
		equal(t, videos.Total, 9)
		ok(t, tc.TrashFile(ctx, tc.a, 2000001))
		tc.file(t, tc.a, "The Wire", 0)
		equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "the wire"}))(t).Total, 2)
		equal(t, must(tc.FolderView(ctx, tc.a, 0, teleplay.FolderQuery{}))(t).Folder.Total, 9)
		var given int
		ok(t, raw.QueryRow(`SELECT given FROM given_ids WHERE kind = 'files'`).Scan(&given))
		equal(t, given, 11)

		equal(t, must(tc.ThumbsDue(ctx, 9))(t)[0].ID, int32(2000010))
		equal(t, must(tc.Progress(ctx, tc.a, 2000003))(t).Position, 5.0)
		equal(t, must(tc.Series(ctx, tc.a, nil))(t)[0].Files, []int32{2000003, 2000005})
		tc.share(t, tc.a, root.Subfolders[1].ID, teleplay.Share{})
		must(tc.SaveProgress(ctx, tc.b, 2000003, teleplay.ProgressUpdate{Position: 9}))(t)
		equal(t, must(tc.Progress(ctx, tc.a, 2000003))(t).Position, 5.0)
	})
}

func TestLoginsAndAppPasswordsKeepTheirRights(t *testing.T) {
	const beforeScopes = 17
	onBothEmptyDatabases(t, func(t *testing.T, p testDatabase, dialect goose.Dialect) {
		ctx, raw := t.Context(), p.openRaw(t)
		createFirstSchema(t, p, dialect)
		must(must(migrations.NewProvider(dialect, raw))(t).UpTo(ctx, beforeScopes))(t)
		execute(t, raw, strings.ReplaceAll(`INSERT INTO app_passwords (id, user_id, name, hash, created_at) VALUES (1, 7, 'Kodi', 'hash', TIME);
				INSERT INTO sessions (id, user_id, salt, generation, hash, rotated_at, device_name, client, address, kind, created_at, last_seen, expires_at)
				VALUES (2, 7, 'salt', 1, 'hash', '[]', 'TV', '', '', 'device', TIME, TIME, TIME)`, "TIME", p.sqlTime("0")))
		tc := newTestCatalog(t, p)
		equal(t, must(tc.AppPasswords(ctx, 7))(t)[0].Scope, teleplay.ScopePlaylists)
		equal(t, must(tc.Session(ctx, 2))(t).Scope, teleplay.ScopeAll)
	})
}

// If the database lacks a migration but has later ones, Open applies the missing migration.
func TestMissingMigrationIsApplied(t *testing.T) {
	tc := newTestCatalog(t, sqlite(t, true))
	tc.file(t, tc.a, "film", 0)
	ok(t, tc.Close())
	raw := tc.openRaw(t)
	for _, undo := range []string{`DROP INDEX files_kind_name`, `DROP INDEX files_kind_size`, `DROP INDEX files_kind_duration`, `DROP TRIGGER kinds_added`, `DROP TRIGGER kinds_removed`, `DROP TRIGGER kinds_changed`, `DROP TABLE kinds`, `DELETE FROM goose_db_version WHERE version_id = 6`} {
		execute(t, raw, undo)
	}
	tc.open(t)
	equal(t, must(tc.Usage(t.Context(), tc.a))(t), []teleplay.Usage{{Kind: teleplay.Video, Files: 1, Size: 1 << 20}})
}
