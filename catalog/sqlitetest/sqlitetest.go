// Package sqlitetest gives tests an empty catalog in SQLite. It runs the migrations only once, and keeps their
// result in the user's cache, because they take longer than most tests.
package sqlitetest

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/atomicfile"
)

// Create writes a SQLite database with the catalog's tables into the directory dir, and returns its URL.
func Create(dir string) (url string, err error) {
	content, err := emptyCatalog()
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "teleplay.db")
	return "sqlite:///" + path, os.WriteFile(path, content, 0o600)
}

// emptyCatalog returns the content of the SQLite file of an empty catalog.
var emptyCatalog = sync.OnceValues(func() ([]byte, error) {
	dir, err := os.MkdirTemp("", "teleplay")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "teleplay.db")
	if err := writeTables(path); err != nil {
		return nil, err
	}
	db, err := catalog.Open(context.Background(), catalog.Options{URL: "sqlite:///" + path})
	if err != nil {
		return nil, err
	}
	if err := db.Close(); err != nil {
		return nil, err
	}
	return os.ReadFile(path)
})

// writeTables creates a database on which only the migrations have run.
func writeTables(path string) error {
	cache, err := os.UserCacheDir()
	if err != nil {
		return migrate(path)
	}
	digest, err := migrations.Digest(goose.DialectSQLite3)
	if err != nil {
		return err
	}
	kept := filepath.Join(cache, "teleplay-tests", digest+".db")
	if content, err := os.ReadFile(kept); err == nil {
		return os.WriteFile(path, content, 0o600)
	}
	if err := migrate(path); err != nil {
		return err
	}
	content, err := os.ReadFile(path)
	if err == nil && os.MkdirAll(filepath.Dir(kept), 0o755) == nil {
		_ = atomicfile.Write(kept, content) // without it, the next process is only slower
	}
	return err
}

func migrate(path string) error {
	db, err := sqldb.SQLite(path).Open(true)
	if err != nil {
		return err
	}
	provider, err := migrations.NewProvider(goose.DialectSQLite3, db)
	if err == nil {
		_, err = provider.Up(context.Background())
	}
	return errors.Join(err, db.Close())
}
