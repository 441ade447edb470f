package telegram_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestSendAndEdit(t *testing.T) {
	needs.RaceDetector(t)
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	user := w.info.Users[0].ID
	question := w.userSends(jsonObject{"text": "hello"})
	in.next(t)
	m := teleplay.Outgoing{Text: "Saved.", ReplyTo: question, Entities: []teleplay.Entity{{Kind: "bold", Length: 5}},
		Buttons: [][]teleplay.Button{
			{{Text: "Open", URL: "https://example.org/"}, {Text: "Yes", Data: "yes:1"}, {Text: "Here", URL: "https://example.org/app", App: true}},
		}}
	id, err := b.Send(t.Context(), user, m, 42)
	if err != nil || id == 0 {
		t.Fatalf("Send returned the message id %d and error %v, want an id", id, err)
	}
	if again, err := b.Send(t.Context(), user, m, 42); err != nil || (again != 0 && again != id) {
		t.Errorf("a repeated Send with the same random id returned the message id %d and error %v, want 0 or the same id", again, err)
	}
	var chat struct {
		Messages []struct {
			ID       int32
			From     int64
			Text     string
			ReplyTo  int32 `json:"reply_to"`
			Entities []struct{ Type string }
			Buttons  [][]struct {
				Text, Data, URL string
				WebApp          string `json:"web_app"`
			}
		}
		Answers []struct{ Text string }
	}
	read := func() {
		t.Helper()
		w.control("GET", w.chatPath(), nil, &chat)
	}
	read()
	if n := len(chat.Messages); n != 2 {
		t.Fatalf("the private chat has %d messages, want the user's and the bot's", n)
	}
	last := chat.Messages[1]
	if last.ID != id || last.Text != "Saved." || last.ReplyTo != question || len(last.Entities) != 1 ||
		len(last.Buttons[0]) != 3 || last.Buttons[0][2].WebApp != "https://example.org/app" {
		t.Errorf("the bot's message in the private chat has a wrong text, reply, format or buttons: %+v", last)
	}
	for range 2 {
		if err := b.Edit(t.Context(), user, id, teleplay.Outgoing{Text: "Saved!", Buttons: m.Buttons}); err != nil {
			t.Error(err)
		}
	}
	var pressed struct{ Answered bool }
	var pressing sync.WaitGroup
	pressing.Go(func() {
		w.control("POST", w.chatPath()+"/press", jsonObject{"message_id": id, "data": "yes:1"}, &pressed)
	})
	var p teleplay.Press
	select {
	case p = <-b.Presses():
	case <-time.After(wait.Limit):
		t.Fatal("the user pressed a button, but no press arrived in time")
	}
	if p.Data != "yes:1" || p.From.ID != user || p.Message != id || p.From.FirstName == "" {
		t.Errorf("the user's press of a button arrived with wrong properties: %+v", p)
	}
	if err := b.Answer(t.Context(), p.Query, "Done", true); err != nil {
		t.Error(err)
	}
	if pressing.Wait(); !pressed.Answered {
		t.Error("the fake Telegram got no answer to the press of a button, want one")
	}
	if err := b.Answer(t.Context(), p.Query+1, "", false); err != nil {
		t.Errorf("Answer returned error %v for a press that Telegram does not know, want none", err)
	}
	read()
	if len(chat.Answers) != 1 || chat.Answers[0].Text != "Done" || chat.Messages[1].Text != "Saved!" {
		t.Errorf("the private chat lacks the edited message or the answer to the press: %+v", chat)
	}
	if err := b.SetCommands(t.Context(), []teleplay.Command{{Name: "help", Description: "What I can do"}}); err != nil {
		t.Error(err)
	}
	if n := len(w.calls("messages.sendMessage")); n != 2 {
		t.Errorf("%d messages.sendMessage requests were sent, want 2", n)
	}
	// The main bot counts its own messages as updates. So they leave no gap before the user's next
	// message, and the bot does not call getDifference.
	before := len(w.calls("updates.getDifference"))
	w.userSends(jsonObject{"text": "next"})
	if u := in.next(t); u.Text != "next" {
		t.Errorf("the user's next message arrived as the update %+v", u)
	}
	if n := len(w.calls("updates.getDifference")) - before; n != 0 {
		t.Errorf("the main bot sent %d getDifference requests after its own messages, want none", n)
	}
}

