package catalogtest

import (
	"context"
	"database/sql"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Database is a SQLite or PostgreSQL database for one test.
type Database struct {
	URL     string
	Label   string                     // how the catalog's errors name the database
	OpenRaw func(t testing.TB) *sql.DB // connects past the catalog, until the test ends
	SQLTime func(ms string) string     // converts an SQL expression for milliseconds since 1970 into one for a time
}

// SQLite returns a database in a temporary directory. If tables is false, its file does not exist yet.
func SQLite(t testing.TB, tables bool) Database {
	path := filepath.Join(t.TempDir(), "teleplay.db")
	if tables {
		check.Must(sqlitetest.Create(filepath.Dir(path)))(t)
	}
	return Database{
		URL:     "sqlite:///" + path,
		Label:   path,
		OpenRaw: func(t testing.TB) *sql.DB { return RawSQLite(t, path) },
		SQLTime: func(ms string) string { return ms },
	}
}

// RawSQLite opens any SQLite file until the test ends.
func RawSQLite(t testing.TB, path string) *sql.DB {
	t.Helper()
	return OpenSQL(t, "sqlite", "file:"+path+"?_pragma=foreign_keys(1)&_pragma=busy_timeout(5000)")
}

// OpenSQL opens a database until the test ends.
func OpenSQL(t testing.TB, driver, url string) *sql.DB {
	t.Helper()
	db := check.Must(sql.Open(driver, url))(t)
	t.Cleanup(func() { db.Close() })
	return db
}

// Exec runs a statement, and ends the test if it fails.
func Exec(t testing.TB, db *sql.DB, query string, args ...any) {
	t.Helper()
	check.Must(db.ExecContext(context.Background(), query, args...))(t)
}
