package telegram_test

import (
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestAFloodOfOneBot: Telegram tells one of four bots to wait (a flood wait). Until the wait ends,
// this bot sends no file requests. The other bots deliver at least 70 % of the previous throughput,
// and no reader gets an error.
func TestAFloodOfOneBot(t *testing.T) {
	inBubble(t, fake.Options{Bots: 5, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 500_000}}, func(t *testing.T, w *testTelegram) {
		const lasts = 12 * time.Second
		p := w.connectedPool(4, nil)
		l := w.startLoad(p, 16, teleplay.ReadAhead)
		time.Sleep(5 * time.Second)
		base := l.bytesIn(lasts)
		flooded := w.info.Bots[1].ID
		w.addFault(jsonObject{"method": "upload.getFile", "account": flooded, "do": errorFault(420, "FLOOD_WAIT_12")})
		// The flood error does not arrive at once, but after the responses to earlier requests.
		waitWithin(t, 5*time.Second, "the flood error", func() bool { return errorCounts(p, flooded)["flood"] > 0 })
		told := time.Now()
		during := l.bytesIn(lasts)
		if n := w.callsSince("upload.getFile", flooded, told.Add(10*time.Millisecond)); len(n) != 0 {
			t.Errorf("the bot sent %d file requests during its flood wait, the first one %v after the flood error", len(n), n[0].Date.Sub(told))
		}
		time.Sleep(2 * time.Second)
		if n := w.callsSince("upload.getFile", flooded, told.Add(lasts)); len(n) == 0 || n[0].Date.Sub(told) > lasts*11/10+time.Second {
			t.Errorf("the bot sent %d file requests after its flood wait, want some soon after the end of the wait", len(n))
		}
		if share := float64(during) / float64(base); share < 0.7 || share > 0.9 {
			t.Errorf("the throughput of all bots during the flood wait of one is %.2f of the normal one, want 0.7 to 0.9", share)
		}
		if n := l.errors.Load(); n != 0 {
			t.Errorf("%d fetches of the readers failed, want none", n)
		}
		if n := errorCounts(p, flooded); len(n) != 1 || n["flood"] < 1 {
			t.Errorf("the pool counted the errors %v for the bot, want only flood", n)
		}
	})
}

// TestFloodReportedByOtherNode: when another node reports that Telegram told a bot to wait, this
// node pauses its downloads by the same bot. The bot's status says that another node has reported
// the wait, so that this node does not report it again.
func TestFloodReportedByOtherNode(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 200_000}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, nil)
		l := w.startLoad(p, 8, teleplay.ReadAhead)
		time.Sleep(10 * time.Second)
		bot, told := w.info.Bots[1].ID, time.Now()
		for i := range 10 {
			p.PauseBot(bot, told.Add(30*time.Second+time.Duration(i)*50*time.Millisecond))
			time.Sleep(time.Second)
		}
		for _, s := range p.Status() {
			if s.ReportedByPeer != (s.Bot == bot) || (s.ReportedByPeer && s.State != "resting") {
				t.Errorf("the status of a bot is %+v, want ReportedByPeer and resting only for the bot whose flood wait was reported", s)
			}
		}
		time.Sleep(25 * time.Second)
		calls := w.callsSince("upload.getFile", bot, told.Add(10*time.Millisecond))
		if len(calls) == 0 {
			t.Fatal("the bot was not used again after the flood wait that another node had reported")
		}
		if calls[0].Date.Sub(told) < 30*time.Second || calls[0].Date.Sub(told) > 32*time.Second {
			t.Errorf("after another node had reported a flood wait, the bot sent %d file requests, the first one after %v, want 30 to 32 s",
				len(calls), calls[0].Date.Sub(told))
		}
		if n := l.errors.Load(); n != 0 {
			t.Errorf("%d fetches of the readers failed, want none", n)
		}
	})
}

