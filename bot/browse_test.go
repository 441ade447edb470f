package bot_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestMyFilesListsTheNewestTen(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for i := range 12 {
			m := film()
			m.Document, m.FileName = int64(100+i), string(rune('a'+i))+".mp4"
			h.receive(teleplay.Update{From: person(ann), Message: int32(i + 1), Media: m})
		}
		h.pts = 50
		m := h.say(ann, "/myfiles")
		var names []string
		for _, row := range m.Buttons[:10] {
			names = append(names, row[0].Text[len("🎬 "):])
		}
		want := strings.Split("l.mp4 k.mp4 j.mp4 i.mp4 h.mp4 g.mp4 f.mp4 e.mp4 d.mp4 c.mp4", " ")
		if d := cmp.Diff(want, names); d != "" {
			t.Errorf("/myfiles lists the wrong files (-want +got):\n%s", d)
		}
		if _, edit := h.press(ann, m.Buttons[0][0].Data); !strings.HasPrefix(edit.Text, "l.mp4\nvideo, 20 MB, 1:01") {
			t.Errorf("the button of the newest file opened %q, want the description of this file", edit.Text)
		}
	})
}

// The bot shows the subfolders of a folder in pages. The "More ▶" buttons lead to all of them.
func TestPageButtonsLeadToAllFolders(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second
		user, err := h.db.SaveUser(t.Context(), person(ann))
		h.noError(err)
		for i := range 45 {
			_, err := h.db.AddFolder(t.Context(), user.ID, fmt.Sprintf("Folder %02d", i), 0)
			h.noError(err)
		}
		m := h.say(ann, "/folders")
		seen, pages := map[string]bool{}, 1
		for more := true; more; pages++ {
			more = false
			next := ""
			for _, row := range m.Buttons {
				for _, b := range row {
					if strings.HasPrefix(b.Data, "folder:") {
						seen[b.Data] = true
					}
					if b.Text == "More ▶" {
						more, next = true, b.Data
					}
				}
			}
			if more {
				_, m = h.press(ann, next)
			}
		}
		if len(seen) != 45 || pages != 4 {
			t.Errorf("the pages listed %d different folders on %d pages, want 45 folders on 3 pages", len(seen), pages-1)
		}
	})
}

func TestTypedTitleIsASearch(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		m := film()
		m.FileName = "Night Ferry.mp4"
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: m})
		subtitles := &teleplay.Media{Kind: teleplay.MediaDocument, FileName: "Night Ferry.en.srt", Size: 10}
		h.pts = 50
		h.receive(teleplay.Update{From: person(ann), Message: 2, Media: subtitles})
		h.pts = 60
		if m := h.say(ann, "ferry srt"); len(m.Buttons) != 1 || m.Buttons[0][0].Text != "📄 Night Ferry.en.srt" {
			t.Errorf("the answer to the name of subtitles is %+v", m)
		}
		for _, text := range []string{"night ferry", "Nigth Ferry"} {
			if m := h.say(ann, text); len(m.Buttons) != 1 || m.Buttons[0][0].Text != "🎬 Night Ferry.mp4" {
				t.Errorf("the answer to %q is %+v", text, m)
			}
		}
		for from, text := range map[int64]string{bob: "night ferry", ann: strings.Repeat("night ferry ", 100)} {
			if m := h.say(from, text); len(m.Buttons) != 0 || !strings.HasPrefix(m.Text, "Nothing found.") {
				t.Errorf("the answer to %q is %+v", text, m)
			}
		}
	})
}
