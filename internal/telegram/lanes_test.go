package telegram_test

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// smallSize is the size in bytes of a file that fits into one part, so that one request fetches it.
const smallSize = 10_000

// TestSlowPartIsHedged: if the response with a part is late, the part is requested from another
// bot, too. That happens after twice the 95th percentile of the response times, but not before 150
// ms.
func TestSlowPartIsHedged(t *testing.T) {
	for rtt, delay := range map[time.Duration]time.Duration{
		20 * time.Millisecond:  150 * time.Millisecond,
		74 * time.Millisecond:  150 * time.Millisecond,
		200 * time.Millisecond: 400 * time.Millisecond,
	} {
		t.Run(rtt.String(), func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: rtt}}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(2, nil)
				message := w.storeFiles(syntheticFile(1, smallSize))[0]
				read := func() time.Duration {
					start := time.Now()
					if err := readChunk(p, message, 0, smallSize); err != nil {
						t.Error(err)
					}
					return time.Since(start)
				}
				for range 64 {
					read()
				}
				before := p.Stats()
				w.control("POST", "/connections/stall", jsonObject{"account": w.info.Bots[1].ID, "for": "4s"}, nil)
				var took []time.Duration
				for range 12 {
					took = append(took, read())
				}
				slices.Sort(took)
				after := p.Stats()
				hedged := int(after.Hedges - before.Hedges)
				if hedged < 1 || after.HedgesWon-before.HedgesWon != int64(hedged) || after.TimedOut != before.TimedOut {
					t.Errorf("%d parts were requested a second time, want at least one, each answered first by the second bot; the pool's counters are %+v",
						hedged, after)
				}
				want := slices.Repeat([]time.Duration{rtt}, 12-hedged)
				want = append(want, slices.Repeat([]time.Duration{delay + rtt}, hedged)...)
				if diff := cmp.Diff(want, took); diff != "" {
					t.Errorf("the downloads took wrong times (-want +got):\n%s", diff)
				}
			})
		})
	}
}

// putTimes is a Sink that records how long after t0 each Put was called.
type putTimes struct {
	*chunkSink
	mu sync.Mutex
	at []time.Duration
	t0 time.Time
}

func (s *putTimes) Put(part int, b []byte) {
	s.mu.Lock()
	s.at = append(s.at, time.Since(s.t0))
	s.mu.Unlock()
	s.chunkSink.Put(part, b)
}

func (s *putTimes) all() []time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.at)
}

// TestLateResponseIsStored: the bytes of a late response go into the Sink, also if another bot has
// already delivered the same part or if Fetch has returned.
func TestLateResponseIsStored(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, nil)
		message := w.storeFiles(syntheticFile(1, smallSize))[0]
		for range 4 {
			if err := readChunk(p, message, 0, smallSize); err != nil {
				t.Fatal(err)
			}
		}
		id := teleplay.ChunkID{Message: message}
		time.Sleep(100 * time.Millisecond)
		w.addFault(jsonObject{"method": "upload.getFile", "do": jsonObject{"delay": "2s"}})
		s := &putTimes{chunkSink: newChunkSink(smallSize), t0: time.Now()}
		if err := p.Fetch(t.Context(), teleplay.Want{ID: id, Size: smallSize}, s); err != nil {
			t.Error(err)
		}
		time.Sleep(3 * time.Second)
		if diff := cmp.Diff([]time.Duration{150 * time.Millisecond, 2 * time.Second}, s.all()); diff != "" {
			t.Errorf("the bytes reached the Sink at wrong times (-want +got):\n%s", diff)
		}
		w.addFault(jsonObject{"method": "upload.getFile", "do": jsonObject{"delay": "2s"}})
		s = &putTimes{chunkSink: newChunkSink(smallSize), t0: time.Now()}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := p.Fetch(ctx, teleplay.Want{ID: id, Size: smallSize, Urgency: teleplay.ReadAhead}, s); err == nil {
			t.Error("Fetch succeeded before the only response could arrive, want an error")
		}
		time.Sleep(2 * time.Second)
		if diff := cmp.Diff([]time.Duration{2 * time.Second}, s.all()); diff != "" || s.Missing() != 0 {
			t.Errorf("after the late response the missing parts have the bits %b, want none; difference of the arrival times: %s", s.Missing(), diff)
		}
	})
}

