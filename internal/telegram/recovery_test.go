package telegram_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestConnectionLostWhileUpdatesWait: the main bot loses its connection while many updates wait
// because nobody reads them. It opens a new connection and sends messages, and no update is lost.
func TestConnectionLostWhileUpdatesWait(t *testing.T) {
	needs.RaceDetector(t)
	const n = 200 // more updates than all buffers of the main bot hold together
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	for i := range n {
		w.userSends(jsonObject{"text": fmt.Sprint(i)})
	}
	w.control("POST", "/connections/reset", jsonObject{}, nil)
	w.botSends(b, "I am here", n+1)
	var writing sync.WaitGroup
	defer writing.Wait()
	writing.Go(func() {
		for i := range n {
			w.userSends(jsonObject{"text": fmt.Sprint(n + i)})
		}
	})
	for i := range 2 * n {
		if u := in.next(t); u.Text != fmt.Sprint(i) {
			t.Fatalf("the main bot delivered the message %s, want message %d", u.Text, i)
		}
		w.botSends(b, "yes", int64(i+1))
	}
}

// TestMainBotLogsInAgain: when Telegram ends the main bot's login, the bot logs in again once and
// loses no update.
func TestMainBotLogsInAgain(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		w.control("POST", "/sessions/revoke", jsonObject{"error": "SESSION_REVOKED"}, nil)
		for i, text := range []string{"while away", "live again"} {
			w.userSends(jsonObject{"text": text})
			w.botSends(b, "back", int64(i+1))
			if u := in.next(t); u.Text != text {
				t.Errorf("after the main bot's login had ended, the bot delivered another update than the sent message: %+v", u)
			}
		}
		if n := w.totals(); n.Logins != 1 || n.Exchanges != 0 || !b.Ready() {
			t.Errorf("the fake Telegram counted %+v, want one login and no new auth key; the main bot is ready: %v", n, b.Ready())
		}
	})
}

// TestLostLoginCausesOneLogin: when Telegram has ended a helper bot's login and many requests fail
// because of that, the bot goes offline once and logs in once.
func TestLostLoginCausesOneLogin(t *testing.T) {
	needs.RaceDetector(t)
	w := newTestTelegram(t, fake.Options{Bots: 2})
	var log logLines
	o := w.options(w.keys(2))
	o.LoginBackoff = 10 * time.Millisecond
	o.Log = slog.New(slog.NewTextHandler(&log, nil))
	p := telegram.NewPool(o, w.tokens(1, 2))
	runInBackground(t, "pool", p.Run)
	const size = 16 * mib
	message := w.storeFiles(syntheticFile(1, size))[0]
	read := func(index uint16) error {
		_, err := fetch(t.Context(), p, teleplay.ChunkID{Message: message, Index: index}, size, 0)
		return err
	}
	if err := read(0); err != nil {
		t.Fatal(err)
	}
	w.control("POST", "/sessions/revoke", jsonObject{"error": "AUTH_KEY_UNREGISTERED", "account": w.info.Bots[1].ID}, nil)
	var all sync.WaitGroup
	for i := range uint16(6) {
		all.Go(func() {
			if err := read(i + 1); err != nil && !errors.Is(err, teleplay.ErrUnavailable) {
				t.Error(err)
			}
		})
	}
	all.Wait()
	wait.Until(t, "a successful download", func() bool { return read(8) == nil })
	if out, n := log.count("bot offline"), w.totals(); out != 1 || n.Logins != 1 || n.Exchanges != 0 {
		t.Errorf("the bot was offline %d times, want once; the fake Telegram counted %+v, want one login and no new auth key", out, n)
	}
}

// TestClockChange: after a change of the local clock, bots measure Telegram's time again with a new
// connection. Then messages, updates and downloads work again.
func TestClockChange(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, clockChange)
}

func clockChange(t *testing.T, w *testTelegram) {
	var offset atomic.Int64
	o := w.options(w.keys(2))
	// Round(0) removes the monotonic clock from the time, because it would hide the change
	o.Now = func() time.Time { return time.Now().Round(0).Add(time.Duration(offset.Load())) }
	b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
	if now := b.ServerTime(); !now.IsZero() {
		t.Errorf("before the first connection ServerTime returned %v, want the zero time", now)
	}
	runInBackground(t, "main bot", b.Run)
	p := telegram.NewPool(o, w.tokens(1, 2))
	runInBackground(t, "pool", p.Run)
	in := newInbox(t, b)
	const size = 4 * mib
	message := w.storeFiles(syntheticFile(1, size))[0]
	w.userSends(jsonObject{"text": "before"})
	in.next(t)
	for i, step := range []time.Duration{0, 100 * time.Second, -400 * time.Second} {
		offset.Add(int64(step))
		ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
		var all sync.WaitGroup
		all.Go(func() { w.botSends(b, "hello", int64(i+1)) })
		all.Go(func() {
			id := teleplay.ChunkID{Message: message, Index: uint16(i)}
			if _, err := fetch(ctx, p, id, size, 0); err != nil {
				if _, err = fetch(ctx, p, id, size, 0); err != nil { // the first fetch may time out before the bot notices that Telegram ignores its messages
					t.Errorf("fetching a chunk after the local clock had changed by %v failed: %v", step, err)
				}
			}
		})
		all.Wait()
		cancel()
		text := fmt.Sprint("after ", step)
		w.userSends(jsonObject{"text": text})
		if u := in.next(t); u.Text != text {
			t.Errorf("after the local clock had changed by %v, the main bot delivered another update than the sent message: %+v", step, u)
		}
		if offset := time.Since(b.ServerTime()).Abs(); offset > 30*time.Second { // Telegram ignores messages whose time is more than 30 s ahead of its clock
			t.Errorf("after the local clock had changed by %v, ServerTime is wrong by %v", step, offset)
		}
	}
}

// TestSilentConnectionIsReplaced: if Telegram does not respond to the first call on a new
// connection, the bot closes the connection after firstCallTimeout (5 s).
func TestSilentConnectionIsReplaced(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var log logLines
		w.connectedPool(1, func(o *telegram.Options) {
			withLanes(1)(o)
			o.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
		})
		w.addFault(jsonObject{"method": "help.getConfig", "count": 1, "do": jsonObject{"delay": "1h"}})
		w.control("POST", "/connections/reset", jsonObject{}, nil)
		time.Sleep(3 * time.Second) // by now Telegram has acknowledged the first call on the new connection
		w.control("POST", "/connections/stall", jsonObject{"for": "1h"}, nil)
		time.Sleep(3 * time.Second)
		if n := log.count("connection to Telegram lost"); n != 2 {
			t.Errorf("%d connections ended, want 2: the one that was reset, and the one on which Telegram did not respond", n)
		}
	})
}
