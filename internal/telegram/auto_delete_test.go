package telegram_test

import (
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// TestAutoDeleteRefused: Telegram refuses each request for the storage channel's auto-delete
// period. The main bot logs only one warning about that, however often it tries again.
func TestAutoDeleteRefused(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		var log logLines
		o := w.options(w.keys(1))
		o.Log = slog.New(slog.NewTextHandler(&log, nil))
		w.addFault(jsonObject{"method": "channels.getFullChannel", "count": 0, "do": errorFault(400, "CHAT_ADMIN_REQUIRED")})
		runInBackground(t, "main bot", telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{}).Run)
		time.Sleep(10 * time.Minute)
		if n := log.count("refused a check of the storage channel"); n != 1 {
			t.Errorf("the log has %d warnings that Telegram refused a check of the storage channel, want 1: %v", n, log.text)
		}
	})
}

// TestAutoDelete: the storage channel has a period after which Telegram deletes its messages. The
// main bot asks for this period when it starts and every five minutes, and learns a new period at
// once when it stores a file.
func TestAutoDelete(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		set := func(period string) {
			w.control("PATCH", fmt.Sprintf("/channels/%d", w.info.Channels[0].ID), jsonObject{"auto_delete": period}, nil)
		}
		set("24h")
		b, _ := w.runMainBot(fixedState{})
		check := func(when string, want time.Duration) {
			t.Helper()
			if got := b.Safety().AutoDelete; got != want {
				t.Errorf("%s, the main bot reports the storage channel's auto-delete period %v, want %v", when, got, want)
			}
		}
		in := newInbox(t, b)
		time.Sleep(5 * time.Second)
		check("after the start", 24*time.Hour)
		set("0s")
		time.Sleep(5 * time.Minute)
		check("when it is off", 0)
		set("168h")
		id := w.userSends(jsonObject{"media": syntheticFile(1, 10)})
		u := in.next(t)
		stored, err := store(t.Context(), b, u.From.ID, id, u.Media.Document, 1)
		if err != nil {
			t.Fatal(err)
		}
		check("after a file was stored", 7*24*time.Hour)
		if c := b.Check(t.Context()); c.AutoDelete != 7*24*time.Hour || c.Problem != "" {
			t.Errorf("the check of the main bot returned %+v, want an auto-delete period of 7 days and no problem", c)
		}
		set("0s")
		for message, want := range map[int32]bool{stored.Message: false, w.storeFiles(syntheticFile(2, 10))[0]: true, 9999: false} {
			if keeps, err := b.Keeps(t.Context(), message); err != nil || keeps != want {
				t.Errorf("Keeps for message %d returned %v and error %v, want %v", message, keeps, err, want)
			}
		}
		if c := telegram.Check(t.Context(), w.options(w.keys(1)), w.info.Bots[0].Token, true); c.AutoDelete != 0 {
			t.Errorf("the check of the main bot returned %+v, want no auto-delete period", c)
		}
	})
}