// TestLanesGrowWhilePlayersWait: a bot opens more than the usual two connections (lanes) only while
// players wait for data, or connections are slower than the line. It closes the additional ones after an idle minute.
func TestLanesGrowWhilePlayersWait(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 200_000}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, func(o *telegram.Options) { o.Lanes, o.MaxLanes = 2, 6 })
		lanes := func() int { return p.Stats().Lanes }
		w.control("PATCH", "/network", jsonObject{"default": jsonObject{"downlink": 150_000}}, nil)
		l := w.startLoad(p, 6, teleplay.ReadAhead)
		time.Sleep(20 * time.Second)
		if n := lanes(); n > 4 {
			t.Errorf("the bot has %d connections for read-ahead on a full line, want at most 4", n)
		}
		l.stop()
		time.Sleep(2 * time.Minute)
		l = w.startLoad(p, 6, teleplay.Urgent)
		start := time.Now()
		for want := 3; want <= 6; want++ {
			waitWithin(t, 3*time.Second, "another lane", func() bool { return lanes() == want })
		}
		if d := time.Since(start); d < 3*time.Second {
			t.Errorf("the bot opened 4 more connections within %v, want at least 3 s", d)
		}
		time.Sleep(10 * time.Second)
		l.stop()
		time.Sleep(5 * time.Second) // in this time the last responses arrive
		time.Sleep(50 * time.Second)
		if n := lanes(); n != 6 {
			t.Errorf("the bot has %d connections after less than a minute without requests, want still 6", n)
		}
		time.Sleep(10 * time.Second)
		if n := lanes(); n != 2 {
			t.Errorf("the bot has %d connections after a minute without requests, want 2", n)
		}
	})
}

// refusalLog is a slog.Handler that records when Telegram refused a connection because the bot had
// too many connections.
type refusalLog struct {
	slog.Handler
	mu *sync.Mutex
	at *[]time.Time
}

func (h refusalLog) Handle(ctx context.Context, r slog.Record) error {
	r.Attrs(func(a slog.Attr) bool {
		if strings.Contains(a.Value.String(), "transport flood") {
			h.mu.Lock()
			*h.at = append(*h.at, time.Now())
			h.mu.Unlock()
		}
		return true
	})
	return h.Handler.Handle(ctx, r)
}

// TestTooManyConnections: when Telegram refuses a connection because the bot has too many
// connections, the bot closes half of them. It opens the next one after 1 s. After each further
// refusal it waits twice as long, up to a minute.
func TestTooManyConnections(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 150_000}}, func(t *testing.T, w *testTelegram) {
		var d dialLog
		var refusals []time.Time
		p := w.connectedPool(1, func(o *telegram.Options) {
			d.record(o)
			o.Log = slog.New(refusalLog{o.Log.Handler(), new(sync.Mutex), &refusals})
		})
		l := w.startLoad(p, 2, teleplay.Urgent)
		waitWithin(t, 10*time.Second, "4 lanes", func() bool { return p.Stats().Lanes == 4 })
		w.control("PATCH", "/limits", jsonObject{"connections_per_account": 4}, nil)
		waitWithin(t, 10*time.Second, "half of the lanes to close", func() bool { return p.Stats().Lanes == 2 })
		time.Sleep(4 * time.Minute)
		l.stop()
		wait := time.Second
		for _, at := range refusals {
			next := d.between(at.Add(time.Millisecond), time.Now())
			if len(next) == 0 {
				break
			}
			if gap := next[0].Sub(at); gap < wait || gap > wait+time.Second {
				t.Errorf("the bot opened its next connection %v after Telegram had refused one, want %v", gap, wait)
			}
			wait = min(2*wait, time.Minute)
		}
		if len(refusals) < 6 || wait != time.Minute {
			t.Errorf("Telegram refused %d connections, want at least 6; the next wait is %v, want a minute", len(refusals), wait)
		}
		if n := l.errors.Load(); n != 0 {
			t.Errorf("%d fetches of the readers failed, want none", n)
		}
	})
}

// TestRefusalPausesAllBots: Telegram counts the new connections of all bots together. After
// Telegram has refused a connection, all bots wait before one of them tries again.
func TestRefusalPausesAllBots(t *testing.T) {
	inBubble(t, fake.Options{Bots: 5}, func(t *testing.T, w *testTelegram) {
		var d dialLog
		w.connectedPool(4, d.record)
		w.control("PATCH", "/limits", jsonObject{"connect": jsonObject{"connections": 1, "per": "2m"}}, nil)
		start := time.Now()
		w.control("POST", "/connections/reset", jsonObject{}, nil)
		time.Sleep(time.Minute)
		if n := len(d.between(start.Add(time.Second), time.Now())); n < 3 || n > 8 {
			t.Errorf("all bots together tried to connect %d times in the minute after the first refusal, want 3 to 8 times", n)
		}
	})
}

