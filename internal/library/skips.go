package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Skips returns the intro and the credits of a file that the viewer may open. Only videos have any.
func (l *Library) Skips(ctx context.Context, v access.Viewer, id int32) ([]skips.Skip, error) {
	file, err := l.File(ctx, v, id)
	if err != nil {
		return nil, err
	}
	f := l.StoredFacts(ctx, v, file)
	if file.Kind == teleplay.Video && f.Container == "" { // players ask again and again, so ffprobe would cost too much
		r := l.o.Streams.Seekable(ctx, l.withDate(ctx, file))
		f, _ = facts.Read(r, r.Size()) // a film that cannot be read has no chapters
	}
	return l.skipsOf(ctx, file, f), nil
}

// StoredSkips is like Skips, but never reads the film.
func (l *Library) StoredSkips(ctx context.Context, v access.Viewer, file teleplay.File) []skips.Skip {
	return l.skipsOf(ctx, file, l.StoredFacts(ctx, v, file))
}

func (l *Library) skipsOf(ctx context.Context, file teleplay.File, f facts.Facts) []skips.Skip {
	if file.Kind != teleplay.Video {
		return nil
	}
	found, _ := l.o.FoundSkips(ctx, file) // the film plays without them, and players ask again
	return skips.Of(f, found)
}
