package telegram_test

import (
	"context"
	"net"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestBlockedMediaAddresses: if a data centre does not respond at its address for media, the bot
// downloads files over the data centre's other address.
func TestBlockedMediaAddresses(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var info struct {
			DCs []struct {
				ID    int
				Addr  string
				Media bool `json:"media_only"`
			}
		}
		w.control("GET", "/info", nil, &info)
		blocked := map[string]bool{}
		media := syntheticFile(3, mib)
		for _, d := range info.DCs {
			if d.Media {
				blocked[d.Addr], media["dc"] = true, d.ID
			}
		}
		message := w.storeFiles(media)[0]
		var tries atomic.Int32
		p := w.connectedPool(1, func(o *telegram.Options) {
			o.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
				if blocked[address] {
					tries.Add(1)
					<-ctx.Done()
					return nil, ctx.Err()
				}
				return w.server.Dial(ctx, network, address)
			}
		})
		if err := readChunk(p, message, 0, mib); err != nil {
			t.Error(err)
		}
		if n := tries.Load(); media["dc"] != w.info.Bots[1].DC && n != 1 {
			t.Errorf("the bot tried to connect to the blocked address for media %d times, want once", n)
		}
	})
}

// TestOneIPVersionAtATime: Telegram's data centres have IPv4 and IPv6 addresses, and in every
// second round of this test IPv4 fails. A bot never connects to one data centre over both IP
// versions at once, because Telegram would then no longer accept its auth key.
func TestOneIPVersionAtATime(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, RealisticAddresses: true}, func(t *testing.T, w *testTelegram) {
		var ipv4Down atomic.Bool
		p := w.connectedPool(1, func(o *telegram.Options) {
			withLanes(4)(o)
			o.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
				if ipv4Down.Load() && !strings.HasPrefix(address, "[") {
					return nil, syscall.ECONNREFUSED
				}
				return w.server.Dial(ctx, network, address)
			}
		})
		const size = 64 * mib
		var messages []int32
		for _, dc := range []int{2, 4} {
			media := syntheticFile(1, size)
			media["dc"] = dc
			messages = append(messages, w.storeFiles(media)...)
		}
		for round := range uint16(8) {
			ipv4Down.Store(round%2 == 1)
			w.control("POST", "/connections/reset", jsonObject{}, nil)
			for _, message := range messages {
				waitWithin(t, time.Minute, "a successful download", func() bool { return readChunk(p, message, round, size) == nil })
			}
			time.Sleep(5 * time.Second)
			for _, message := range messages {
				if err := readChunk(p, message, 10+round, size); err != nil {
					t.Error(err)
				}
			}
		}
		if n := w.totals(); n.Exchanges != 0 || n.Logins != 0 || errorCounts(p, w.info.Bots[1].ID)["duplicated"] != 0 {
			t.Errorf("the fake Telegram counted %+v, want no login and no new auth key; the bot's errors are %v, want none of the kind duplicated",
				n, errorCounts(p, w.info.Bots[1].ID))
		}
	})
}

// TestLostIPVersion: the network stops delivering packets to and from IPv4 addresses. The bots connect
// over IPv6 as soon as Telegram has closed the old connections, and keep their auth keys.
func TestLostIPVersion(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3, RealisticAddresses: true}, func(t *testing.T, w *testTelegram) {
		var ipv4Lost atomic.Bool
		p := w.connectedPool(2, func(o *telegram.Options) {
			withLanes(1)(o)
			o.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
				if ipv4Lost.Load() && !strings.HasPrefix(address, "[") {
					<-ctx.Done()
					return nil, ctx.Err()
				}
				return w.server.Dial(ctx, network, address)
			}
		})
		time.Sleep(10 * time.Second)
		ipv4Lost.Store(true)
		w.control("POST", "/connections/stall", jsonObject{"for": "10m"}, nil)
		time.Sleep(20 * time.Second)
		waitWithin(t, 45*time.Second, "both bots to connect", func() bool { return p.Stats().Lanes == 2 })
		time.Sleep(time.Minute)
		if n := w.totals(); n.Exchanges != 0 || n.Logins != 0 || p.Stats().Lanes != 2 {
			t.Errorf("the bots have %d connections, want 2; the fake Telegram counted %+v, want no login and no new auth key", p.Stats().Lanes, n)
		}
	})
}

// TestMediaAddressesAtHome: a bot's first connection to its home data centre can carry all kinds of
// requests. The other connections there only download files, and use the data centre's address for
// media.
func TestMediaAddressesAtHome(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		var bot struct {
			ID    int64
			Token string
		}
		w.control("POST", "/bots", jsonObject{"dc": 4, "channel_role": "admin"}, &bot)
		value, salt, err := w.server.Key(bot.ID, 4)
		if err != nil {
			t.Fatal(err)
		}
		var d dialLog
		o := w.options(openKeys(t, filepath.Join(t.TempDir(), "telegram.keys")))
		if err := o.Keys.Put(bot.ID, 4, telegram.Key{Value: value, Salt: salt, Home: true}); err != nil {
			t.Fatal(err)
		}
		o.DC = "4=" + w.server.Addr(4)
		withLanes(3)(&o)
		d.record(&o)
		p := telegram.NewPool(o, []string{bot.Token})
		runInBackground(t, "pool", p.Run)
		start := time.Now()
		time.Sleep(3 * time.Second)
		if n, all := len(d.byAddress(start, time.Now())[w.server.Addr(4)]), p.Stats().Lanes; n != 1 || all != 3 {
			t.Errorf("%d of the bot's %d connections use the data centre's main address, want 1 of 3", n, all)
		}
		media := syntheticFile(1, mib)
		media["dc"] = 4
		if err := readChunk(p, w.storeFiles(media)[0], 0, mib); err != nil {
			t.Error(err)
		}
	})
}

// hangingConn is a connection whose writes do not return while hang is true, as if the other side
// had stopped reading.
type hangingConn struct {
	net.Conn
	hang   *atomic.Bool
	closed chan struct{}
	once   *sync.Once
}

func (c hangingConn) Write(b []byte) (int, error) {
	if c.hang.Load() {
		<-c.closed
		return 0, net.ErrClosed
	}
	return c.Conn.Write(b)
}

func (c hangingConn) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.Conn.Close()
}

// TestHangingWrite: Pool.Run returns when its context ends, although a write to a connection hangs.
func TestHangingWrite(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 2})
	var hang atomic.Bool
	o := w.options(w.keys(2))
	o.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := (&net.Dialer{}).DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return hangingConn{c, &hang, make(chan struct{}), new(sync.Once)}, nil
	}
	p := telegram.NewPool(o, w.tokens(1, 2))
	stop := runInBackground(t, "pool", p.Run)
	message := w.storeFiles(syntheticFile(1, 2*mib))[0]
	if _, err := fetch(t.Context(), p, teleplay.ChunkID{Message: message}, 2*mib, 0); err != nil {
		t.Fatal(err)
	}
	hang.Store(true)
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	if _, err := fetch(ctx, p, teleplay.ChunkID{Message: message, Index: 1}, 2*mib, 0); err == nil {
		t.Error("Fetch succeeded over a connection whose writes hang, want an error")
	}
	stop() // stop fails the test if Pool.Run does not return
}
