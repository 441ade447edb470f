package bot_test

import (
	"cmp"
	"maps"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestFilesAreReadWithTheMessagesAroundThem(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		at := start
		send := func(from int64, name, text string, album int64) {
			h.pts++
			u := teleplay.Update{From: person(from), Message: int32(h.pts), Text: text, Album: album, Date: at, Mark: teleplay.Mark{PTS: h.pts}}
			if name != "" {
				u.Media = &teleplay.Media{Kind: teleplay.MediaDocument, Document: int64(h.pts), FileName: name, Size: 9000}
			}
			h.telegram.updates <- u
		}
		send(ann, "1001.jpg", "🎬 Title: Glassroad\nYear: 2017", 0)
		send(bob, "", "Rust (2015)", 0)
		send(ann, "4471.mp4", "", 0)
		send(ann, "01.mp4", "", 5)
		send(ann, "02.mp4", "Tinvale, season 2", 5)
		send(ann, "", "Meadow (2022)", 0)
		send(ann, "4472.mp4", "", 0)
		send(ann, "", "Dust (2014)", 0)
		at = at.Add(time.Hour)
		send(ann, "4473.mp4", "", 0)
		h.waitIdle()
		got := map[string]string{}
		for _, f := range h.files(ann) {
			got[f.Name] = cmp.Or(f.Work, &teleplay.FileWork{}).Title
		}
		want := map[string]string{
			"1001.jpg": "Glassroad", "4471.mp4": "Glassroad", "01.mp4": "Tinvale", "02.mp4": "Tinvale", "4472.mp4": "Meadow", "4473.mp4": "",
		}
		if !maps.Equal(got, want) {
			t.Errorf("the files belong to %q, want %q", got, want)
		}
	}, annAndBob)
}
