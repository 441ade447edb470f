package postcheck

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// world is a channel and a catalog with one file for each post.
type world struct {
	mu      sync.Mutex
	gone    map[int32]bool // posts that the channel does not return
	missing map[int32]bool
	fail    error           // error of the next request
	times   []time.Duration // when the requests were made
	sizes   []int
	start   time.Time
}

func (w *world) Posts(_ context.Context, ids []int32) (posts []teleplay.Post, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.times, w.sizes = append(w.times, time.Since(w.start)), append(w.sizes, len(ids))
	if err, w.fail = w.fail, nil; err != nil {
		return nil, err
	}
	for _, id := range ids {
		if !w.gone[id] {
			posts = append(posts, teleplay.Post{Update: teleplay.Update{Message: id}})
		}
	}
	return posts, nil
}

func (w *world) MissingFiles(context.Context) (files []teleplay.File, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for id := range w.missing {
		files = append(files, teleplay.File{Message: id})
	}
	return files, nil
}

func (w *world) MarkMissing(_ context.Context, ids []int32, posts []teleplay.Post) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, id := range ids {
		w.missing[id] = true
	}
	for _, p := range posts {
		delete(w.missing, p.Message)
	}
	return nil
}

// after lets the time pass and then calls f.
func (w *world) after(d time.Duration, f func()) {
	time.Sleep(d)
	synctest.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

func (w *world) run(t *testing.T) *Checker {
	w.start = time.Now()
	c := NewChecker(w, w, slog.New(slog.DiscardHandler))
	go c.Run(t.Context())
	return c
}

func TestMarkLastsOnlyWhileThePostIsGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{gone: map[int32]bool{1: true}, missing: map[int32]bool{}}
		c := w.run(t)
		time.Sleep(5 * time.Hour)
		c.Report(2) // the download got a wrong answer
		time.Sleep(time.Hour)
		c.Report(1)
		w.after(4*time.Hour, func() {
			if len(w.missing) != 1 || !w.missing[1] {
				t.Errorf("the missing posts are %v, want only 1", w.missing)
			}
			want := []time.Duration{300, 360, 361, 363, 367, 375, 391, 423, 483, 543}
			for i := range want {
				want[i] *= time.Minute
			}
			if !slices.Equal(w.times, want) {
				t.Errorf("the channel was read after %v, want %v", w.times, want)
			}
			clear(w.gone)
		})
		w.after(time.Hour, func() {
			if len(w.missing) != 0 {
				t.Errorf("an hour after the post came back, the missing posts are %v", w.missing)
			}
		})
	})
}

func TestManyMissingFilesAreReadSlowly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{missing: map[int32]bool{}}
		for id := range int32(250) {
			w.missing[id+1] = true
		}
		w.run(t)
		w.after(time.Hour, func() {
			if len(w.missing) != 0 || !slices.Equal(w.sizes, []int{100, 100, 50}) || !slices.Equal(w.times, []time.Duration{60e9, 61e9, 62e9}) {
				t.Errorf("%d files are missing after requests for %v posts at %v", len(w.missing), w.sizes, w.times)
			}
		})
	})
}

func TestFailedRequestMarksNothingAndObeysTheWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{
			gone: map[int32]bool{1: true}, missing: map[int32]bool{}, fail: teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(10 * time.Minute),
		}
		w.run(t).Report(1)
		w.after(10*time.Minute-time.Second, func() {
			if len(w.missing) != 0 || len(w.times) != 1 {
				t.Errorf("during the wait, the missing posts are %v after requests at %v", w.missing, w.times)
			}
		})
		w.after(time.Second, func() {
			if !w.missing[1] {
				t.Error("the report was lost with the failed request")
			}
		})
	})
}
