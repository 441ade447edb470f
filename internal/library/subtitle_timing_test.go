package library_test

import (
	"bytes"
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

// lateStream has its bytes from some time on.
type lateStream struct {
	*bytes.Reader
	from time.Time
}

func (s lateStream) Ready(ctx context.Context) error {
	select {
	case <-time.After(time.Until(s.from)):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (lateStream) Close() error { return nil }

func TestSubtitlesWaitBrieflyForTheIndexOfTheirFilm(t *testing.T) {
	const corrected = "offset=-2.5; rate=1"
	data, text := clips.TimedFilm(0, false), clips.TimedSubtitles(2500, false)
	for name, c := range map[string]struct {
		arrival, listed time.Duration // when the film's bytes arrive, and how long before the request the subtitles are listed
		stored          facts.Facts
		missing         bool
		wait            time.Duration
		first, later    string
	}{
		"a quick index":           {arrival: time.Second, wait: time.Second, first: corrected, later: corrected},
		"a slow one":              {arrival: 9 * time.Second, wait: 2 * time.Second, later: corrected},
		"one that began early":    {arrival: 9 * time.Second, listed: 8 * time.Second, wait: time.Second, first: corrected, later: corrected},
		"a read that has failed":  {arrival: 90 * time.Second, wait: 2 * time.Second, later: corrected},
		"a film without tracks":   {stored: facts.Facts{Container: "mkv"}},
		"a film that cannot play": {missing: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			o, arrival := newOwner(t), time.Now().Add(c.arrival)
			film := o.add(teleplay.File{Size: int64(len(data))})
			file := o.add(teleplay.File{Name: "Film.srt", Kind: teleplay.Document, Size: int64(len(text))})
			if c.missing {
				check.OK(t, o.db.MarkMissing(t.Context(), []int32{film.Message}, nil))
			}
			var reads atomic.Int32
			open := func(_ string, f teleplay.File, r teleplay.Range) library.Stream {
				if f.ID == file.ID {
					return lateStream{Reader: bytes.NewReader(text[r.Start:])}
				}
				reads.Add(1)
				return lateStream{bytes.NewReader(data[r.Start:]), arrival}
			}
			lib := newLibrary(library.Options{Catalog: o.db, Streams: library.NewStreams(open, nil, nil), Services: library.Services{
				StoredFacts: func(context.Context, int32, teleplay.File) (facts.Facts, error) { return c.stored, nil },
			}})
			timing := func() string {
				_, timing, err := lib.SubtitleText(t.Context(), o.Viewer, file, film.ID, subtitle.Options{})
				check.OK(t, err)
				return timing.String()
			}
			if c.listed > 0 {
				lib.PrepareSubtitles(t.Context(), o.Viewer, film)
				time.Sleep(c.listed)
			}
			start := time.Now()
			check.Equal(t, []any{name, timing(), time.Since(start)}, []any{name, c.first, c.wait})
			time.Sleep(2 * time.Minute)
			check.Equal(t, []any{name, timing(), reads.Swap(0) > 0}, []any{name, c.later, c.later != ""})
			check.Equal(t, []any{name, timing(), reads.Load()}, []any{name, c.later, int32(0)})
		})
	}
}
