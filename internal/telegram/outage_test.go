package telegram_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// dialLog records when a client tried to connect, and to which addresses.
type dialLog struct {
	mu      sync.Mutex
	at      []time.Time
	address []string
}

func (d *dialLog) record(o *telegram.Options) {
	dial := o.Dial
	o.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
		d.mu.Lock()
		d.at, d.address = append(d.at, time.Now()), append(d.address, address)
		d.mu.Unlock()
		return dial(ctx, network, address)
	}
}

// between returns the times of all attempts to connect in the given period, in order.
func (d *dialLog) between(from, to time.Time) (list []time.Time) {
	for _, attempts := range d.byAddress(from, to) {
		list = append(list, attempts...)
	}
	slices.SortFunc(list, time.Time.Compare)
	return list
}

// byAddress returns, for each address, the times of all attempts to connect to it in the given
// period.
func (d *dialLog) byAddress(from, to time.Time) map[string][]time.Time {
	d.mu.Lock()
	defer d.mu.Unlock()
	attempts := map[string][]time.Time{}
	for i, t := range d.at {
		if !t.Before(from) && t.Before(to) {
			attempts[d.address[i]] = append(attempts[d.address[i]], t)
		}
	}
	return attempts
}

// checkGaps fails the test if the client tried to connect to the same address twice within a
// second.
func checkGaps(t *testing.T, attempts map[string][]time.Time) {
	t.Helper()
	for address, list := range attempts {
		for i, at := range list[1:] {
			if gap := at.Sub(list[i]); gap < time.Second {
				t.Errorf("the client tried to connect to %s %v after its previous attempt, want at least 1 s", address, gap)
			}
		}
	}
}

// TestDataCentreDown: one or both data centres of Telegram refuse connections or do not respond for
// a minute. In this time Fetch returns an error within 10 s, and the bot tries to connect to each
// address at most once a second. Downloads work again at most 5 s after the data centres are
// available again.
func TestDataCentreDown(t *testing.T) {
	for name, c := range map[string]struct {
		how string
		dcs []int
	}{
		"refuses":         {"refuse", []int{2}},
		"both refuse":     {"refuse", []int{2, 4}},
		"black hole":      {"blackhole", []int{2}},
		"two black holes": {"blackhole", []int{2, 4}},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: fake.Shape{RTT: 20 * time.Millisecond}}, func(t *testing.T, w *testTelegram) {
				var d dialLog
				p := w.connectedPool(1, d.record)
				const size = 64 * mib
				var messages []int32
				for _, dc := range []int{2, 4} {
					media := syntheticFile(1, size)
					media["dc"] = dc
					messages = append(messages, w.storeFiles(media)...)
				}
				next := uint16(0)
				read := func() error {
					var err error
					next++
					for i := range c.dcs {
						err = errors.Join(err, readChunk(p, messages[i], next, size))
					}
					return err
				}
				if err := read(); err != nil {
					t.Fatal(err)
				}
				time.Sleep(2 * time.Second)
				before := p.Stats().Lanes
				down := time.Now()
				up := down.Add(time.Minute)
				for _, dc := range c.dcs {
					w.control("PUT", fmt.Sprint("/dcs/", dc), jsonObject{"up": false, "how": c.how, "for": "60s"}, nil)
				}
				for range 3 {
					for i := range c.dcs {
						start := time.Now()
						next++
						err := readChunk(p, messages[i], next, size)
						var e *teleplay.Error
						if !errors.As(err, &e) || e.Code != "upstream_timeout" || !errors.Is(err, teleplay.ErrUnavailable) {
							t.Errorf("Fetch returned error %v while the data centre was down, want upstream_timeout", err)
						}
						if took := time.Since(start); took > 10*time.Second {
							t.Errorf("Fetch returned its error after %v while the data centre was down, want at most 10 s", took)
						}
					}
				}
				time.Sleep(time.Until(up))
				checkGaps(t, d.byAddress(down.Add(time.Millisecond), up))
				if n := len(d.between(down, up)); n < 5 {
					t.Errorf("the bot tried to connect only %d times while the data centre was down for a minute, want at least 5", n)
				}
				waitWithin(t, 5*time.Second, "a successful download", func() bool { return read() == nil })
				if back := time.Since(up); back > 5*time.Second {
					t.Errorf("downloads worked again %v after the data centre was available, want at most 5 s", back)
				}
				time.Sleep(10 * time.Second)
				if n := p.Stats().Lanes; n < before {
					t.Errorf("the bot has %d connections after the outage, want at least the %d that it had before", n, before)
				}
				if n := w.totals(); n.Exchanges != 0 || n.Logins != 0 {
					t.Errorf("the fake Telegram counted %+v, want no login and no new auth key", n)
				}
			})
		})
	}
}

