package catalog_test

import (
	"os"
	"testing"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// When a process is killed during a migration of its SQLite database, the old data remains, and the
// next start repeats the migration.
func TestSQLiteUpgradeKilled(t *testing.T) {
	needs.NoRaceDetector(t)
	t.Parallel()
	const files = 600
	p := catalogtest.SQLite(t, false)
	createFirstSchema(t, p, goose.DialectSQLite3)
	catalogtest.FillLibrary(t, p, 7, 2, 1, files, 1)
	raw := p.OpenRaw(t)
	// This trigger runs after the last step of the first migration, and never ends. Its data does not
	// fit into SQLite's cache, so the migration's changes reach the file without being committed.
	catalogtest.Exec(t, raw, `CREATE TABLE filler (data BLOB)`)
	catalogtest.Exec(t, raw, `CREATE TRIGGER endless AFTER INSERT ON goose_db_version BEGIN
		INSERT INTO filler VALUES (randomblob(40 << 20));
		SELECT count(*) FROM (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n);
	END`)
	catalogtest.Exec(t, raw, `PRAGMA journal_mode = WAL`)
	catalogtest.Exec(t, raw, `PRAGMA wal_checkpoint(TRUNCATE)`)
	child := catalogtest.StartChild(t, p.URL)
	defer child.Process.Kill()
	wait.Until(t, "a migration has written a part of its changes", func() bool {
		st, err := os.Stat(p.Label + "-wal")
		return err == nil && st.Size() > 1<<20
	})
	check.OK(t, child.Process.Kill())
	child.Wait()
	var version int
	check.OK(t, raw.QueryRow(`SELECT max(version_id) FROM goose_db_version`).Scan(&version))
	if version != 1 {
		t.Fatalf("the killed migration has left schema %d, want 1", version)
	}
	catalogtest.Exec(t, raw, `DROP TRIGGER endless`)
	catalogtest.Exec(t, raw, `DROP TABLE filler`)
	tc := catalogtest.New(t, p)
	check.Equal(t, check.Must(tc.FolderView(t.Context(), tc.A, 0, teleplay.FolderQuery{}))(t).Folder.Total, files)
	tc.NewFolder(t, tc.A, "x", 0)
	var said string
	check.OK(t, raw.QueryRow(`PRAGMA integrity_check`).Scan(&said))
	check.Equal(t, said, "ok")
	fresh := catalogtest.SQLite(t, true)
	catalogtest.Exec(t, raw, `DROP TABLE titles`)
	check.Equal(t, schema(t, p, sqliteSchema), schema(t, fresh, sqliteSchema))
}
