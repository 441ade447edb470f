package telegram_test

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// chatPath returns the path of the first user's private chat with the main bot in the fake
// Telegram's control API.
func (w *testTelegram) chatPath() string {
	return fmt.Sprintf("/users/%d/chats/%d", w.info.Users[0].ID, w.info.Bots[0].ID)
}

// userSends sends a message from the first user to the main bot and returns the message's id.
func (w *testTelegram) userSends(message jsonObject) int32 {
	w.t.Helper()
	var answer struct{ Messages []struct{ ID int32 } }
	w.control("POST", w.chatPath()+"/messages", message, &answer)
	return answer.Messages[0].ID
}

// inbox reads the main bot's updates. It skips updates that it has returned before, and updates
// without a message.
type inbox struct {
	bot  *telegram.MainBot
	mark teleplay.Mark
	seen map[string]bool
}

// next returns the next update with a message that next has not returned before. The test fails if
// no such update arrives.
func (i *inbox) next(t *testing.T) teleplay.Update {
	t.Helper()
	late := time.After(wait.Limit)
	for {
		select {
		case u := <-i.bot.Updates():
			if u.Mark.PTS < i.mark.PTS {
				t.Errorf("an update has the Mark %d, which is lower than the Mark %d of the previous update", u.Mark.PTS, i.mark.PTS)
			}
			i.mark = u.Mark
			key := fmt.Sprint(u.Message, u.Edited, u.Text)
			if u.Message == 0 || i.seen[key] {
				continue
			}
			if i.seen == nil {
				i.seen = map[string]bool{}
			}
			i.seen[key] = true
			return u
		case <-late:
			t.Fatal("no update of the main bot arrived in time")
		}
	}
}

// runMainBot starts the main bot, which continues from the stored state m, and waits until it is
// logged in.
func (w *testTelegram) runMainBot(m fixedState) (b *telegram.MainBot, stop func()) {
	w.t.Helper()
	b = telegram.NewMainBot(w.options(w.keys(1)), w.info.Bots[0].Token, m)
	stop = runInBackground(w.t, "main bot", b.Run)
	if _, err := b.Self(w.t.Context()); err != nil {
		w.t.Fatal(err)
	}
	return b, stop
}

// newInbox returns an inbox for a main bot that was started without a stored Mark. It waits for the
// first update of such a bot, which has only a Mark.
func newInbox(t *testing.T, b *telegram.MainBot) *inbox {
	t.Helper()
	select {
	case u := <-b.Updates():
		return &inbox{bot: b, mark: u.Mark}
	case <-time.After(wait.Limit):
		t.Fatal("the main bot delivered no Mark after its first start")
		return nil
	}
}

// botSends sends a message from the main bot to the first user. It repeats the call for up to two
// minutes while Telegram is not available.
func (w *testTelegram) botSends(b *telegram.MainBot, text string, random int64) {
	w.t.Helper()
	waitWithin(w.t, 2*time.Minute, text, func() bool {
		_, err := b.Send(w.t.Context(), w.info.Users[0].ID, teleplay.Outgoing{Text: text}, random)
		if err != nil && !errors.Is(err, teleplay.ErrUnavailable) {
			w.t.Fatal(err)
		}
		return err == nil
	})
}

func TestUpdates(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	user := w.info.Users[0].ID

	id := w.userSends(jsonObject{"text": "/start ABC"})
	u := in.next(t)
	if u.Text != "/start ABC" || u.From.ID != user || u.From.FirstName == "" || u.Message != id || u.Media != nil || u.Date.IsZero() {
		t.Errorf("the user's text message arrived as the update %+v", u)
	}
	id = w.userSends(jsonObject{"text": "a film", "protected": true, "reply_to": id, "media": jsonObject{
		"kind": "video", "source": jsonObject{"seed": 3, "size": 12345}, "thumb": jsonObject{"seed": 4},
		"file_name": "film.mp4", "mime_type": "video/mp4", "duration": 61.5, "width": 1280, "height": 720}})
	u = in.next(t)
	if u.Message != id || u.Text != "a film" || !u.Locked || u.ReplyTo == 0 || u.Media == nil {
		t.Fatalf("the user's message with a film arrived as the update %+v", u)
	}
	m := *u.Media
	describesFile := m.Size == 12345 && m.FileName == "film.mp4" && m.MIME == "video/mp4" && m.Document != 0 && m.DC != 0
	describesVideo := m.Kind == teleplay.MediaVideo && m.Duration == 61.5 && m.Width == 1280 && m.Height == 720 && m.Thumb
	if !describesFile || !describesVideo {
		t.Errorf("the film in the user's message arrived with the wrong properties %+v", m)
	}
	w.control("PATCH", w.chatPath()+"/messages/"+strconv.Itoa(int(id)), jsonObject{"text": "a good film"}, nil)
	if u = in.next(t); !u.Edited || u.Message != id || u.Text != "a good film" {
		t.Errorf("the user's edit of a message arrived as the update %+v", u)
	}
	kinds := map[string]teleplay.MediaKind{"audio": teleplay.MediaAudio, "voice": teleplay.MediaVoice, "document": teleplay.MediaDocument,
		"photo": teleplay.MediaPhoto, "animation": teleplay.MediaAnimation, "video_note": teleplay.MediaVideoNote}
	for kind, want := range kinds {
		w.userSends(jsonObject{"media": jsonObject{"kind": kind, "source": jsonObject{"seed": 5, "size": 4000}, "duration": 2, "width": 64, "height": 64}})
		if u := in.next(t); u.Media == nil || u.Media.Kind != want {
			t.Errorf("the user sent a file of the kind %s, but the update describes it as %+v", kind, u.Media)
		}
	}
	w.control("POST", w.chatPath()+"/messages", jsonObject{"album": []jsonObject{
		{"media": syntheticFile(1, 10)}, {"media": syntheticFile(2, 10)}}}, nil)
	one, two := in.next(t), in.next(t)
	if one.Album == 0 || one.Album != two.Album || one.Message >= two.Message {
		t.Errorf("the two messages of an album arrived with the album ids %d and %d, want the same id and the order of the messages", one.Album, two.Album)
	}
}

