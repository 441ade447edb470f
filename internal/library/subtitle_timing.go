package library

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/embedded"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// alignmentWait is how long a subtitle file waits for the index of its film. The reading continues for up to indexReadLimit.
	alignmentWait, indexReadLimit = 2 * time.Second, time.Minute
	// maxIndexReads is how many films are read for their times at once, and maxTimedFilms how many stay in memory, with about 50 KB each.
	maxIndexReads, maxTimedFilms = 4, 64
	// maxTimedTracks is how many tracks of a film are tried. The first ones may have only signs, or a commentary.
	maxTimedTracks = 4
)

// filmTimes is what a film tells about the times of its subtitle files.
type filmTimes struct {
	key       seekable.Key
	frameRate float64 // 0 = unknown
	tracks    []subtitle.Starts
}

// PrepareSubtitles begins to read what SubtitleText needs of a film with subtitle files, because players fetch such a file only once.
func (l *Library) PrepareSubtitles(ctx context.Context, v access.Viewer, film teleplay.File) {
	l.timesOf(ctx, v, film, 0)
}

// timesOf returns the times of a film. They have no tracks if its index does not arrive within wait.
func (l *Library) timesOf(ctx context.Context, v access.Viewer, film teleplay.File, wait time.Duration) filmTimes {
	s, key := l.o.Streams, seekable.KeyOf(film)
	if times, known := s.times.Lookup(key); known || film.Kind != teleplay.Video {
		return times
	}
	stored := l.StoredFacts(ctx, v, film)
	untimed := filmTimes{frameRate: frameRateOf(stored)}
	if stored.Container != "" && len(timedTracks(stored)) == 0 {
		return untimed
	} else if where, err := l.o.Catalog.Whereabouts(ctx); err != nil || !where.Of(film).Plays() {
		return untimed
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	select {
	case <-s.readingTimes.DoChan(key.String(), func() (any, error) { s.readTimes(film); return nil, nil }):
	case <-ctx.Done():
	}
	if times, known := s.times.Lookup(key); known {
		return times
	}
	return untimed
}

// readTimes reads the head and the index of a film, and remembers its times unless a download fails. It outlasts the request.
func (s *Streams) readTimes(film teleplay.File) {
	ctx, cancel := context.WithTimeout(context.Background(), indexReadLimit)
	defer cancel()
	release, err := s.indexes.Wait(ctx)
	if err != nil {
		return
	}
	defer release()
	r := s.Seekable(ctx, film)
	f, _ := facts.Read(r, film.Size)
	times := filmTimes{key: seekable.KeyOf(film), frameRate: frameRateOf(f)}
	for _, number := range timedTracks(f) {
		if track, err := embedded.Open(r, film.Size, number); err == nil {
			times.tracks = append(times.tracks, track.Starts())
		}
	}
	if r.Err() == nil && f.Container != "" { // the frame rate of other containers comes with their stored facts
		s.times.Put(times.key, times)
	}
}

// timedTracks returns the numbers of the subtitle tracks with which files are aligned.
func timedTracks(f facts.Facts) (numbers []int) {
	for i, t := range f.Subtitles {
		if kind := playback.SubtitleKind(f, t); !t.Forced && (kind == playback.TextSubtitle || kind == playback.PGSSubtitle) {
			numbers = append(numbers, i)
		}
	}
	return numbers[:min(len(numbers), maxTimedTracks)]
}

func frameRateOf(f facts.Facts) float64 {
	if f, _ = playback.WithoutCovers(f); len(f.Video) > 0 {
		return f.Video[0].FrameRate
	}
	return 0
}

// timingOf returns the Timing of a subtitle file, which has this text.
func (s *Streams) timingOf(f teleplay.File, text string, film filmTimes) subtitle.Timing {
	key := [2]seekable.Key{seekable.KeyOf(f), film.key}
	timing, known := s.timings.Lookup(key)
	if !known && len(film.tracks) > 0 {
		timing = subtitle.Align(subtitle.StartsOf(text, film.frameRate), film.tracks)
		s.timings.Put(key, timing)
	}
	return timing
}