// TestReplyToDeletedMessage: a person deletes a message before the bot replies to it. The bot's
// message still arrives, with its format and its buttons, but is no reply.
func TestReplyToDeletedMessage(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	question := w.userSends(jsonObject{"text": "hello"})
	w.control("DELETE", fmt.Sprintf("%s/messages/%d", w.chatPath(), question), nil, nil)
	m := teleplay.Outgoing{Text: "Saved", ReplyTo: question, Entities: []teleplay.Entity{{Kind: "bold", Length: 5}},
		Buttons: [][]teleplay.Button{{{Text: "Delete", Data: "delete:1"}}}}
	for _, random := range []int64{42, 42, 43} {
		// If the message to reply to was deleted, Telegram may also respond with MSG_ID_INVALID.
		if random == 43 {
			w.addFault(jsonObject{"method": "messages.sendMessage", "do": errorFault(400, "MSG_ID_INVALID")})
		}
		if _, err := b.Send(t.Context(), w.info.Users[0].ID, m, random); err != nil {
			t.Fatal(err)
		}
	}
	var chat struct {
		Messages []struct {
			Text     string
			Entities []struct{}
			Buttons  [][]struct{}
		}
	}
	w.control("GET", w.chatPath(), nil, &chat)
	if len(chat.Messages) != 2 {
		t.Errorf("the private chat has %d messages, want 2", len(chat.Messages))
	}
	for _, m := range chat.Messages {
		if len(m.Entities) != 1 || len(m.Buttons) != 1 {
			t.Errorf("the chat has the message %+v, want one with its format and its button", m)
		}
	}
}

func TestStore(t *testing.T) {
	for _, setting := range []string{"error", "repeat"} {
		t.Run(setting, func(t *testing.T) {
			w := newTestTelegram(t, fake.Options{Bots: 2})
			w.control("PATCH", "/settings", jsonObject{"random_id_duplicate": setting}, nil)
			b, _ := w.runMainBot(fixedState{})
			in := newInbox(t, b)
			user := w.info.Users[0].ID
			id := w.userSends(jsonObject{"media": syntheticFile(1000, 5000)})
			u := in.next(t)
			stored, err := store(t.Context(), b, user, id, u.Media.Document, 77)
			if err != nil || stored.Message != 1 || stored.Date.IsZero() {
				t.Fatalf("Store returned the copy %+v and error %v, want the first message of the storage channel", stored, err)
			}
			again, err := store(t.Context(), b, user, id, u.Media.Document, 77)
			if err != nil || !cmp.Equal(again, stored) {
				t.Errorf("a repeated Store with the same random id returned the copy %+v and error %v, want the first copy", again, err)
			}
			fresh, _ := w.runMainBot(fixedState{}) // as after a crash: a new main bot whose library does not contain the file yet
			again, err = store(t.Context(), fresh, user, id, u.Media.Document, 77)
			if err != nil || !cmp.Equal(again, stored) {
				t.Errorf("Store after a restart returned the copy %+v and error %v, want the copy from before", again, err)
			}
			var page struct {
				Last int32 `json:"last_id"`
			}
			w.control("GET", fmt.Sprintf("/channels/%d/messages?limit=1", w.info.Channels[0].ID), nil, &page)
			if page.Last != 1 {
				t.Errorf("the last message of the storage channel has the id %d, want 1, because all calls of Store must make one copy", page.Last)
			}
			if _, err := b.Delete(t.Context(), []int32{stored.Message, stored.Message + 50}); err != nil {
				t.Error(err)
			}
			_, err = store(t.Context(), b, user, id+100, 1, 78)
			if !errors.Is(err, teleplay.ErrNotFound) {
				t.Errorf("Store returned error %v for a message that does not exist, want ErrNotFound", err)
			}
		})
	}
}

// TestStoreAlbum: StoreAlbum forwards an album to the storage channel with one call, and returns
// the copy of each file. If the process crashes when only the first file is in the library, Store
// finds the existing copies of the others.
func TestStoreAlbum(t *testing.T) {
	for _, setting := range []string{"error", "repeat"} {
		t.Run(setting, func(t *testing.T) {
			w := newTestTelegram(t, fake.Options{Bots: 1})
			w.control("PATCH", "/settings", jsonObject{"random_id_duplicate": setting}, nil)
			b, _ := w.runMainBot(fixedState{})
			in := newInbox(t, b)
			w.control("POST", w.chatPath()+"/messages", jsonObject{"album": []jsonObject{
				{"media": syntheticFile(1, 10)}, {"media": syntheticFile(2, 10)}, {"media": syntheticFile(3, 10)}}}, nil)
			var album []teleplay.Update
			var forwards []teleplay.Forward
			for i := range 3 {
				album = append(album, in.next(t))
				forwards = append(forwards, teleplay.Forward{Message: album[i].Message, Random: int64(i + 1)})
			}
			stored, err := b.StoreAlbum(t.Context(), album[0].From.ID, forwards)
			if err != nil || len(stored) != 3 {
				t.Fatalf("StoreAlbum returned the copies %v and error %v, want 3 copies", stored, err)
			}
			fresh, _ := w.runMainBot(fixedState{newestStored: 1})
			if _, err = fresh.StoreAlbum(t.Context(), album[0].From.ID, forwards[1:]); err != nil {
				t.Error(err)
			}
			for i, u := range album {
				s := stored[int64(i+1)]
				if s.Message != int32(i+1) || s.Date.IsZero() {
					t.Errorf("StoreAlbum returned the wrong copy for file %d of the album: %+v", i+1, s)
				}
				if i == 0 {
					continue
				}
				if again, err := store(t.Context(), fresh, u.From.ID, u.Message, u.Media.Document, int64(i+1)); err != nil || !cmp.Equal(again, s) {
					t.Errorf("Store after a restart returned for file %d of the album the copy %+v and error %v, want the copy %+v", i+1, again, err, s)
				}
			}
		})
	}
}

