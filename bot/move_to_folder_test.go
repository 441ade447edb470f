package bot_test

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestMoveFileBetweenFolders(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		f := h.files(ann)[0]
		d, err := h.db.AddFolder(t.Context(), f.User, "Films\u202e of 2026", 0)
		h.noError(err)
		inner, err := h.db.AddFolder(t.Context(), f.User, "Summer", d.ID)
		h.noError(err)
		if m := h.say(ann, "/file "+id(f.ID)); strings.Contains(m.Text, "\nin ") {
			t.Errorf("the message about a file in no folder mentions a folder: %q", m.Text)
		}
		_, m := h.press(ann, "move:"+id(f.ID))
		var places []string
		for _, row := range m.Buttons {
			places = append(places, row[0].Text)
		}
		if got := strings.Join(places, "|"); got != "Library (no folder)|📁 Films of 2026|📁 Films of 2026 / Summer|Cancel" {
			t.Errorf("the bot offers these folders to move a file to: %s", got)
		}
		if _, m = h.press(ann, m.Buttons[2][0].Data); !strings.HasSuffix(m.Text, "\nin Summer") || h.files(ann)[0].Folder != inner.ID {
			t.Errorf("after the file was moved to the folder Summer, the message about the file is %q, want the folder in it", m.Text)
		}
		if _, m = h.press(ann, "moveto:"+id(f.ID)+":0"); strings.Contains(m.Text, "\nin ") || h.files(ann)[0].Folder != 0 {
			t.Errorf("after the file was moved out of its folder, the message about the file still mentions a folder: %q", m.Text)
		}
	})
}

func TestSubtitlesFollowTheirFilm(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second // the question for the name must not expire
		h.receive(teleplay.Update{From: person(ann), Message: 1000, Media: film()})
		f := h.files(ann)[0]
		h.receive(teleplay.Update{
			From: person(ann), Message: 1001, Media: &teleplay.Media{Kind: teleplay.MediaDocument, Document: 56, DC: 4, Size: 9, FileName: "film.en.srt"},
		})
		subtitle := h.files(ann)[0]
		d, err := h.db.AddFolder(t.Context(), f.User, "Films", 0)
		h.noError(err)
		h.press(ann, "moveto:"+id(f.ID)+":"+id(d.ID))
		h.press(ann, "renamefile:"+id(f.ID))
		h.say(ann, "Kite")
		if h.press(ann, "delfile:"+id(f.ID)); len(h.files(ann)) != 0 {
			t.Errorf("after the film was deleted, the library still has %v", h.files(ann))
		}
		h.press(ann, "undo:"+id(f.ID))
		if got, err := h.db.File(t.Context(), f.User, subtitle.ID); err != nil || got.Name != "Kite.en.srt" || got.Folder != d.ID {
			t.Errorf("the subtitle is %q in the folder %d (error %v), want Kite.en.srt in %d", got.Name, got.Folder, err, d.ID)
		}
	})
}
