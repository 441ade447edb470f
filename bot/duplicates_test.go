package bot_test

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// If a user sends a file that the user's library already has, the bot stores a second copy only on
// request. A file that only another user has is stored at once.
func TestDuplicateIsStoredOnlyOnRequest(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		send := func(who int64) teleplay.Outgoing {
			h.receive(teleplay.Update{From: person(who), Message: int32(h.pts + 1), Media: film()})
			return h.telegram.last(t, who).m
		}
		send(ann)
		f := h.files(ann)[0]
		m := send(ann)
		if !strings.HasPrefix(m.Text, "You already have this file:\nfilm.mp4") || h.telegram.count("store") != 1 {
			t.Errorf("the duplicate got the answer %q after %d forwards, want the existing file and 1 forward", m.Text, h.telegram.count("store"))
		}
		keep := buttonData(m)[len(buttonData(m))-1]
		if send(bob); len(h.files(bob)) != 1 {
			t.Error("after Bob sent a file that only Ann had, the bot did not store exactly one file for him, want exactly one")
		}
		h.noError(h.db.TrashFile(t.Context(), f.User, f.ID))
		if m := send(ann); !strings.Contains(m.Text, "I restored it") || len(h.files(ann)) != 1 || h.files(ann)[0].ID != f.ID {
			t.Errorf("a duplicate of a file in the trash got the answer %q, want the file restored", m.Text)
		}

		h.telegram.fail["store"] = []error{teleplay.ErrUnavailable}
		h.press(ann, keep)
		if len(h.files(ann)) != 2 || !strings.HasPrefix(h.telegram.last(t, ann).m.Text, "Saved") {
			t.Errorf("after Ann asked for a second copy she has %d files and the last reply %q, want 2 files and Saved",
				len(h.files(ann)), h.telegram.last(t, ann).m.Text)
		}
		if answer, _ := h.press(ann, keep); !strings.HasPrefix(answer, "This copy is already saved") || len(h.files(ann)) != 2 {
			t.Errorf("after Ann asked for the same second copy again she got the answer %q and has %d files, want a refusal and 2 files",
				answer, len(h.files(ann)))
		}
	})
}

// If Telegram has deleted the copy of a file in the storage channel, or will delete it, and the
// user sends the file again, the file in the library gets a new copy.
func TestLostFileIsStoredAgain(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		send := func(n int32) teleplay.File {
			t.Helper()
			h.receive(teleplay.Update{From: person(ann), Message: n, Media: film()})
			if files := h.files(ann); len(files) != 1 {
				t.Fatalf("the library has %d files, want 1", len(files))
			}
			return h.files(ann)[0]
		}
		first := send(1)
		h.telegram.doomed = map[int32]bool{first.Message: true}
		second := send(2)
		delete(h.telegram.channel, second.Message)
		third, again := send(3), send(4)
		if second.Message == first.Message || third.Message == second.Message || again.Message != third.Message || third.ID != first.ID {
			t.Errorf(
				"the file's copies in the storage channel were the messages %d, %d, %d and %d; want a new one after each loss, and the same one when nothing was lost",
				first.Message, second.Message, third.Message, again.Message)
		}
		if texts := h.telegram.texts(ann); len(texts) != 4 || !strings.HasPrefix(texts[2], "Saved\nfilm.mp4") ||
			!strings.HasPrefix(texts[3], "You already have") {
			t.Errorf("Ann got the answers %q, want Saved for the first three messages, and then that Ann already has the file", texts)
		}
	})
}

func TestFailedSecondCopyIsReported(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for i := range 2 {
			h.receive(teleplay.Update{From: person(ann), Message: int32(i + 1), Media: film()})
		}
		h.telegram.fail["store"] = []error{teleplay.Fail(teleplay.ErrNotFound, "file_missing", "")}
		h.telegram.fail["send"] = []error{teleplay.ErrUnavailable, floodError(time.Second)}
		h.press(ann, "keepdup:2")
		if text := h.telegram.last(t, ann).m.Text; !strings.Contains(text, "Send the file again") || len(h.files(ann)) != 1 {
			t.Errorf("after a failed second copy Ann was told %q, want advice to send the file again", text)
		}
	})
}