// TestLostResponses: nine responses of Telegram are lost, more than the pool has connections. Each
// lost response delays its own chunk by 15 s, but no later chunk.
func TestLostResponses(t *testing.T) {
	for name, c := range testVariants(map[string]struct{ helpers, lanes int }{"one lane": {1, 1}, "two by two": {2, 2}}, "two by two") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: c.helpers + 1, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(c.helpers, withLanes(c.lanes))
				message := w.warmFilm(p)
				next := uint16(8)
				read := func(u teleplay.Urgency) time.Duration {
					t.Helper()
					next++
					return timedFetch(t, p, message, next, u).whole
				}
				for i := range 9 {
					w.addFault(jsonObject{"method": "upload.getFile", "count": 1, "do": jsonObject{"drop": true}})
					if d := read(teleplay.ReadAhead); d < 15*time.Second || d > 16*time.Second {
						t.Errorf("the chunk whose response %d was lost was complete after %v, want about 15 s", i, d)
					}
					time.Sleep(time.Minute)
					if d := read(teleplay.ReadAhead); d > time.Second {
						t.Errorf("a minute after response %d was lost, a read-ahead chunk was complete after %v, want at most 1 s", i, d)
					}
					if d := read(teleplay.Urgent); d > time.Second {
						t.Errorf("a minute after response %d was lost, an urgent chunk was complete after %v, want at most 1 s", i, d)
					}
				}
				if n := p.Stats(); n.TimedOut != 9 || n.Lanes != c.helpers*c.lanes {
					t.Errorf("%d requests timed out, want 9; the pool has %d connections, want all", n.TimedOut, n.Lanes)
				}
			})
		})
	}
}

// TestServerErrorsOfOneHelper: if Telegram responds to one helper bot only with internal errors,
// the other helper bot delivers the read-ahead chunks.
func TestServerErrorsOfOneHelper(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, withLanes(2))
		message := w.warmFilm(p)
		failing := w.info.Bots[1].ID
		w.addFault(jsonObject{"method": "upload.getFile", "account": failing, "count": 0, "do": errorFault(500, "INTERNAL")})
		for i := range uint16(20) {
			if s := timedFetch(t, p, message, 20+i, teleplay.ReadAhead); s.whole > 2*time.Second {
				t.Errorf("read-ahead chunk %d was complete after %v, want at most 2 s", i, s.whole)
			}
		}
		if n := errorCounts(p, failing); n["trouble"] == 0 {
			t.Errorf("the failing helper bot got no internal error of Telegram, so the test proves nothing; its errors are %v", n)
		}
	})
}

// TestLoginMissingAtDataCentre: the data centre of a file forgets a bot's login, but not its auth
// key. The bot copies its login from its home data centre once, and the fetch does not fail.
func TestLoginMissingAtDataCentre(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, withLanes(2))
		media := syntheticFile(1, filmSize)
		media["dc"] = 4
		message := w.storeFiles(media)[0]
		for i := range uint16(4) {
			if err := readChunk(p, message, i, filmSize); err != nil {
				t.Fatal(err)
			}
		}
		if n := len(w.calls("auth.importAuthorization")); n != 0 {
			t.Fatalf("the bot copied its login to another data centre %d times before the login was forgotten, want never", n)
		}
		w.control("POST", "/sessions/revoke", jsonObject{"dc": 4, "account": w.info.Bots[1].ID, "error": "AUTH_KEY_UNREGISTERED"}, nil)
		if s := timedFetch(t, p, message, 10, teleplay.Urgent); s.first > 500*time.Millisecond {
			t.Errorf("the first byte arrived after %v although the login had to be copied, want at most 500 ms", s.first)
		}
		if n, m := len(w.calls("auth.exportAuthorization")), len(w.calls("auth.importAuthorization")); n != 1 || m != 1 {
			t.Errorf("the bot exported its login %d times and imported it %d times, want once each", n, m)
		}
		if n := w.totals(); n.Exchanges != 0 || n.Logins != 0 {
			t.Errorf("the fake Telegram counted %+v, want no login and no new auth key", n)
		}
	})
}

// TestLaneRefusedOnceAnHour: Telegram refuses a connection once an hour, because the bot has too
// many connections. A refusal an hour ago does not increase the wait before the bot opens new
// connections.
func TestLaneRefusedOnceAnHour(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, Network: fake.Shape{RTT: 50 * time.Millisecond, Rate: 1_000_000}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, withLanes(4))
		for round := range 4 {
			l := w.startLoad(p, 6, teleplay.ReadAhead)
			w.addFault(jsonObject{"method": "upload.getFile", "count": 1, "do": jsonObject{"transport": -429}})
			waitWithin(t, time.Second, "a lane to close", func() bool { return p.Stats().Lanes < 4 })
			start := time.Now()
			waitWithin(t, time.Minute, "4 lanes", func() bool { return p.Stats().Lanes == 4 })
			if d := time.Since(start); d < 900*time.Millisecond || d > 4*time.Second {
				t.Errorf("after refusal %d the bot had all its connections again after %v, want 0.9 to 4 s", round, d)
			}
			l.stop()
			if n := l.errors.Load(); n != 0 {
				t.Errorf("%d fetches of the readers failed, want none", n)
			}
			time.Sleep(time.Hour)
		}
	})
}
