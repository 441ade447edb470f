package bot_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// send sends a new film to the bot, and returns the reply.
func (h *testBot) send(from, document int64) teleplay.Outgoing {
	m := film()
	m.Document = document
	h.receive(teleplay.Update{From: person(from), Message: int32(h.pts + 1), Media: m})
	return h.telegram.last(h.t, from).m
}

// addFolder adds a folder at the top of a person's library.
func (h *testBot) addFolder(owner int64, name string, shares ...teleplay.Share) teleplay.Folder {
	h.t.Helper()
	u, err := h.db.SaveUser(h.t.Context(), person(owner))
	h.noError(err)
	f, err := h.db.AddFolder(h.t.Context(), u.ID, name, 0)
	h.noError(err)
	h.noError(h.db.SetShares(h.t.Context(), u.ID, f.ID, shares))
	return f
}

func (h *testBot) wantButtons(m teleplay.Outgoing, want ...string) {
	h.t.Helper()
	var got []string
	for _, b := range slices.Concat(m.Buttons...) {
		got = append(got, b.Text)
	}
	if !slices.Equal(got, want) {
		h.t.Errorf("the message %q has the buttons %q, want %q", m.Text, got, want)
	}
}

func TestFilesGoToTheChosenFolder(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		films := h.addFolder(ann, "Films")
		question := h.say(ann, "/saveto")
		h.wantText(question, "go to the top of your library")
		h.wantText(h.tap(ann, question, "📁 Films"), "go to the folder Films.")
		reply := h.send(ann, 1)
		if h.wantText(reply, "In the folder Films."); h.files(ann)[0].Folder != films.ID || dataOf(reply, "move") == "" {
			t.Errorf("the file is not in Films, or its reply has no button Move: %v", reply.Buttons)
		}

		h.press(ann, "confirmdelfolder:"+id(films.ID))
		h.wantText(h.send(ann, 2), "Saved\nfilm.mp4", "is deleted, or you may no longer add to it", "/saveto")
		h.tap(ann, h.say(ann, "/saveto"), "Library")
		if reply := h.send(ann, 3); strings.Contains(reply.Text, "folder") || len(h.files(ann)) != 2 {
			t.Errorf("without a chosen folder the reply is %q, and Ann has %d files instead of 2", reply.Text, len(h.files(ann)))
		}
	})
}

func TestFilesGoToASharedFolder(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		family, photos := h.addFolder(bob, "Family", teleplay.Share{CanAdd: true}), h.addFolder(bob, "Photos", teleplay.Share{})
		question := h.say(ann, "/saveto")
		h.wantButtons(question, "Library (no folder)", "📁 Family (Bob)", "Cancel")
		if answer, _ := h.press(ann, "saveto:"+id(photos.ID)); answer != teleplay.ErrViewOnly.Detail {
			t.Errorf("Ann has chosen a folder that she may only view, and got %q", answer)
		}
		h.wantText(h.tap(ann, question, "📁 Family"), "shared by Bob", "will belong to that person")

		reply := h.send(ann, 1)
		h.wantText(reply, "Saved\nfilm.mp4", "In the folder Family, shared by Bob.")
		h.wantButtons(reply, "Open", "Keep at home")
		again := h.send(ann, 1)
		h.wantText(again, "already in a folder that is shared with you")
		h.wantButtons(again, "Open")

		h.replyToPiece("Dune.mkv.001", 9, 0, "I have 1 piece")
		h.wantText(h.tap(ann, h.replyToPiece("Dune.mkv.002", 9, 0, "I have 2 pieces"), "Join"), "Dune.mkv\nvideo, 18 bytes")
		for i := range 12 {
			h.sendPiece(fmt.Sprint(i, ".txt"), "", 5, 0)
		}
		h.waitIdle()
		chat := h.chat(ann)
		h.wantText(chat[len(chat)-1], "Saved all", "In the folder Family, shared by Bob.")
		h.wantButtons(chat[len(chat)-1], "My files")

		h.noError(h.db.SetShares(t.Context(), family.User, family.ID, nil))
		h.wantText(h.send(ann, 999), "Saved\nfilm.mp4", "you may no longer add to it")
		if own, given := len(h.files(ann)), len(h.files(bob)); own != 1 || given != 14 {
			t.Errorf("Ann has %d files and Bob %d, want 1 and 14", own, given)
		}
	})
}

func TestWaitingFilesKeepTheirFolder(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second
		family := h.addFolder(bob, "Family", teleplay.Share{CanAdd: true})
		h.telegram.change(func() { h.telegram.fail["store"] = []error{floodError(5 * time.Minute)} })
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		answer, _ := h.press(ann, "saveto:"+id(family.ID))
		h.idleTime = 0
		if h.waitIdle(); !strings.HasPrefix(answer, "I'm still saving") || len(h.files(ann)) != 1 || len(h.files(bob)) != 0 {
			t.Errorf("the choice got the answer %q, and Bob has %d of Ann's files", answer, len(h.files(bob)))
		}
	})
}
