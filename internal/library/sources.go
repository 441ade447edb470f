package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/sources"
)

// CheckUploads returns what the library has of each of these files, whose sources are below a folder.
// With dryRun, it records no sources.
func (e *Editor) CheckUploads(ctx context.Context, folder int32, files []sources.File, dryRun bool) ([]sources.Result, error) {
	for i := range files {
		files[i].Login = e.viewer.Session
	}
	return e.library.o.CheckUploads(ctx, e.user, folder, files, dryRun)
}

// ReadBack does what readback.Reader.Read does, for a file that the viewer sees.
func (e *Editor) ReadBack(ctx context.Context, id int32) (readback.Progress, error) {
	f, err := e.catalog.File(ctx, e.user, id)
	if err != nil {
		return readback.Progress{}, err
	}
	return e.library.o.ReadBack(ctx, f)
}
