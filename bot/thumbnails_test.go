package bot_test

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/png"
	"maps"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestBadThumbnailDelaysNoOther(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.fail["thumb"] = []error{errors.New("rpc error 400: NEVER_SEEN")}
		for i := range 2 {
			m := film()
			m.Thumb, m.Document = true, int64(i+1)
			h.receive(teleplay.Update{From: person(ann), Message: int32(i + 1), Media: m})
		}
		files := h.files(ann)
		if files[0].ThumbETag == "" || files[1].ThumbETag != "" || h.telegram.count("thumb") != 2 {
			t.Errorf(
				"the thumbnails of the newer and the older file have the ETags %q and %q after %d downloads; want an ETag only for the newer file, after 2 downloads",
				files[0].ThumbETag, files[1].ThumbETag, h.telegram.count("thumb"))
		}
	})
}

// noThumbnails is a Telegram that has no thumbnail for any file.
type noThumbnails struct{}

func (noThumbnails) Thumb(context.Context, int32) ([]byte, error) { return nil, nil }

// The bot makes a thumbnail of a photo that was sent as a file. It reads a damaged photo once, one that does
// not arrive 18 times, and a huge one never.
func TestPhotoGetsThumbnail(t *testing.T) {
	reads := map[string]int{}
	read := func(_ context.Context, f teleplay.File) ([]byte, error) {
		reads[f.Name]++
		var b bytes.Buffer
		switch f.Name {
		case "good.png":
			png.Encode(&b, image.NewGray(image.Rect(0, 0, 8, 8)))
		case "slow.png":
			return nil, teleplay.ErrUnavailable
		}
		return b.Bytes(), nil
	}
	withBot(t, func(t *testing.T, h *testBot) {
		for i, name := range []string{"slow.png", "damaged.png", "good.png", "huge.png"} {
			m := &teleplay.Media{Kind: teleplay.MediaDocument, Document: int64(i + 1), Size: int64(i+1) * 10 << 20, FileName: name, MIME: "image/png"}
			h.receive(teleplay.Update{From: person(ann), Message: int32(i + 1), Media: m})
		}
		time.Sleep(100 * time.Hour) // simulated time
		h.waitIdle()
		for _, f := range h.files(ann) {
			if want := f.Name == "good.png"; (f.ThumbETag != "") != want || (f.Placeholder != nil) != want {
				t.Errorf("%s has the thumbnail %q and a placeholder of %d bytes", f.Name, f.ThumbETag, len(f.Placeholder))
			}
		}
		if want := map[string]int{"slow.png": 18, "damaged.png": 1, "good.png": 1}; !maps.Equal(reads, want) {
			t.Errorf("the bot has read the photos %v times, want %v", reads, want)
		}
	}, func(o *options) { o.Thumbs, o.ReadFile = noThumbnails{}, read })
}
