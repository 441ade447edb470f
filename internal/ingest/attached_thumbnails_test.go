package ingest_test

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type waitingThumbs []teleplay.File

func (w *waitingThumbs) ThumbsDue(_ context.Context, without []int64, limit int) ([]teleplay.File, error) {
	files := slices.DeleteFunc(slices.Clone(*w), func(f teleplay.File) bool { return slices.Contains(without, f.Address.Channel) })
	return files[:min(limit, len(files))], nil
}

func (w *waitingThumbs) SetThumbs(_ context.Context, files []teleplay.File, _ [][]byte) error {
	for _, done := range files {
		*w = slices.DeleteFunc(*w, func(f teleplay.File) bool { return f.Message == done.Message })
	}
	return nil
}

// The first of two channels with 200 files each is lost for 50 seconds.
func TestAttachedThumbnailsComeInPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var waiting waitingThumbs
		for i := range int32(400) {
			waiting = append(waiting, teleplay.File{Message: i, Address: posts.Address{Channel: int64(i / 200)}})
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		var page []int32
		var pages, failures, duringLoss int
		start, last := time.Now(), time.Now()
		ingest.AttachedThumbnails{
			Catalog: &waiting, Changed: func() <-chan struct{} { return nil }, Log: slog.New(slog.DiscardHandler),
			Prefetch: func(posts []int32) { page, pages = posts, pages+1 },
			Download: func(_ context.Context, post int32) ([]byte, error) {
				if !slices.Contains(page, post) || time.Since(last) < 100*time.Millisecond {
					t.Fatalf("post %d is downloaded without a pause, or was not prefetched", post)
				}
				last = time.Now()
				if lost := time.Since(start) < 50*time.Second; lost && post < 200 {
					failures++
					return nil, teleplay.ErrUnavailable
				} else if lost {
					duringLoss++
				}
				return nil, nil
			},
		}.Run(ctx)
		if got, want := []int{len(waiting), pages, failures, duringLoss}, []int{0, 5, 10, 200}; !slices.Equal(got, want) {
			t.Errorf("waiting files, pages, failures and downloads during the loss are %v, want %v", got, want)
		}
	})
}