// TestAFloodHalvesTheLanes: a flood error halves the number of a bot's connections once, even if
// many requests get the error. While players wait, the bot opens the next connection after 30 s
// without a flood error.
func TestAFloodHalvesTheLanes(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 80_000}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, func(o *telegram.Options) { o.Lanes, o.MaxLanes = 2, 8 })
		if n := p.Stats().Lanes; n != 2 {
			t.Fatalf("the bot keeps %d connections open, want 2", n)
		}
		l := w.startLoad(p, 8, teleplay.Urgent)
		time.Sleep(20 * time.Second)
		if n := p.Stats().Lanes; n != 8 {
			t.Fatalf("the bot has %d connections while players wait, want 8", n)
		}
		w.addFault(jsonObject{"method": "upload.getFile", "do": errorFault(420, "FLOOD_WAIT_5")})
		bot := w.info.Bots[1].ID
		waitWithin(t, 10*time.Second, "the flood error", func() bool { return errorCounts(p, bot)["flood"] > 0 })
		start := time.Now()
		time.Sleep(4 * time.Second)
		if n := errorCounts(p, bot)["flood"]; n < 2 {
			t.Errorf("%d requests got the flood error, want at least 2", n)
		}
		if n := p.Stats().Lanes; n != 4 {
			t.Errorf("the bot has %d connections after the flood error, want 4, half of those before", n)
		}
		// A bot opens a lane only when a response arrives. At the first rate, responses can be 1.6 s apart.
		w.control("PATCH", "/network", jsonObject{"default": jsonObject{"rate": 400_000}}, nil)
		waitWithin(t, time.Minute, "another lane", func() bool { return p.Stats().Lanes > 4 })
		if d := time.Since(start); d < 30*time.Second || d > 31*time.Second {
			t.Errorf("the bot opened its next connection %v after the flood error, want 30 s", d)
		}
		l.stop()
	})
}

// TestAllBotsFlooded: while Telegram tells all bots to wait, Fetch returns at once with an error
// that says how long to wait. The bots send no file requests in this time.
func TestAllBotsFlooded(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, nil)
		const size = 64 * mib
		message := w.storeFiles(syntheticFile(1, size))[0]
		if err := readChunk(p, message, 0, size); err != nil {
			t.Fatal(err)
		}
		for _, b := range w.info.Bots[1:] {
			w.addFault(jsonObject{"method": "upload.getFile", "account": b.ID, "do": errorFault(420, "FLOOD_WAIT_20")})
		}
		time.Sleep(10 * time.Millisecond) // a lane takes no request for a moment after the first ones of a seek
		start := time.Now()
		for i := range uint16(10) {
			err := readChunk(p, message, i+1, size)
			var e *teleplay.Error
			if !errors.Is(err, teleplay.ErrUnavailable) || !errors.As(err, &e) || e.Code != "upstream_busy" || !teleplay.IsFloodWait(err) {
				t.Fatalf("Fetch returned error %v while all bots must wait, want a flood wait with the code upstream_busy", err)
			}
			left := 20*time.Second - time.Since(start)
			if e.Retry < left || e.Retry > left+2*time.Second {
				t.Errorf("the error of Fetch says to retry after %v, but the bots must wait %v", e.Retry, left)
			}
			if i == 0 && time.Since(start) > 0 {
				t.Errorf("Fetch returned its error after %v, want at once", time.Since(start))
			}
			time.Sleep(time.Second)
		}
		for _, b := range w.info.Bots[1:] {
			if n := w.callsSince("upload.getFile", b.ID, start); len(n) != 0 {
				t.Errorf("a bot sent %d file requests during its flood wait", len(n))
			}
		}
		time.Sleep(12 * time.Second)
		if err := readChunk(p, message, 40, size); err != nil {
			t.Errorf("fetching a chunk after the flood wait failed: %v", err)
		}
	})
}

// TestLoginFlood: Telegram refuses the login of a bot and tells it to wait 1000 s. The bot tries to
// log in again only after this time, also if the process restarts before. Another bot works in the
// meantime.
func TestLoginFlood(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
		path := filepath.Join(t.TempDir(), "telegram.keys")
		w.keysIn(path, 3)
		w.control("POST", "/sessions/revoke", jsonObject{"error": "AUTH_KEY_UNREGISTERED"}, nil)
		flooded := w.info.Bots[1].ID
		startPool := func() (stop func(), p *telegram.Pool, keys *telegram.KeyStore) {
			keys = openKeys(t, path)
			p = telegram.NewPool(w.options(keys), w.tokens(1, 3))
			return runInBackground(t, "pool", p.Run), p, keys
		}
		w.addFault(jsonObject{"method": "auth.importBotAuthorization", "account": flooded, "do": errorFault(420, "FLOOD_WAIT_1000")})
		start := time.Now()
		stop, p, keys := startPool()
		message := w.storeFiles(syntheticFile(1, mib))[0]
		if err := readChunk(p, message, 0, mib); err != nil {
			t.Errorf("a download by the bot that is logged in failed: %v", err)
		}
		waitWithin(t, 10*time.Second, "the flood error", func() bool { return !keys.Flood(flooded).IsZero() })
		if d := keys.Flood(flooded).Sub(start); d < 1000*time.Second || d > 1010*time.Second {
			t.Errorf("the key store delays the bot's next login by %v, want about 1000 s", d)
		}
		time.Sleep(200 * time.Second)
		stop()
		_, p, _ = startPool()
		time.Sleep(time.Until(start.Add(999 * time.Second)))
		if n := w.totals().Logins; n != 1 {
			t.Errorf("%d bots logged in before the end of the flood wait, want 1", n)
		}
		if err := readChunk(p, message, 0, mib); err != nil {
			t.Errorf("after a restart, a download by the bot that is logged in failed: %v", err)
		}
		time.Sleep(72 * time.Second)
		if n := w.totals().Logins; n != 2 {
			t.Errorf("%d bots had logged in after the flood wait, want 2", n)
		}
	})
}

