package catalog

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/oldimport"
)

// The command import needs these types for DB.Import.
type (
	OldLibrary   = oldimport.OldLibrary
	ImportResult = oldimport.ImportResult
	ImportCount  = oldimport.ImportCount
)

// OpenOldLibrary opens the database of the old TelePlay by its DATABASE_URL, or by the path of its SQLite file.
func OpenOldLibrary(ctx context.Context, address string) (*OldLibrary, error) {
	return oldimport.OpenOldLibrary(ctx, address)
}
