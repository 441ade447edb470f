package catalog_test

import (
	"os"
	"testing"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestSQLiteUpgradeKilled does not run with the race detector, because SQLite would then need too
// long for the test's 10,000 files.

// When a process is killed during a migration of its SQLite database, the old data remains, and the
// next start repeats the migration.
func TestSQLiteUpgradeKilled(t *testing.T) {
	needs.NoRaceDetector(t)
	t.Parallel()
	const files = 10_000
	p := sqlite(t, false)
	createFirstSchema(t, p, goose.DialectSQLite3)
	fillLibrary(t, p, 7, 2, 1, files, 1)
	raw := p.openRaw(t)
	// This trigger runs after the last step of the first migration, and never ends. Its data does not
	// fit into SQLite's cache, so the migration's changes reach the file without being committed.
	execute(t, raw, `CREATE TABLE filler (data BLOB)`)
	execute(t, raw, `CREATE TRIGGER endless AFTER INSERT ON goose_db_version BEGIN
		INSERT INTO filler VALUES (randomblob(40 << 20));
		SELECT count(*) FROM (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n);
	END`)
	execute(t, raw, `PRAGMA journal_mode = WAL`)
	execute(t, raw, `PRAGMA wal_checkpoint(TRUNCATE)`)
	child := startChild(t, p.url)
	defer child.Process.Kill()
	wait.Until(t, "a migration has written a part of its changes", func() bool {
		st, err := os.Stat(p.name + "-wal")
		return err == nil && st.Size() > 1<<20
	})
	ok(t, child.Process.Kill())
	child.Wait()
	var version int
	ok(t, raw.QueryRow(`SELECT max(version_id) FROM goose_db_version`).Scan(&version))
	if version != 1 {
		t.Fatalf("the killed migration has left schema %d, want 1", version)
	}
	execute(t, raw, `DROP TRIGGER endless`)
	execute(t, raw, `DROP TABLE filler`)
	tc := newTestCatalog(t, p)
	equal(t, must(tc.FolderView(t.Context(), tc.a, 0, teleplay.FolderQuery{}))(t).Folder.Total, files)
	tc.folder(t, tc.a, "x", 0)
	var said string
	ok(t, raw.QueryRow(`PRAGMA integrity_check`).Scan(&said))
	equal(t, said, "ok")
	fresh := sqlite(t, false)
	ok(t, newTestCatalog(t, fresh).Close())
	execute(t, raw, `DROP TABLE titles`)
	equal(t, schema(t, p, sqliteSchema), schema(t, fresh, sqliteSchema))
}
