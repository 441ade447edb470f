package migrations

import (
	"crypto/sha256"
	"database/sql"
	_ "embed"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"
	_ "modernc.org/sqlite"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

//go:embed testdata/digests.txt
var digests string

var dialects = []goose.Dialect{goose.DialectSQLite3, goose.DialectPostgres}

// sqliteSchema lists the stored text of each table, index and trigger.
const sqliteSchema = `SELECT concat_ws('|', type, name, tbl_name, sql) FROM sqlite_schema WHERE tbl_name <> 'goose_db_version'`

// postgresSchema lists tables with their storage options, columns, constraints, indexes, triggers and
// functions. It reads NOT NULL from the columns, because only newer servers also list it as a constraint.
const postgresSchema = `
	WITH r AS (SELECT * FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relname NOT LIKE 'goose%')
	SELECT concat_ws('|', relname, relkind, relpersistence, reloptions) FROM r
	UNION ALL SELECT concat_ws('|', relname, attnum, attname, format_type(atttypid, atttypmod), attnotnull,
			collname, attstorage, attidentity, attgenerated, pg_get_expr(adbin, adrelid))
		FROM r JOIN pg_attribute ON attrelid = r.oid
		LEFT JOIN pg_collation c ON c.oid = attcollation
		LEFT JOIN pg_attrdef ON adrelid = r.oid AND adnum = attnum
		WHERE relkind = 'r' AND attnum > 0 AND NOT attisdropped
	UNION ALL SELECT concat_ws('|', relname, conname, pg_get_constraintdef(c.oid))
		FROM r JOIN pg_constraint c ON conrelid = r.oid WHERE contype <> 'n'
	UNION ALL SELECT pg_get_indexdef(oid) FROM r WHERE relkind = 'i'
	UNION ALL SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
	UNION ALL SELECT pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = 'public'::regnamespace`

// This test also covers the statements that change only data.
func TestStatementsStayTheSame(t *testing.T) {
	for _, name := range fileNames(t) {
		for _, dialect := range dialects {
			checkDigest(t, fmt.Sprintf("%.5s %s statements", name, dialect), statements(t, dialect, name))
		}
	}
}

func TestNoMigrationIsRemoved(t *testing.T) {
	for _, number := range slices.Compact(regexp.MustCompile(`(?m)^\d+`).FindAllString(digests, -1)) {
		if names, _ := fs.Glob(files, number+"_*.sql"); len(names) != 1 {
			t.Errorf("migration %s of testdata/digests.txt has the files %v, want exactly one", number, names)
		}
	}
}

func TestSQLiteSchemasStayTheSame(t *testing.T) {
	db := open(t, "sqlite", "file::memory:?_pragma=foreign_keys(1)")
	db.SetMaxOpenConns(1) // each connection would have its own database
	checkSchemas(t, goose.DialectSQLite3, db, sqliteSchema)
}

func TestPostgresSchemasStayTheSame(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	server, err := pgtest.Start()
	ok(t, err)
	t.Cleanup(func() { ok(t, server.Close()) })
	checkSchemas(t, goose.DialectPostgres, open(t, "pgx", server.URL("postgres")), postgresSchema)
}

// checkSchemas runs the migrations one by one, and checks the result of query after each of them.
func checkSchemas(t *testing.T, dialect goose.Dialect, db *sql.DB, query string) {
	provider, err := NewProvider(dialect, db)
	ok(t, err)
	for _, step := range provider.ListSources() {
		_, err := provider.UpTo(t.Context(), step.Version)
		ok(t, err)
		if !checkDigest(t, fmt.Sprintf("%05d %s schema", step.Version, dialect), sortedRows(t, db, query)) {
			return // the later schemas would repeat the difference
		}
	}
}

// checkDigest reports whether testdata/digests.txt has the digest of text under label. If not, the test fails.
func checkDigest(t *testing.T, label, text string) bool {
	t.Helper()
	line := fmt.Sprintf("%s %.8x", label, sha256.Sum256([]byte(text)))
	switch {
	case strings.Contains(digests, "\n"+line):
		return true
	case strings.Contains(digests, "\n"+label):
		t.Errorf("%s changed, but existing databases will not run this migration again: undo the change and write a new migration. "+
			"Only if it was never released, replace its line in testdata/digests.txt with:\n%s", label, line)
	default:
		t.Errorf("a migration is new: add this line to testdata/digests.txt:\n%s", line)
	}
	return false
}

// quotedOrLayout matches quoted text, or a run of comments and white space.
var quotedOrLayout = regexp.MustCompile(`'[^']*'|"[^"]*"|(?:--.*|\s)+`)

// statements returns the script of a migration without comments and layout.
func statements(t *testing.T, dialect goose.Dialect, name string) string {
	t.Helper()
	text, err := script(dialect, name)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	text = quotedOrLayout.ReplaceAllStringFunc(text, func(match string) string {
		if match[0] == '\'' || match[0] == '"' {
			return match
		}
		return " "
	})
	return strings.TrimSpace(strings.ReplaceAll(text, ") ;", ");")) // a dropped section leaves a space
}

func sortedRows(t *testing.T, db *sql.DB, query string) string {
	rows, err := db.QueryContext(t.Context(), query)
	ok(t, err)
	defer rows.Close()
	var lines []string
	for rows.Next() {
		var line string
		ok(t, rows.Scan(&line))
		lines = append(lines, strings.ReplaceAll(line, "\r\n", "\n")) // git may change line ends on Windows
	}
	ok(t, rows.Err())
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

func fileNames(t *testing.T) []string {
	names, err := fs.Glob(files, "*.sql")
	ok(t, err)
	return names
}

func open(t *testing.T, driver, url string) *sql.DB {
	db, err := sql.Open(driver, url)
	ok(t, err)
	t.Cleanup(func() { ok(t, db.Close()) })
	return db
}

func ok(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