// TestManyBotsConnect: many bots connect at the start and after an outage. They need more
// connections than Telegram accepts in a short time, but open them so slowly that Telegram refuses
// none.
func TestManyBotsConnect(t *testing.T) {
	const helpers = 16
	o := fake.Options{Bots: helpers + 1, RealisticAddresses: true, Limits: fake.Limits{Connect: fake.ConnectLimit{Connections: 30}}}
	inBubble(t, o, func(t *testing.T, w *testTelegram) {
		var log logLines
		p := w.connectedPool(helpers, func(o *telegram.Options) {
			o.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
		})
		allConnected := func() bool { return p.Stats().Lanes == 2*helpers }
		waitWithin(t, 15*time.Second, "all lanes to connect", allConnected)
		time.Sleep(10 * time.Second)
		w.control("PUT", "/dcs/2", jsonObject{"up": false, "how": "refuse", "for": "20s"}, nil)
		time.Sleep(20 * time.Second)
		waitWithin(t, 25*time.Second, "all lanes to connect again", allConnected)
		if n := log.count("transport flood"); n != 0 {
			t.Errorf("Telegram refused %d connections because too many were opened in a short time, want none", n)
		}
	})
}

// TestHalfOpenConnection: nothing arrives any more over the connections of one bot, although they
// are open. Its parts are requested from another bot after at most 5 s, and the bot replaces its
// connections after about 20 s.
func TestHalfOpenConnection(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 5_000_000}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, nil)
		const size = 64 * mib
		message := w.storeFiles(syntheticFile(1, size))[0]
		for i := range uint16(4) {
			if err := readChunk(p, message, i, size); err != nil {
				t.Fatal(err)
			}
		}
		stalled := w.info.Bots[1].ID
		start := time.Now()
		w.control("POST", "/connections/stall", jsonObject{"account": stalled, "for": "10m"}, nil)
		for i := range uint16(6) {
			readStart := time.Now()
			if err := readChunk(p, message, 10+i, size); err != nil {
				t.Errorf("fetching chunk %d failed: %v", 10+i, err)
			}
			if d := time.Since(readStart); d > 5500*time.Millisecond {
				t.Errorf("fetching chunk %d took %v while one bot's connections were dead, want at most 5.5 s", 10+i, d)
			}
		}
		time.Sleep(time.Until(start.Add(20 * time.Second)))
		// The bot calls help.getConfig first on each new connection.
		waitWithin(t, 5*time.Second, "the bot to reconnect", func() bool { return len(w.callsSince("help.getConfig", stalled, start)) > 0 })
		time.Sleep(time.Second)
		var all sync.WaitGroup
		for i := range uint16(16) {
			all.Go(func() {
				if err := readChunk(p, message, 30+i, size); err != nil {
					t.Error(err)
				}
			})
		}
		all.Wait()
		if n := len(w.callsSince("upload.getFile", stalled, start.Add(20*time.Second))); n == 0 {
			t.Error("the bot sent no file requests after it had replaced its dead connections, want at least one")
		}
	})
}

// TestHalfOpenIdleConnection: if nothing arrives any more over a connection, the bot replaces it
// within about 20 s, also when the bot sends no requests.
func TestHalfOpenIdleConnection(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var d dialLog
		w.connectedPool(1, d.record)
		time.Sleep(30 * time.Second)
		start := time.Now()
		w.control("POST", "/connections/stall", jsonObject{"for": "10m"}, nil)
		time.Sleep(21 * time.Second)
		if n := d.between(start, start.Add(20500*time.Millisecond)); len(n) == 0 {
			t.Error("the bot opened no new connection within 20.5 s after its connection had died, want one")
		}
	})
}

// TestDownloadAcrossLostConnections: a file is downloaded correctly while all connections to
// Telegram break again and again.
func TestDownloadAcrossLostConnections(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 3, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		const size, seed = 8 * mib, 12
		p := w.connectedPool(2, nil)
		message := w.storeFiles(syntheticFile(seed, size))[0]
		var resets sync.WaitGroup
		defer resets.Wait()
		resets.Go(func() {
			for range 8 {
				w.control("POST", "/connections/reset", jsonObject{}, nil)
				time.Sleep(170 * time.Millisecond)
			}
		})
		if got, want := hashFile(t, p, message, seed, size); got != want {
			t.Errorf("the file that was downloaded over breaking connections has hash %s, want %s", got, want)
		}
	})
}
