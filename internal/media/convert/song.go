package convert

import (
	"context"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	// songQuietTime replaces quietTime for songs. People skip songs quickly, apps do not say so, and a new run costs little.
	songQuietTime = time.Second
	// A request for a song tries every songRetry to get a place, for songWait. Apps download whole albums at once.
	songWait, songRetry = 30 * time.Second, 250 * time.Millisecond
)

var errSongsBusy = wording.Reword(ErrBusy, texts.New("The server is converting as many songs as it may. Try again later."))

// hlsSong is the film of a job without a picture.
type hlsSong struct {
	*hls.Song
	facts facts.Facts
}

func (f hlsSong) run(ctx context.Context, s *source, n int, out hls.Sink) error {
	return f.Run(n, func(before, after []string, _ float64) (io.ReadCloser, error) {
		return s.service.o.Start(ctx, ffmpeg.Command{Input: s.input(f.facts), Before: before, After: after})
	}, out)
}

// serveSong repeats serve while it finds no place for a run.
func (all *jobs) serveSong(ctx context.Context, s *source, n int, f film, output string) (Response, error) {
	for time.Since(s.asked) < songWait {
		if err := sleep.For(ctx, songRetry); err != nil {
			return Response{}, err
		}
		if response, err := all.serve(ctx, &waiter{source: s, fragment: n}, f, output); err != errSongsBusy {
			return response, err
		}
	}
	all.count(&all.counts.Refused)
	return Response{}, errSongsBusy
}
