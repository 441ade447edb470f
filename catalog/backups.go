package catalog

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/backups"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OpenCopy makes a library from the copy in the file at path, and opens it. o.URL must name a SQLite file that does not exist.
func OpenCopy(ctx context.Context, path string, o Options) (*DB, teleplay.CopyInfo, error) {
	db, info, err := backups.OpenCopy(ctx, path, o.forStore())
	if err != nil {
		return nil, info, err
	}
	return newDB(db), info, nil
}

// ReadCopyInfo describes the copy in the file at path, without the cost of OpenCopy.
func ReadCopyInfo(ctx context.Context, path string) (teleplay.CopyInfo, error) {
	return backups.ReadCopyInfo(ctx, path)
}

// Replace replaces this library by one that OpenCopy has returned. It fails with ErrConflict if this library has a file.
func (d *DB) Replace(ctx context.Context, restored *DB) error {
	return d.Backups.Replace(ctx, restored.DB)
}

// Overwrite is like Replace, but also replaces a library with files.
func (d *DB) Overwrite(ctx context.Context, restored *DB) error {
	return d.Backups.Overwrite(ctx, restored.DB)
}

// Reader reads a catalog without leading, also while a node runs.
type Reader = backups.Reader

// OpenReader opens an existing catalog for reading.
func OpenReader(ctx context.Context, url string) (*Reader, error) {
	return backups.OpenReader(ctx, url)
}
