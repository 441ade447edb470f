package server

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// lengthTimeout is how long the end of an upload waits for lengths. Many proxies and clients give up after 30 s.
const lengthTimeout = 25 * time.Second

// measuringCatalog is the catalog that the receiver of uploads uses. If lengths decide whether a video replaces
// another one, it reads them first. A length that cannot be read stays unknown, so both videos stay.
type measuringCatalog struct {
	*catalog.DB
	contents  *ingest.Contents
	notePosts func(...teleplay.Segment)
}

func (c measuringCatalog) FinishUpload(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (teleplay.File, error) {
	old, next, err := c.Sources.VideosToCompare(ctx, u, posted)
	if err != nil {
		return teleplay.File{}, err
	}
	if old.ID != 0 {
		c.notePosts(next.Posts()...) // no file has them yet
		reading, cancel := context.WithTimeout(ctx, lengthTimeout)
		defer cancel()
		if u.Length = c.contents.Detect(reading, next).Duration; old.Duration == 0 && u.Length > 0 {
			_ = c.AddDetected(ctx, old, c.contents.Detect(reading, old)) // the ingest queue may not have reached it yet
		}
	}
	return c.DB.FinishUpload(ctx, u, posted)
}
