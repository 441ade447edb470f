package telegram_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// withOneMainSession runs a test with a pool of the main bot, and a Telegram that ends a key with two main sessions.
// lead starts a MainBot with the pool's keys. read reads a new file at each data centre.
func withOneMainSession(t *testing.T, f func(t *testing.T, w *testTelegram, lead func() (*telegram.MainBot, func()), read func() error)) {
	inBubble(t, fake.Options{Bots: 1, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		w.control("PATCH", "/settings", jsonObject{"limit_main_sessions": true}, nil)
		o := w.options(w.keys(1))
		p := telegram.NewPool(o, w.tokens(0, 1))
		runInBackground(t, "pool", p.Run)
		w.userSends(jsonObject{"text": "/start"})
		f(t, w, func() (*telegram.MainBot, func()) {
			b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
			return b, runInBackground(t, "main bot", b.Run)
		}, func() error {
			for _, file := range w.storeFiles(syntheticFile(1, 1000), syntheticFile(1, 1000)) {
				if err := readChunk(p, file, 0, 1000); err != nil {
					return err
				}
			}
			return nil
		})
		if n := o.Keys.Stats().Duplicated; n != 0 {
			t.Errorf("Telegram has ended %d auth keys", n)
		}
	})
}

// TestOneMainSession: a node reads files while it becomes the leader, uploads, loses its connections and resigns.
func TestOneMainSession(t *testing.T) {
	needs.RaceDetector(t)
	withOneMainSession(t, func(t *testing.T, w *testTelegram, lead func() (*telegram.MainBot, func()), read func() error) {
		check := func(when string) {
			if err := read(); err != nil {
				t.Fatalf("%s: %v", when, err)
			}
		}
		check("on a follower")
		for term := range 4 {
			reading := make(chan error)
			go func() { reading <- read() }()
			time.Sleep(time.Duration(term) * 40 * time.Millisecond)
			b, resign := lead()
			if err := <-reading; err != nil {
				t.Fatalf("while the node becomes the leader: %v", err)
			}
			sendFiles(t, b, 4, 1000)
			if term == 0 { // the bot must export its login
				w.control("POST", "/sessions/revoke", jsonObject{"dc": 4, "error": "AUTH_KEY_UNREGISTERED"}, nil)
			}
			check("on the leader")
			w.control("POST", "/connections/reset", jsonObject{}, nil)
			check("after new connections")
			w.botSends(b, "hello", int64(term+1))
			resign()
			time.Sleep(time.Millisecond)
			check("after the node has resigned")
		}
	})
}

// TestOneMainSessionAfterALostLogin: the pool and the MainBot both log in again.
func TestOneMainSessionAfterALostLogin(t *testing.T) {
	withOneMainSession(t, func(t *testing.T, w *testTelegram, lead func() (*telegram.MainBot, func()), read func() error) {
		b, _ := lead()
		newInbox(t, b)
		w.control("POST", "/sessions/revoke", jsonObject{"dc": 2, "error": "AUTH_KEY_UNREGISTERED"}, nil)
		waitWithin(t, 2*time.Minute, "a download", func() bool { return read() == nil })
		w.botSends(b, "hello", 1)
		if err := read(); err != nil || w.totals().Logins != 1 {
			t.Errorf("after %d logins the error is %v, want one login", w.totals().Logins, err)
		}
	})
}

// TestRunningBotFollowsAMove: Telegram moves the bot to another data centre.
func TestRunningBotFollowsAMove(t *testing.T) {
	withOneMainSession(t, func(t *testing.T, w *testTelegram, lead func() (*telegram.MainBot, func()), read func() error) {
		b, _ := lead()
		in := newInbox(t, b)
		w.userSends(jsonObject{"text": "before"})
		in.next(t)
		w.control("PATCH", fmt.Sprintf("/bots/%d", w.info.Bots[0].ID), jsonObject{"dc": 4}, nil)
		waitWithin(t, 10*time.Second, "a message", func() bool {
			_, err := b.Send(t.Context(), w.info.Users[0].ID, teleplay.Outgoing{Text: "hello"}, 1)
			return err == nil
		})
		waitWithin(t, 10*time.Second, "a download", func() bool { return read() == nil })
		w.userSends(jsonObject{"text": "after"})
		if u := in.next(t); u.Text != "after" {
			t.Errorf("the bot has got %+v", u)
		}
	})
}

// TestLiveCheckSendsNoFileInTheChatsSession: on a slow line, the bot's replies would wait behind the parts.
func TestLiveCheckSendsNoFileInTheChatsSession(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		w.control("PATCH", "/settings", jsonObject{"limit_main_sessions": true}, nil)
		o := w.options(w.keys(1))
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		newInbox(t, b)
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		results, _ := w.checkLive(ctx, o, func(r telegram.LiveResult) {
			if r.Step == "post" {
				stop()
			}
		})
		if !slices.ContainsFunc(results, func(r telegram.LiveResult) bool { return r.Step == "post" && !r.Failed }) {
			t.Fatalf("the check has made no post: %+v", results)
		}
		var log struct {
			Sessions []struct {
				Updates  bool
				Received int `json:"bytes_received"`
			}
		}
		w.control("GET", "/sessions", nil, &log)
		for _, s := range log.Sessions {
			if s.Updates && s.Received > teleplay.UploadPartSize {
				t.Errorf("Telegram has received %d bytes in the chat's session", s.Received)
			}
		}
	})
}
