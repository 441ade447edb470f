package catalog

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/backups"
	"github.com/teleplay/teleplay/catalog/internal/open"
)

// OpenCopy makes a library from the copy in the file at path, and opens it. o.URL must name a SQLite file that does not exist.
func OpenCopy(ctx context.Context, path string, o Options) (*DB, teleplay.CopyInfo, error) {
	parts, info, err := open.Copy(ctx, path, o.forStore())
	db, err := newDB(parts, err)
	return db, info, err
}

// ErrHasFiles means that a library cannot be replaced, because it has files.
var ErrHasFiles = backups.ErrHasFiles

// Replace replaces this library by one that OpenCopy has returned. It fails with ErrHasFiles if this library has a file.
func (d *DB) Replace(ctx context.Context, restored *DB) error {
	return d.parts.Replace(ctx, restored.parts.DB)
}

// Overwrite is like Replace, but also replaces a library with files.
func (d *DB) Overwrite(ctx context.Context, restored *DB) error {
	return d.parts.Overwrite(ctx, restored.parts.DB)
}

// Reader reads a catalog without leading, also while a node runs; see backups.Reader.
type Reader struct{ releasedReader }

type releasedReader interface {
	Close() error
	BackupState(ctx context.Context) (teleplay.BackupState, error)
	WriteCopy(ctx context.Context, path string, info teleplay.CopyInfo) error
	CountFiles(ctx context.Context) (int, error)
	Owners(ctx context.Context) (map[int32]int64, error)
}

// OpenReader opens an existing catalog for reading.
func OpenReader(ctx context.Context, url string) (*Reader, error) {
	r, err := backups.OpenReader(ctx, url)
	if r == nil {
		return nil, err
	}
	return &Reader{r}, err
}
