package catalog

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/oldimport"
)

// OldLibrary is the database of the old TelePlay, opened for reading; see oldimport.OldLibrary.
type OldLibrary struct{ library *oldimport.OldLibrary }

// OpenOldLibrary opens the database of the old TelePlay by its DATABASE_URL, or by the path of its SQLite file.
func OpenOldLibrary(ctx context.Context, address string) (*OldLibrary, error) {
	library, err := oldimport.OpenOldLibrary(ctx, address)
	if err != nil {
		return nil, err
	}
	return &OldLibrary{library}, nil
}

func (o *OldLibrary) Close() error { return o.library.Close() }

func (o *OldLibrary) NewestFiles(ctx context.Context, limit int) ([]teleplay.File, error) {
	return o.library.NewestFiles(ctx, limit)
}

// ImportResult says what an import has done; see oldimport.ImportResult.
type ImportResult struct {
	Users, Folders, Files, Progress ImportCount
	Links                           int
}

// ImportCount counts the rows of one table as Added, Known or Skipped.
type ImportCount oldimport.ImportCount

// Import copies the old library into this one; see oldimport.Importer.Import.
func (d *DB) Import(
	ctx context.Context, old *OldLibrary, linkLife time.Duration, report func(line string), progress func(done, all int),
) (ImportResult, error) {
	r, err := d.parts.Import(ctx, old.library, linkLife, report, progress)
	return ImportResult{
		Users:    ImportCount(r.Users),
		Folders:  ImportCount(r.Folders),
		Files:    ImportCount(r.Files),
		Progress: ImportCount(r.Progress),
		Links:    r.Links,
	}, err
}
