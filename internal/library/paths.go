package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/apps/paths"
)

// maxListings is how many whole folders are read at the same time, so that the database stays free for streams.
const maxListings = 2

// Path returns the file or folder at a path. With inside, the entries in a folder follow. It reads nothing from
// Telegram. Callers must not change the files and folders.
func (v *View) Path(ctx context.Context, path []string, inside bool) ([]paths.Entry, error) {
	if !inside {
		e, err := v.catalog.Paths.Find(ctx, v.user, path)
		return []paths.Entry{e}, err
	}
	release, err := v.library.listings.Wait(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	return v.catalog.Paths.List(ctx, v.user, path)
}
