package bot_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestDeleteAndUndo(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		f := h.files(ann)[0]
		_, m := h.press(ann, "delfile:"+id(f.ID))
		if !strings.Contains(m.Text, "in the trash for 30 days") || len(h.files(ann)) != 0 {
			t.Errorf("after deleting a file the bot said %q, want how long the trash keeps the file", m.Text)
		}
		if trash := h.say(ann, "/trash"); buttonData(trash)[0] != buttonData(m)[0] {
			t.Errorf("the trash has the buttons %v, want the same undo button as in %v", buttonData(trash), buttonData(m))
		}
		if _, m = h.press(ann, buttonData(m)[0]); !strings.HasPrefix(m.Text, "film.mp4") || len(h.files(ann)) != 1 {
			t.Errorf("undoing the deletion of a file showed %q, want the message that describes the file", m.Text)
		}
		d, err := h.db.AddFolder(t.Context(), f.User, "Films", 0)
		h.noError(err)
		m = h.say(ann, "/deletefolder films")
		if _, m = h.press(ann, buttonData(m)[0]); !strings.HasPrefix(m.Text, "Films stays in the trash for 30 days") {
			t.Errorf("after deleting a folder the bot said %q, want how long the trash keeps the folder", m.Text)
		}
		if _, m = h.press(ann, buttonData(m)[0]); !strings.HasPrefix(m.Text, "Films: ") {
			t.Errorf("undoing the deletion of a folder showed %q, want the folder", m.Text)
		}
		_, err = h.db.Folder(t.Context(), f.User, d.ID)
		h.noError(err)
	})
}

func TestShareFileAndStop(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		f := h.files(ann)[0]
		_, m := h.press(ann, "sharefile:"+id(f.ID))
		if !strings.HasSuffix(m.Text, "\nhttps://tv.example/api/public/"+id(f.ID)) || !strings.Contains(fmt.Sprint(buttonData(m)), "unsharefile:") {
			t.Errorf("after the file was shared, the message about the file is %q with the buttons %v, want the link and a button to stop sharing",
				m.Text, buttonData(m))
		}
		if _, m = h.press(ann, "unsharefile:"+id(f.ID)); h.files(ann)[0].Link != nil || !strings.Contains(fmt.Sprint(buttonData(m)), " sharefile:") {
			t.Errorf("after the user has stopped sharing the file, the message about the file is %q with the buttons %v, want a button to share",
				m.Text, buttonData(m))
		}
	})
}
