package telegram_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// withBothAnswers runs a test with each of the fake Telegram's answers to a repeated random id.
func withBothAnswers(t *testing.T, f func(t *testing.T, w *testTelegram)) {
	for _, answer := range []string{"repeat", "error"} {
		t.Run(answer, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
				w.control("PATCH", "/settings", jsonObject{"random_id_duplicate": answer}, nil)
				f(t, w)
			})
		})
	}
}

// runLibrary starts the main bot of the library with this id.
func (w *testTelegram) runLibrary(id string, restored time.Time) *telegram.MainBot {
	o := w.options(w.keys(1))
	o.Library, o.Restored = id, restored
	b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
	runInBackground(w.t, "main bot", b.Run)
	return b
}

// sentFile lets the first user send a file, and returns the request that posts it.
func (w *testTelegram) sentFile(in *inbox) teleplay.Forward {
	w.userSends(jsonObject{"media": syntheticFile(1, 10)})
	u := in.next(w.t)
	return teleplay.Forward{Message: u.Message, Random: int64(u.Message), Document: u.Media.Document}
}

func (w *testTelegram) mustStore(b *telegram.MainBot, f teleplay.Forward) int32 {
	w.t.Helper()
	s, err := b.StoreFile(w.t.Context(), w.info.Users[0].ID, f)
	if err != nil {
		w.t.Fatal(err)
	}
	return s.Message
}

// TestTwoProgramsWithOneBot: two programs are logged in as the same bot, and both store each file.
// The slower program notices the other one, because Telegram has already forwarded the file. The
// faster program then sees the warning that the slower one sends to the user.
func TestTwoProgramsWithOneBot(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		fast, _ := w.runMainBot(fixedState{})
		slow, _ := w.runMainBot(fixedState{})
		fastInbox, slowInbox := newInbox(t, fast), newInbox(t, slow)
		send := func(random int64) {
			id := w.userSends(jsonObject{"media": syntheticFile(uint32(random), 10)})
			for _, in := range []*inbox{fastInbox, slowInbox} {
				u := in.next(t)
				if s, err := store(t.Context(), in.bot, u.From.ID, id, u.Media.Document, random); err != nil || s.Message == 0 {
					t.Fatalf("Store returned %+v and error %v, want the id of the stored message", s, err)
				}
			}
		}
		check := func(when string, wantFast, wantSlow bool) {
			t.Helper()
			if f, s := fast.OtherProgram(), slow.OtherProgram(); f != wantFast || s != wantSlow {
				t.Errorf("%s: the faster program noticed the other one: %t, want %t; the slower program: %t, want %t", when, f, wantFast, s, wantSlow)
			}
		}
		send(1)
		check("just after the start, when an earlier process may have stored the file", false, false)
		time.Sleep(time.Minute)
		send(2)
		check("after a file", false, true)
		w.botSends(slow, teleplay.OtherProgramNotice+" Stop one.", 3)
		time.Sleep(time.Minute)
		check("after the notice", true, true)
	})
}

// TestOwnForwardIsNoOtherProgram: a forward whose response was lost is repeated. This is no sign of
// another program.
func TestOwnForwardIsNoOtherProgram(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		time.Sleep(time.Minute)
		id := w.userSends(jsonObject{"media": syntheticFile(1, 10)})
		u := in.next(t)
		w.addFault(jsonObject{"method": "messages.sendMedia", "count": 1, "executed": true,
			"do": jsonObject{"error": jsonObject{"code": 500, "message": "RPC_CALL_FAIL"}}})
		if _, err := store(t.Context(), b, u.From.ID, id, u.Media.Document, 1); err == nil {
			t.Fatal("the first call of Store succeeded, want an error because Telegram's response was lost")
		}
		for range 2 {
			if s, err := store(t.Context(), b, u.From.ID, id, u.Media.Document, 1); err != nil || s.Message == 0 {
				t.Errorf("the repeated call of Store returned %+v and error %v, want the id of the stored message", s, err)
			}
		}
		if b.OtherProgram() {
			t.Error("the bot reports that another program uses it although there is none, want no such report")
		}
	})
}

// TestSecondLibraryMakesItsOwnPosts: the second library starts after the first one has stored the files. It has none
// of the first one's posts, so it cannot delete them, also after a restart.
func TestSecondLibraryMakesItsOwnPosts(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		first := w.runLibrary("first", time.Time{})
		in, user := newInbox(t, first), w.info.Users[0].ID
		files := []teleplay.Forward{w.sentFile(in), w.sentFile(in)}
		if posts, err := first.StoreAlbum(t.Context(), user, files); len(posts) != 2 {
			t.Fatalf("StoreAlbum returned %v, %v", posts, err)
		}
		for range 2 {
			second := w.runLibrary("second", time.Time{})
			if posts, err := second.StoreAlbum(t.Context(), user, files); len(posts) != 0 || err != nil {
				t.Errorf("StoreAlbum of the second library returned %v, %v, want none of the posts", posts, err)
			}
			if a, b := w.mustStore(second, files[0]), w.mustStore(second, files[1]); a != 3 || b != 4 || !second.OtherProgram() {
				t.Errorf("the second library has the posts %d and %d, want 3 and 4; it has noticed the first one: %t", a, b, second.OtherProgram())
			}
		}
	})
}

// TestSuccessorIsNoOtherProgram: after a restart, a change of the leader or a rebuild, the library finds its post.
func TestSuccessorIsNoOtherProgram(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		earlier := w.runLibrary("first", time.Time{})
		f := w.sentFile(newInbox(t, earlier))
		w.mustStore(earlier, f)
		time.Sleep(time.Minute)
		for id, restored := range map[string]time.Time{"first": {}, "rebuilt": time.Now()} {
			b := w.runLibrary(id, restored)
			time.Sleep(time.Minute)
			if post := w.mustStore(b, f); post != 1 || b.OtherProgram() {
				t.Errorf("the library %s has the post %d, want 1; it reports another program: %t", id, post, b.OtherProgram())
			}
		}
	})
}

// TestRefusedPostIsNotOwn: a copy of the library makes the post while this one obeys a flood wait.
func TestRefusedPostIsNotOwn(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		original, copied := w.runLibrary("first", time.Time{}), w.runLibrary("first", time.Time{})
		in := newInbox(t, copied)
		time.Sleep(time.Minute)
		f := w.sentFile(in)
		w.addFault(jsonObject{"method": "messages.sendMedia", "do": errorFault(420, "FLOOD_WAIT_5")})
		if _, err := copied.StoreFile(t.Context(), w.info.Users[0].ID, f); errorCode(err) != "upstream_busy" {
			t.Fatalf("StoreFile returned %v", err)
		}
		time.Sleep(6 * time.Second)
		if w.mustStore(original, f) != w.mustStore(copied, f) || !copied.OtherProgram() {
			t.Error("the copy has another post, or has not noticed the original")
		}
	})
}

// TestEmptiedPostIsNoCopy: the answer to a repeated random id has the post as it is now.
func TestEmptiedPostIsNoCopy(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b := w.runLibrary("first", time.Time{})
		f := w.sentFile(newInbox(t, b))
		w.control("PATCH", fmt.Sprintf("/channels/%d/messages/%d", w.info.Channels[0].ID, w.mustStore(b, f)), jsonObject{"media": syntheticFile(2, 7)}, nil)
		if s, err := b.StoreFile(t.Context(), w.info.Users[0].ID, f); errorCode(err) != "copy_not_found" {
			t.Errorf("StoreFile returned %v, %v, want copy_not_found", s, err)
		}
	})
}