func TestUpdatesAcrossRestart(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	w.control("PATCH", "/settings", jsonObject{"difference_slice": 3}, nil)
	b, stop := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	var sent, got []string
	send := func(n int) {
		for range n {
			text := fmt.Sprint("message ", len(sent))
			w.userSends(jsonObject{"text": text})
			sent = append(sent, text)
		}
	}
	receive := func(n int) {
		for range n {
			got = append(got, in.next(t).Text)
		}
	}
	send(5)
	receive(4) // the main bot is stopped before the test has read the fifth update
	stop()
	send(10)
	b, stop = w.runMainBot(fixedState{mark: in.mark, hasMark: true})
	in.bot = b
	receive(8)
	stop()
	send(4)
	b, _ = w.runMainBot(fixedState{mark: in.mark, hasMark: true})
	in.bot = b
	receive(7)
	send(3)
	receive(3)
	if diff := cmp.Diff(sent, got); diff != "" {
		t.Errorf("the main bot delivered wrong messages (-want +got):\n%s", diff)
	}
	w.userSends(jsonObject{"text": "last"}) // this update comes over the connection and not from getDifference, so it has its own Mark
	if u := in.next(t); u.Text != "last" {
		t.Errorf("after two restarts, the user's next message arrived as the update %+v", u)
	}
}

func TestEditsInDifference(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, stop := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	stop()
	id := w.userSends(jsonObject{"text": "one"})
	w.userSends(jsonObject{"text": "two"})
	w.control("PATCH", w.chatPath()+"/messages/"+strconv.Itoa(int(id)), jsonObject{"text": "one, edited"}, nil)
	b, _ = w.runMainBot(fixedState{mark: in.mark, hasMark: true})
	in.bot = b
	before := in.mark
	var got []string // the texts in the order of getDifference: first the messages as they are now, then the edits
	for range 3 {
		u := in.next(t)
		got = append(got, fmt.Sprint(u.Text, u.Edited))
		if !cmp.Equal(u.Mark, before) {
			t.Errorf("the update %s from getDifference has the Mark %+v, want the Mark %+v from before the difference", u.Text, u.Mark, before)
		}
	}
	select {
	case u := <-b.Updates():
		if u.Message != 0 || u.Mark.PTS <= before.PTS {
			t.Errorf("after the messages of getDifference came the update %+v, want one without a message and with a higher Mark", u)
		}
	case <-time.After(wait.Limit):
		t.Error("no update with a new Mark arrived after the messages of getDifference, want one")
	}
	if diff := cmp.Diff([]string{"one, editedfalse", "twofalse", "one, editedtrue"}, got); diff != "" {
		t.Errorf("the main bot delivered wrong updates (-want +got):\n%s", diff)
	}
	w.userSends(jsonObject{"text": "three"})
	if u := in.next(t); u.Text != "three" {
		t.Errorf("after getDifference, the user's next message arrived as the update %+v", u)
	}
}

// TestDifferenceTooLong: if Telegram says that there are too many missed updates, the main bot
// reads its private chats by message id instead. It finds the messages after many deleted ones, and
// does not deliver messages again that were processed before.
func TestDifferenceTooLong(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, stop := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	w.userSends(jsonObject{"text": "processed"})
	processed := in.next(t)
	stop()
	for range 210 {
		id := w.userSends(jsonObject{"text": "deleted"})
		w.control("DELETE", fmt.Sprintf("%s/messages/%d", w.chatPath(), id), nil, nil)
	}
	var sent, got []string
	for i := range 110 {
		text := fmt.Sprint("message ", i)
		w.userSends(jsonObject{"text": text})
		sent = append(sent, text)
	}
	w.control("PATCH", "/settings", jsonObject{"difference_too_long": true}, nil)
	b, _ = w.runMainBot(fixedState{mark: in.mark, hasMark: true, newestPrivate: processed.Message})
	for range sent {
		select {
		case u := <-b.Updates():
			got = append(got, u.Text)
		case <-time.After(wait.Limit):
			t.Fatalf("the main bot delivered only these of the missed messages: %v", got)
		}
	}
	if diff := cmp.Diff(sent, got); diff != "" {
		t.Errorf("the main bot delivered wrong messages (-want +got):\n%s", diff)
	}
}

