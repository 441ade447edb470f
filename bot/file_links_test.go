package bot_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestTheBotShowsAndEndsAllLinksOfAFile(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		f := h.files(ann)[0]
		folder, err := h.db.AddFolder(t.Context(), f.User, "Holiday", 0)
		h.noError(err)
		_, err = h.db.ChangeFile(t.Context(), f.User, f.ID, teleplay.FileChange{Folder: &folder.ID})
		h.noError(err)
		for name, l := range map[string]teleplay.Link{"open": {File: f.ID}, "locked": {File: f.ID, Password: "hash"}, "folder": {Folder: folder.ID}} {
			l.User, l.Salt, l.Hash, l.Expires = f.User, []byte(name), []byte(name), time.Now().Add(24*time.Hour)
			_, err := h.db.AddLink(t.Context(), l)
			h.noError(err)
		}
		_, m := h.press(ann, "file:"+id(f.ID))
		for _, want := range []string{"logging in:\nhttps://tv.example/api/public/open", "the file:\nhttps://tv.example/api/public/locked", "folder Holiday"} {
			if !strings.Contains(m.Text, want) || !slices.Contains(buttonData(m), "unsharefile:"+id(f.ID)) {
				t.Errorf("the bot shows %q with the buttons %v, want %q and a button to stop sharing", m.Text, buttonData(m), want)
			}
		}
		h.press(ann, "sharefile:"+id(f.ID))
		_, m = h.press(ann, "unsharefile:"+id(f.ID))
		left, err := h.db.Links(t.Context(), f.User)
		h.noError(err)
		if len(left) != 1 || left[0].Folder != folder.ID || !strings.Contains(m.Text, "folder Holiday") || strings.Contains(m.Text, "/public/") {
			t.Errorf("after Stop sharing, the links are %+v, and the bot says %q; want only the link of the folder in both", left, m.Text)
		}
	})
}