// TestMessageFlood: Telegram tells the main bot to wait before it sends or edits a message. Send
// returns at once with an error that says how long to wait. Edit waits and tries again if the wait
// is at most a minute, and otherwise returns such an error.
func TestMessageFlood(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		var log logLines
		o := w.options(w.keys(1))
		o.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		newInbox(t, b)
		user := w.info.Users[0].ID
		w.userSends(jsonObject{"text": "hello"})
		<-b.Updates()
		id, err := b.Send(t.Context(), user, teleplay.Outgoing{Text: "hi"}, 1)
		if err != nil {
			t.Fatal(err)
		}
		for method, ask := range map[string]func() error{
			"messages.sendMessage": func() error {
				_, err := b.Send(t.Context(), user, teleplay.Outgoing{Text: "ho"}, 2)
				return err
			},
			"messages.editMessage": func() error { return b.Edit(t.Context(), user, id, teleplay.Outgoing{Text: "hi!"}) },
		} {
			for _, wait := range []time.Duration{2 * time.Second, 90 * time.Second} {
				calls, warnings := len(w.calls(method)), log.count("wait=1m30s")
				w.addFault(jsonObject{"method": method, "do": errorFault(420, fmt.Sprintf("FLOOD_WAIT_%.0f", wait.Seconds()))})
				start := time.Now()
				err := ask()
				took, n := time.Since(start), len(w.calls(method))-calls
				time.Sleep(wait)
				if wait < time.Minute && method == "messages.editMessage" {
					if err != nil || took < wait || took > wait+time.Second || n != 2 {
						t.Errorf("%s: got error %v after %v and %d requests, want success with a second request after the flood wait", method, err, took, n)
					}
					continue
				}
				var e *teleplay.Error
				if !errors.As(err, &e) || e.Code != "upstream_busy" || e.Retry != wait || took > 0 || n != 1 {
					t.Errorf("%s: got error %v after %v and %d requests, want upstream_busy at once", method, err, took, n)
				}
				if n := log.count("wait=1m30s") - warnings; n != int(wait/(90*time.Second)) {
					t.Errorf("%s with a flood wait of %v: the log has %d warnings about it, want one for waits above a minute", method, wait, n)
				}
			}
		}
	})
}

// TestLoginErrors: if Telegram tells a bot to wait more than a day before its next login, the bot
// does not try again within ten minutes. If Telegram has internal errors when a pool starts, the
// bot works within 10 s after they end, without a new login.
func TestLoginErrors(t *testing.T) {
	t.Run("a flood of days", func(t *testing.T) {
		inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
			w.addFault(jsonObject{"method": "auth.importBotAuthorization", "count": 0, "do": errorFault(420, "FLOOD_WAIT_100000")})
			runInBackground(t, "pool", telegram.NewPool(w.options(w.loggedOutKeys(1)), w.tokens(0, 1)).Run)
			time.Sleep(10 * time.Minute)
			if n := len(w.calls("auth.importBotAuthorization")); n != 1 {
				t.Errorf("the bot sent %d login requests in ten minutes, want 1", n)
			}
		})
	})
	t.Run("errors for half an hour", func(t *testing.T) {
		inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
			w.addFault(jsonObject{"method": "users.getUsers", "count": 0, "for": "32m", "do": errorFault(500, "INTERNAL")})
			p := telegram.NewPool(w.options(w.keys(1)), w.tokens(0, 1))
			runInBackground(t, "pool", p.Run)
			time.Sleep(32 * time.Minute)
			waitWithin(t, 10*time.Second, "the pool to be ready", p.Ready)
			if n := w.totals().Logins; n != 0 {
				t.Errorf("the bot logged in %d times after Telegram's internal errors, want never", n)
			}
		})
	})
}
