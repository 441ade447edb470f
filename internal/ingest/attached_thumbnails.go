package ingest

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	thumbsPerPage = 100 // one request reads the posts of that many files
	// prefetchTime is how long the bots need to read the posts of a page. It is also the rest after finding no work.
	prefetchTime = 2 * time.Second
	// thumbInterval is the pause before each download, so 20,000 thumbnails take about an hour.
	thumbInterval = 100 * time.Millisecond
	// After maxThumbFailures in one page, the other files of that channel are skipped. A channel with failures
	// and no success rests for channelRest, so that it does not hold up the others.
	maxThumbFailures, channelRest = 10, time.Minute
)

// AttachedThumbnails downloads Telegram's thumbnails of the attached files that nobody has opened. It is no Job, because
// it reads the posts of many files with one request, and no uploaded file should wait behind a whole channel.
type AttachedThumbnails struct {
	Catalog interface { // catalog/internal/tasks.Unopened
		ThumbsDue(ctx context.Context, without []int64, limit int) ([]teleplay.File, error)
		SetThumbs(ctx context.Context, files []teleplay.File, pictures [][]byte) error
	}
	Changed   func() <-chan struct{}
	Prefetch  func(posts []int32) // reads posts in the background, so that Download need not
	Download  func(ctx context.Context, post int32) ([]byte, error)
	AwaitTurn func(ctx context.Context, posts int) // attach.Telegram.AwaitTurn; it may be nil
	Log       *slog.Logger
}

// Run works until ctx ends.
func (a AttachedThumbnails) Run(ctx context.Context) {
	var resting recent.Map[int64, bool]
	sleep.Loop(ctx, a.Log, a.Changed, func(ctx context.Context) (worked bool, wait time.Duration, err error) {
		skipped := slices.Collect(maps.Keys(resting.All()))
		files, err := a.Catalog.ThumbsDue(ctx, skipped, thumbsPerPage)
		if err != nil {
			return false, 0, err
		}
		if len(files) > 0 {
			return true, 0, a.downloadPage(ctx, files, &resting)
		}
		if len(skipped) > 0 {
			wait = channelRest
		}
		return false, wait, sleep.For(ctx, prefetchTime)
	})
}

func (a AttachedThumbnails) downloadPage(ctx context.Context, files []teleplay.File, resting *recent.Map[int64, bool]) error {
	posts := slicesx.Map(files, func(f teleplay.File) int32 { return f.Message })
	if a.AwaitTurn != nil {
		a.AwaitTurn(ctx, len(posts))
	}
	a.Prefetch(posts)
	if err := sleep.For(ctx, prefetchTime); err != nil {
		return err
	}

	var done []teleplay.File
	var pictures [][]byte
	failures := map[int64]int{}
	for _, f := range files {
		channel := f.Address.Channel
		if failures[channel] >= maxThumbFailures {
			continue
		}
		if err := sleep.For(ctx, thumbInterval); err != nil {
			return err
		}
		picture, err := downloadThumb(ctx, a.Download, f)
		if errors.Is(err, teleplay.ErrUnavailable) || errors.Is(err, context.DeadlineExceeded) || ctx.Err() != nil {
			failures[channel]++
			resting.PutFor(channel, true, channelRest)
			continue
		}
		done, pictures = append(done, f), append(pictures, picture) // after other errors, Telegram would refuse again
	}
	for _, f := range done {
		resting.Delete(f.Address.Channel)
	}
	if len(done) == 0 {
		return nil
	}
	return a.Catalog.SetThumbs(ctx, done, pictures)
}
