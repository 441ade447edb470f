package ingest_test

import (
	"bytes"
	"context"
	"image"
	"image/jpeg"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestFilmsWithoutAThumbnailGetAFrame(t *testing.T) {
	var frame bytes.Buffer
	check(t, jpeg.Encode(&frame, image.NewGray(image.Rect(0, 0, 16, 9)), nil))
	withLibrary(t, func(t *testing.T, l *library) {
		var installed atomic.Bool
		var during func(teleplay.File)
		job := ingest.Frames{HasConverter: installed.Load, Catalog: l.Frames, Frame: func(_ context.Context, f teleplay.File) ([]byte, error) {
			l.note(f.Name)
			if during != nil {
				during(f)
			}
			if f.Name == "black" {
				return nil, nil
			}
			return frame.Bytes(), nil
		}}.Job()
		wantRuns := func(d time.Duration, names string) {
			t.Helper()
			var got []string
			for _, run := range l.after(d) {
				got = append(got, strings.Fields(run)[0])
			}
			if strings.Join(got, " ") != names {
				t.Errorf("frames were made for %q, want %q", got, names)
			}
		}
		etag := func(f teleplay.File) string {
			f, err := l.File(t.Context(), l.user, f.ID)
			check(t, err)
			return f.ThumbETag
		}
		old := l.add("old", teleplay.Media{Kind: teleplay.MediaVideo})
		defer l.lead(job)()
		wantRuns(time.Hour, "")
		installed.Store(true)
		wantRuns(2*time.Minute, "old")

		black := l.add("black", teleplay.Media{Kind: teleplay.MediaVideo})
		promised := l.add("promised", teleplay.Media{Kind: teleplay.MediaVideo, Thumb: true})
		delivered := l.add("delivered", teleplay.Media{Kind: teleplay.MediaVideo, Thumb: true})
		l.add("song", teleplay.Media{Kind: teleplay.MediaAudio})
		wantRuns(time.Minute, "black")

		// The same happens after a restore, whose copy has no pictures.
		check(t, l.SetThumb(t.Context(), promised.ID, teleplay.Thumb{}))
		check(t, l.SetThumb(t.Context(), delivered.ID, teleplay.Thumb{Bytes: []byte("jpeg"), ETag: "telegram"}))
		wantRuns(time.Minute, "promised")
		if !strings.HasPrefix(etag(old), "frame-") || etag(promised) != etag(old) || etag(black) != "" || etag(delivered) != "telegram" {
			t.Errorf("the thumbnails are %q, %q, %q and %q", etag(old), etag(promised), etag(black), etag(delivered))
		}

		var chosen teleplay.File
		during = func(f teleplay.File) {
			var err error
			if chosen, err = l.AddThumb(t.Context(), l.user, f.ID, teleplay.Thumb{Bytes: []byte("own")}); err != nil {
				t.Error(err)
			}
		}
		if f := l.add("chosen", teleplay.Media{Kind: teleplay.MediaVideo}); etag(f) == "" || etag(f) != chosen.ThumbETag {
			t.Errorf("the frame has replaced the owner's picture %q by %q", chosen.ThumbETag, etag(f))
		}
	})
}
