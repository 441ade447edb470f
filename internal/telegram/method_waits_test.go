package telegram_test

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestAllCallersShareAWait lets each caller of a method be the one that gets the flood wait.
func TestAllCallersShareAWait(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		ctx, o := t.Context(), w.options(w.keys(1))
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		in := newInbox(t, b)
		w.userSends(jsonObject{"media": syntheticFile(1, 10)})
		u, old := in.next(t), w.storeFiles(syntheticFile(2, 10))
		live := func() { // it ends before its large file, and still deletes its post
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			w.checkLive(ctx, o, func(r telegram.LiveResult) {
				if r.Step == "edit" {
					cancel()
				}
			})
		}
		for method, callers := range map[string][]func(){
			"messages.sendMedia": {
				live,
				func() { _, _ = b.StoreFile(ctx, u.From.ID, teleplay.Forward{Message: u.Message, Random: 1}) },
				func() { _, _ = b.StoreAlbum(ctx, u.From.ID, []teleplay.Forward{{Message: u.Message, Random: 1}}) },
				func() {
					_, _ = b.PostDocument(ctx, teleplay.ResumableUpload{Random: 2, Document: teleplay.UploadedDocument{ID: 1}})
				},
				func() { _, _ = b.WriteFile(ctx, 0, "a backup", "a", io.NewSectionReader(strings.NewReader("a"), 0, 1)) },
			},
			"messages.getMessages": {
				func() { _, _ = b.StoreFile(ctx, u.From.ID, teleplay.Forward{Message: u.Message, Random: 1}) },
				func() { _, _ = b.StoreAlbum(ctx, u.From.ID, []teleplay.Forward{{Message: u.Message, Random: 1}}) },
			},
			"channels.deleteMessages": {live, func() { _, _ = b.Delete(ctx, old) }},
			"channels.getMessages":    {live, func() { _, _ = b.Keeps(ctx, old[0]) }, func() { _, _ = b.Posts(ctx, old) }},
			"channels.getChannels":    {live, func() { b.Check(ctx) }},
		} {
			for i, first := range callers {
				before := len(w.calls(method))
				w.addFault(jsonObject{"method": method, "do": errorFault(420, "FLOOD_WAIT_90")})
				first()
				for _, call := range callers {
					call()
				}
				if n := len(w.calls(method)) - before; n != 1 {
					t.Errorf("caller %d has got a wait for %s, and Telegram %d calls, want 1", i, method, n)
				}
				time.Sleep(2 * time.Minute)
			}
		}
	})
}

func TestWaitOfOneChatBlocksOnlyThisChat(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		w.userSends(jsonObject{"text": "hello"})
		person := in.next(t).From.ID
		random := int64(0)
		to := func(chat int64) func() error {
			return func() error {
				random++
				_, err := b.Send(t.Context(), chat, teleplay.Outgoing{Text: "a reply"}, random)
				return err
			}
		}
		toChannel := func() error { _, err := b.WriteText(t.Context(), 0, "a list"); return err }
		w.addFault(jsonObject{"method": "messages.sendMessage", "do": errorFault(420, "FLOOD_WAIT_600")})
		// The fake Telegram refuses the method for all chats, so the other chats get a wait, too.
		for i, step := range []struct {
			send  func() error
			calls int
		}{{to(person), 1}, {toChannel, 2}, {toChannel, 2}, {to(person), 2}, {to(person + 1), 3}} {
			if err := step.send(); errorCode(err) != "upstream_busy" || len(w.calls("messages.sendMessage")) != step.calls {
				t.Fatalf("step %d has the error %v, and Telegram has got %d calls, want %d", i, err, len(w.calls("messages.sendMessage")), step.calls)
			}
		}
	})
}
