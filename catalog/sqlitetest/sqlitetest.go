// Package sqlitetest gives tests an empty catalog in SQLite. It runs the migrations only once for
// each process, because they take longer than most tests.
package sqlitetest

import (
	"context"
	"os"
	"path/filepath"
	"sync"

	"github.com/teleplay/teleplay/catalog"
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
	db, err := catalog.Open(context.Background(), catalog.Options{URL: "sqlite:///" + path})
	if err != nil {
		return nil, err
	}
	if err := db.Close(); err != nil {
		return nil, err
	}
	return os.ReadFile(path)
})