func TestRefusedByTelegram(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	user := w.info.Users[0].ID
	code := func(err error) string {
		var e *teleplay.Error
		if !errors.As(err, &e) || !errors.Is(err, teleplay.ErrDenied) {
			return fmt.Sprint(err)
		}
		return e.Code
	}
	id := w.userSends(jsonObject{"media": syntheticFile(1, 10), "protected": true})
	u := in.next(t)
	if _, err := store(t.Context(), b, user, id, u.Media.Document, 1); code(err) != "protected" {
		t.Errorf("Store returned error %v for a message that its sender has protected, want the code protected", err)
	}
	w.control("PATCH", fmt.Sprintf("/bots/%d", w.info.Bots[0].ID), jsonObject{"rights": []string{}}, nil)
	id = w.userSends(jsonObject{"media": syntheticFile(2, 10)})
	u = in.next(t)
	if _, err := store(t.Context(), b, user, id, u.Media.Document, 2); code(err) != "channel_admin_required" {
		t.Errorf("Store returned error %v for a bot without rights in the storage channel, want the code channel_admin_required", err)
	}
	w.control("PATCH", w.chatPath(), jsonObject{"blocked": true}, nil)
	if _, err := b.Send(t.Context(), user, teleplay.Outgoing{Text: "hi"}, 3); code(err) != "blocked" {
		t.Errorf("Send returned error %v for a user who has blocked the bot, want the code blocked", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := b.Send(ctx, user, teleplay.Outgoing{Text: "hi"}, 4); !errors.Is(err, context.Canceled) {
		t.Errorf("Send with a cancelled context returned error %v, want context.Canceled", err)
	}
}

// TestStoreFindsCopyAfterDeletedMessages: after a restart, Store finds the copy of a file that it
// made before, although 300 messages of the storage channel before this copy were deleted. It does
// not return an older copy of the same document.
func TestStoreFindsCopyAfterDeletedMessages(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	id := w.userSends(jsonObject{"media": syntheticFile(7, 5000)})
	u := in.next(t)
	old, err := store(t.Context(), b, u.From.ID, id, u.Media.Document, 1)
	if err != nil {
		t.Fatal(err)
	}
	for i := range 300 {
		m := w.storeFiles(syntheticFile(uint32(i), 10))[0]
		w.control("DELETE", fmt.Sprintf("/channels/%d/messages/%d", w.info.Channels[0].ID, m), nil, nil)
	}
	copy, err := store(t.Context(), b, u.From.ID, id, u.Media.Document, 2)
	if err != nil {
		t.Fatal(err)
	}
	fresh := telegram.NewMainBot(w.options(w.keys(1)), w.info.Bots[0].Token, fixedState{newestStored: old.Message})
	runInBackground(t, "main bot", fresh.Run)
	again, err := store(t.Context(), fresh, u.From.ID, id, u.Media.Document, 2)
	if err != nil || again.Message != copy.Message {
		t.Errorf("Store after a restart returned the copy %+v and error %v, want the copy %+v", again, err, copy)
	}

	// If somebody has deleted the copy from the storage channel, Store returns an error after one
	// attempt to forward the file.
	w.control("DELETE", fmt.Sprintf("/channels/%d/messages/%d", w.info.Channels[0].ID, copy.Message), nil, nil)
	gone := telegram.NewMainBot(w.options(w.keys(1)), w.info.Bots[0].Token, fixedState{newestStored: old.Message})
	runInBackground(t, "main bot", gone.Run)
	before := len(w.calls("messages.sendMedia"))
	_, err = store(t.Context(), gone, u.From.ID, id, u.Media.Document, 2)
	var e *teleplay.Error
	if !errors.As(err, &e) || e.Code != "copy_not_found" {
		t.Errorf("Store returned error %v for a file whose copy was deleted, want copy_not_found", err)
	}
	if n := len(w.calls("messages.sendMedia")) - before; n != 1 {
		t.Errorf("Store sent %d messages.sendMedia requests for a file whose copy was deleted, want 1", n)
	}
}

// store posts a file without a name.
func store(ctx context.Context, b *telegram.MainBot, chat int64, message int32, document, random int64) (teleplay.Stored, error) {
	return b.StoreFile(ctx, chat, teleplay.Forward{Message: message, Document: document, Random: random})
}
