package telegram_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// runPoolOfAllBots starts a pool that downloads with all bots, including the main bot. It also returns
// a MainBot with the same auth keys, which is not running yet.
func (w *testTelegram) runPoolOfAllBots(lanes int) (*telegram.Pool, *telegram.MainBot) {
	w.t.Helper()
	o := w.options(w.keys(len(w.info.Bots)))
	o.Lanes, o.MaxLanes = lanes, lanes
	p := telegram.NewPool(o, w.tokens(0, len(w.info.Bots)))
	runInBackground(w.t, "pool", p.Run)
	b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
	time.Sleep(3 * time.Second) // the pool connects first, as in a node that becomes the leader only later
	return p, b
}

// TestMainBotDownloads: the main bot downloads as much as each helper bot. These downloads do not
// delay its messages. The bot also receives and sends messages while Telegram has told it to wait
// with downloads.
func TestMainBotDownloads(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 4, Network: fake.Shape{RTT: 50 * time.Millisecond, Rate: 500_000}}, func(t *testing.T, w *testTelegram) {
		p, b := w.runPoolOfAllBots(1)
		runInBackground(t, "main bot", b.Run)
		in := newInbox(t, b)
		l := w.startLoad(p, 8, teleplay.ReadAhead)
		time.Sleep(5 * time.Second)
		answered := 0
		talk := func(d time.Duration) {
			t.Helper()
			for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(470 * time.Millisecond) {
				answered++
				start := time.Now()
				w.userSends(jsonObject{"text": fmt.Sprint(answered)})
				in.next(t)
				w.botSends(b, "reply", int64(answered))
				if d := time.Since(start); d > 80*time.Millisecond {
					t.Errorf("the reply to message %d took %v, want at most 80 ms", answered, d)
				}
			}
		}
		bytesSince := func(start time.Time) map[int64]int64 {
			sum := map[int64]int64{}
			for _, c := range w.callsSince("upload.getFile", 0, start) {
				sum[c.Account] += c.Bytes
			}
			return sum
		}

		start, main := time.Now(), w.info.Bots[0].ID
		talk(10 * time.Second)
		sum := bytesSince(start)
		for _, bot := range w.info.Bots {
			if n := sum[bot.ID]; n < 4_000_000 {
				t.Errorf("bot %d delivered %d bytes in 10 s, want almost 5 MB", bot.ID, n)
			}
		}
		w.addFault(jsonObject{"method": "upload.getFile", "account": main, "do": errorFault(420, "FLOOD_WAIT_12")})
		waitWithin(t, 5*time.Second, "the flood error", func() bool { return errorCounts(p, main)["flood"] > 0 })
		start = time.Now().Add(30 * time.Millisecond) // the next 30 ms do not count, because requests from before the flood error may still reach Telegram
		talk(10 * time.Second)
		if sum := bytesSince(start); len(sum) != 3 || sum[main] != 0 {
			t.Errorf("while the main bot had to wait, the bots delivered %v bytes, want only the 3 helpers", sum)
		}
		if n := l.errors.Load(); n != 0 {
			t.Errorf("%d downloads of the readers failed, want none", n)
		}
	})
}

// TestMainBotConnectsFirst: downloads use all connections that Telegram allows the main bot. The
// pool closes some of them, so that the bot can also connect and receive messages.
func TestMainBotConnectsFirst(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, Network: fake.Shape{RTT: 50 * time.Millisecond, Rate: 100_000}}, func(t *testing.T, w *testTelegram) {
		p, b := w.runPoolOfAllBots(4)
		l := w.startLoad(p, 8, teleplay.ReadAhead)
		waitWithin(t, 10*time.Second, "all lanes to connect", func() bool { return p.Stats().Lanes == 8 })
		w.control("PATCH", "/limits", jsonObject{"connections_per_account": 4}, nil)
		start := time.Now()
		runInBackground(t, "main bot", b.Run)
		in := newInbox(t, b)
		if d := time.Since(start); d > 10*time.Second {
			t.Errorf("the main bot needed %v to connect, want at most 10 s", d)
		}
		time.Sleep(time.Minute) // in this minute the pool opens more connections for downloads again
		w.userSends(jsonObject{"text": "hello"})
		in.next(t)
		if n := l.errors.Load(); n != 0 {
			t.Errorf("%d downloads of the readers failed, want none", n)
		}
	})
}
