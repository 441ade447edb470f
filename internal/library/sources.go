package library

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/sources"
)

// CheckUploads returns what the library has of each of these files, whose sources are below a folder.
// With dryRun, it records no sources.
func (e *Editor) CheckUploads(ctx context.Context, folder int32, files []sources.File, dryRun bool) ([]sources.Result, error) {
	if e.library.o.CheckUploads == nil {
		return nil, teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot tell which files it already has.")
	}
	return e.library.o.CheckUploads(ctx, e.user, folder, files, dryRun)
}
