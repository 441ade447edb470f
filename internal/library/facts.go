package library

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// completionWait is how long a plan waits for a film whose facts are outdated. A wait of probeWait can follow.
	completionWait = 5 * time.Second
	// completionPause is the time after a failed read in which no further plan waits for that film.
	completionPause = time.Minute
)

// Facts returns what a film that the viewer may open contains. It reads them from the film if the ingest
// job has not stored them yet. Their Container is empty if only ffprobe could tell them, and no node has
// it. Facts fails with facts.ErrDamaged if no player can open the file.
func (l *Library) Facts(ctx context.Context, v access.Viewer, id int32) (facts.Facts, error) {
	file, err := l.FileToSend(ctx, v, id)
	if err != nil {
		return facts.Facts{}, err
	}
	if file.Kind == teleplay.Audio {
		return l.SongFacts(ctx, v, file), nil
	}
	if f := l.StoredFacts(ctx, v, file); f.Container != "" {
		return f, nil
	}
	return facts.ReadOrProbe(ctx, l.o.Streams.Seekable(ctx, file), file, l.o.Prober, false)
}

// completed reads a file whose stored facts are outdated or missing, and stores the new ones. If that fails, it returns old.
func (l *Library) completed(ctx context.Context, v access.Viewer, file teleplay.File, old facts.Facts) facts.Facts {
	streams, key := l.o.Streams, seekable.KeyOf(file)
	if streams.uncompleted.Get(key) || streams.CutOff(file) {
		return old
	}
	reading, cancel := context.WithTimeout(ctx, completionWait)
	defer cancel()
	if l.o.CompleteFacts(reading, v.Watcher(), file, streams.Seekable(reading, file)) == nil {
		if f := l.StoredFacts(ctx, v, file); f.Streams > 0 {
			return f
		}
	}
	if ctx.Err() == nil {
		streams.uncompleted.PutFor(key, true, completionPause)
	}
	return old
}

// StoredFacts is like Facts, but never reads the film. The Container is empty if no facts are available.
func (l *Library) StoredFacts(ctx context.Context, v access.Viewer, file teleplay.File) facts.Facts {
	if f, err := l.o.StoredFacts(ctx, v.Watcher(), file); err == nil {
		return f
	}
	return facts.Facts{}
}
