package library

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
)

// Facts returns what a film that the viewer may open contains. It reads them from the film if the ingest
// job has not stored them yet. Their Container is empty if only ffprobe could tell them, and no node has
// it. Facts fails with facts.ErrDamaged if no player can open the file.
func (l *Library) Facts(ctx context.Context, v access.Viewer, id int32) (facts.Facts, error) {
	file, err := l.FileToSend(ctx, v, id)
	if err != nil {
		return facts.Facts{}, err
	}
	if f := l.StoredFacts(ctx, v, file); f.Container != "" {
		return f, nil
	}
	return facts.ReadOrProbe(ctx, l.o.Streams.Seekable(ctx, file), file, l.o.Prober, false)
}

// StoredFacts is like Facts, but never reads the film. The Container is empty if no facts are available.
func (l *Library) StoredFacts(ctx context.Context, v access.Viewer, file teleplay.File) facts.Facts {
	if f, err := l.o.StoredFacts(ctx, v.Watcher(), file); err == nil {
		return f
	}
	return facts.Facts{}
}