// TestMarkNotOfThisAccount: the stored Mark is higher than Telegram's counter of updates, for
// example after a backup was restored. The main bot still delivers all messages, and a new Mark
// replaces the stored one.
func TestMarkNotOfThisAccount(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	w.userSends(jsonObject{"text": "before"})
	b, _ := w.runMainBot(fixedState{mark: teleplay.Mark{PTS: 5000, Date: int(time.Now().Unix())}, hasMark: true})
	timeout, replaced := time.After(wait.Limit), false
	for _, want := range []string{"before", "after"} {
		if want == "after" {
			w.userSends(jsonObject{"text": want})
		}
		for got := ""; got != want; {
			select {
			case u := <-b.Updates():
				got, replaced = u.Text, replaced || (u.Mark.Anew && u.Mark.PTS < 5000)
			case <-timeout:
				t.Fatalf("the message %q of the user did not arrive in time", want)
			}
		}
	}
	for !replaced { // after the missed messages follows an update that has only a Mark
		select {
		case u := <-b.Updates():
			replaced = u.Mark.Anew && u.Mark.PTS < 5000
		case <-timeout:
			t.Fatal("the main bot delivered no Mark that replaces the stored one")
		}
	}
}

// TestUpdatesAcrossLostSession: Telegram loses the session of the main bot's connection, and with
// it an update, although the connection stays open. At its next ping, at most 10 s later, the main
// bot learns that it has a new session, and requests the missing update.
func TestUpdatesAcrossLostSession(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		for i := range 3 {
			w.control("POST", "/sessions/forget", jsonObject{}, nil)
			text, start := fmt.Sprint("after loss ", i), time.Now()
			w.userSends(jsonObject{"text": text})
			if u := in.next(t); u.Text != text {
				t.Errorf("after Telegram had lost the session, the user's message arrived as the update %+v", u)
			}
			if d := time.Since(start); d > 11*time.Second {
				t.Errorf("after Telegram had lost the session, the user's message arrived after %v, want at most 11 s", d)
			}
		}
	})
}

// TestUpdatesThatNeverArrive: Telegram may send an update only to another program that uses the
// same bot. The main bot notices within a minute that an update is missing, and requests it. It
// requests nothing if all updates have arrived.
func TestUpdatesThatNeverArrive(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		time.Sleep(time.Second) // after its login the bot always sends one getDifference request
		before := len(w.calls("updates.getDifference"))
		for i := range 100 {
			w.userSends(jsonObject{"text": fmt.Sprint(i)})
			in.next(t)
			w.botSends(b, "yes", int64(i+1))
			time.Sleep(3 * time.Second)
		}
		if n := len(w.calls("updates.getDifference")) - before; n != 0 {
			t.Errorf("the main bot sent %d getDifference requests although all updates had arrived, want none", n)
		}
		w.control("PATCH", "/settings", jsonObject{"withhold_updates": true}, nil)
		for i := range 3 {
			text := fmt.Sprint("withheld ", i)
			w.userSends(jsonObject{"text": text})
			time.Sleep(35 * time.Second)
			if u := in.next(t); u.Text != text {
				t.Errorf("a message whose update Telegram did not send arrived as the update %+v", u)
			}
		}
		if n := len(w.calls("updates.getDifference")) - before; n != 3 {
			t.Errorf("the main bot sent %d getDifference requests, want one for each of the 3 missing updates", n)
		}
	})
}

func TestUpdatesAcrossLostConnections(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		for i := range 3 {
			w.control("POST", "/connections/reset", jsonObject{}, nil)
			text := fmt.Sprint("after reset ", i)
			w.userSends(jsonObject{"text": text})
			if u := in.next(t); u.Text != text {
				t.Errorf("after the connection was reset, the user's message arrived as the update %+v", u)
			}
		}
	})
}

// interruptedState ends a context while the bot reads its position.
type interruptedState struct {
	fixedState
	stop func()
}

func (s interruptedState) Mark(ctx context.Context) (teleplay.Mark, bool, error) {
	s.stop()
	return teleplay.Mark{}, false, ctx.Err()
}

func TestStopDuringTheStartIsNoFailure(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		if err := telegram.NewMainBot(w.options(w.keys(1)), w.info.Bots[0].Token, interruptedState{stop: stop}).Run(ctx); err != nil {
			t.Error(err)
		}
	})
}
