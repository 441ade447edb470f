package simulated_test

import (
	"bytes"
	"context"
	"crypto/rsa"
	"encoding/json"
	"errors"
	"io"
	"net/http/httptest"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// floodFixture is a fake Telegram in memory and an engine that reads files with two bots. Tests use
// it to see what viewers notice when Telegram rate-limits the bots (FLOOD_WAIT) or does not
// respond. They run with the fake clock of package synctest.
type floodFixture struct {
	t      *testing.T
	server *fake.Server
	engine *node.Engine
}

func newFloodFixture(t *testing.T) *floodFixture {
	t.Helper()
	server, err := fake.New(fake.Options{Memory: true, Bots: 3, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 1_000_000}})
	if err != nil {
		t.Fatal(err)
	}
	s := &floodFixture{t: t, server: server}
	inBackground(t, server.Run)
	<-server.Ready()
	var info fakeInfo
	s.control("GET", "/info", "", &info)
	keys, err := telegram.OpenKeys(filepath.Join(t.TempDir(), "telegram.keys"), [][]byte{make([]byte, 32)}, config.KeyStoreName)
	if err != nil {
		t.Fatal(err)
	}
	var tokens []string
	for _, b := range info.Bots[1:] {
		tokens = append(tokens, b.Token)
		for _, dc := range []int{2, 4} {
			value, salt, err := server.Key(b.ID, dc)
			if err == nil {
				err = keys.Put(b.ID, dc, telegram.Key{Value: value, Salt: salt, Home: dc == 2})
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	pool := telegram.NewPool(telegram.Options{
		APIID: 1, APIHash: "fake", Channel: info.Channels[0].Peer, DC: "2=" + server.Addr(2),
		PublicKeys: []*rsa.PublicKey{server.PublicKey()}, Keys: keys, Dial: server.Dial,
	}, tokens)
	inBackground(t, pool.Run)
	chunks := cache.Open(cache.Options{Memory: 64 << 20})
	t.Cleanup(chunks.Close)
	s.engine = node.New(node.Options{Source: pool, Cache: chunks, MemoryBudget: 64 << 20, ReadAhead: 4})
	t.Cleanup(s.engine.Close)
	time.Sleep(3 * time.Second)
	return s
}

type fakeInfo struct {
	Bots []struct {
		ID    int64
		Token string
	}
	Channels []struct {
		ID   int64
		Peer int64 `json:"peer_id"`
	}
}

func inBackground(t *testing.T, run func(context.Context) error) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func (f *floodFixture) control(method, path, body string, into any) {
	f.t.Helper()
	response := httptest.NewRecorder()
	f.server.Handler().ServeHTTP(response, httptest.NewRequestWithContext(f.t.Context(), method, "http://127.0.0.1/v1"+path, strings.NewReader(body)))
	if response.Code/100 != 2 {
		f.t.Fatalf("the request %s %s to the fake Telegram failed: %s", method, path, response.Body)
	}
	if into != nil {
		if err := json.Unmarshal(response.Body.Bytes(), into); err != nil {
			f.t.Fatal(err)
		}
	}
}

// addFilm adds a film to the storage channel. The content of the film is computed from seed.
func (f *floodFixture) addFilm(seed uint32, size int64) teleplay.File {
	f.t.Helper()
	var out struct{ Messages []struct{ ID int32 } }
	f.control("POST", "/channels/1700000001/messages", `{"items":[{"media":{"kind":"document","dc":2,"source":{"seed":`+
		strconv.Itoa(int(seed))+`,"size":`+strconv.FormatInt(size, 10)+`}}}]}`, &out)
	return teleplay.File{Message: out.Messages[0].ID, Size: size}
}

// floodAllBots makes the next download request of each bot fail with FLOOD_WAIT: Telegram tells the
// bot to wait for this number of seconds.
func (f *floodFixture) floodAllBots(wait string) {
	for _, bot := range []string{"7000002", "7000003"} {
		f.control("POST", "/faults", `{"method":"upload.getFile","account":`+bot+`,"do":{"error":{"code":420,"message":"FLOOD_WAIT_`+wait+`"}}}`, nil)
	}
}

func (f *floodFixture) requestCount() int {
	var out struct {
		Accounts map[string]struct {
			Methods map[string]struct{ Calls int }
		}
	}
	f.control("GET", "/stats", "", &out)
	n := 0
	for _, response := range out.Accounts {
		n += response.Methods["upload.getFile"].Calls
	}
	return n
}

// checkingWriter compares the written bytes with a film and measures the longest wait between two
// writes.
type checkingWriter struct {
	want        io.Reader
	n           int64
	last        time.Time
	longestWait time.Duration
	wrongBytes  bool
}

func (w *checkingWriter) Write(b []byte) (int, error) {
	want := make([]byte, len(b))
	_, err := io.ReadFull(w.want, want)
	w.wrongBytes = w.wrongBytes || err != nil || !bytes.Equal(b, want)
	now := time.Now()
	if w.n > 0 {
		w.longestWait = max(w.longestWait, now.Sub(w.last))
	}
	w.n, w.last = w.n+int64(len(b)), now
	return len(b), nil
}

// readFilm reads a whole film and checks its bytes.
func (f *floodFixture) readFilm(file teleplay.File, seed uint32) (*checkingWriter, error) {
	r := f.engine.Open(file, teleplay.Range{Length: file.Size})
	defer r.Close()
	v := &checkingWriter{want: &proctest.SyntheticReader{Seed: seed, End: file.Size}}
	_, err := r.WriteTo(v)
	if v.wrongBytes {
		f.t.Error("reading the film from the node returned wrong bytes, want the bytes that were sent to the bot")
	}
	return v, err
}

// TestAllBotsFlooded makes Telegram rate-limit all bots. Cached films must play. A new film and one that
// already plays must continue after a rate limit of 20 s, and must end with an error during one of 60 s:
// the new one before its first byte, with the time to wait. Meanwhile the bots must send no download requests.
func TestAllBotsFlooded(t *testing.T) {
	for _, c := range []struct {
		wait  string
		plays bool
	}{{"20", true}, {"60", false}} {
		t.Run(c.wait, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newFloodFixture(t)
				cached, newFilm, running := s.addFilm(1, 2<<20), s.addFilm(2, 2<<20), s.addFilm(3, 48<<20)
				if _, err := s.readFilm(cached, 1); err != nil {
					t.Fatal(err)
				}
				type end struct {
					v   *checkingWriter
					err error
				}
				ended := make(chan end, 1)
				go func() {
					v, err := s.readFilm(running, 3)
					ended <- end{v, err}
				}()
				time.Sleep(4 * time.Second)
				s.floodAllBots(c.wait)
				started := time.Now()
				time.Sleep(5 * time.Second) // by now both bots have received the error FLOOD_WAIT
				before := s.requestCount()
				if _, err := s.readFilm(cached, 1); err != nil || time.Since(started) > 5*time.Second {
					t.Errorf("while all bots are rate-limited, a cached film returned the error %v after %v", err, time.Since(started))
				}
				ready := make(chan error, 1)
				go func() {
					r := s.engine.Open(newFilm, teleplay.Range{Length: newFilm.Size})
					defer r.Close()
					ready <- r.Ready(t.Context())
				}()
				time.Sleep(12 * time.Second)
				if n := s.requestCount() - before; n != 0 {
					t.Errorf("the bots sent %d download requests while they were rate-limited", n)
				}
				err := <-ready
				e, _ := errors.AsType[*teleplay.Error](err)
				saysWhenToRetry := e != nil && e.Code == "upstream_busy" && e.Retry >= 55*time.Second && e.Retry <= 66*time.Second
				if (c.plays && err != nil) || (!c.plays && !saysWhenToRetry) {
					t.Errorf("while all bots are rate-limited for %s s, a new film returned %#v", c.wait, e)
				}
				got := <-ended
				if got.v.longestWait > 30*time.Second || (got.err == nil) != c.plays || c.plays != (got.v.n == running.Size) {
					t.Errorf("the running film got %d bytes, waited up to %v and ended with the error %v", got.v.n, got.v.longestWait, got.err)
				}
				if c.plays && got.v.longestWait < 10*time.Second {
					t.Errorf("the running film waited only %v, so the rate limit did not affect it", got.v.longestWait)
				}
				time.Sleep(time.Until(started.Add(70 * time.Second)))
				if _, err := s.readFilm(newFilm, 2); err != nil {
					t.Errorf("after the rate limit the new film does not play: %v", err)
				}
			})
		})
	}
}

// TestTelegramDown makes Telegram unreachable for 20 s. Cached films must play, a new film must
// fail within 10 s, and a film that already plays must continue when Telegram responds again.
func TestTelegramDown(t *testing.T) {
	t.Parallel()
	for _, how := range []string{"refuse", "blackhole"} {
		t.Run(how, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newFloodFixture(t)
				cached, newFilm, running := s.addFilm(1, 2<<20), s.addFilm(2, 2<<20), s.addFilm(3, 48<<20)
				if _, err := s.readFilm(cached, 1); err != nil {
					t.Fatal(err)
				}
				ended := make(chan error, 1)
				go func() {
					_, err := s.readFilm(running, 3)
					ended <- err
				}()
				time.Sleep(4 * time.Second)
				s.control("PUT", "/dcs/2", `{"up":false,"how":"`+how+`","for":"20s"}`, nil)
				started := time.Now()
				if _, err := s.readFilm(cached, 1); err != nil || time.Since(started) > 0 {
					t.Errorf("without Telegram, a cached film returned the error %v after %v", err, time.Since(started))
				}
				r := s.engine.Open(newFilm, teleplay.Range{Length: newFilm.Size})
				err := r.Ready(t.Context())
				r.Close()
				var e *teleplay.Error
				if !errors.As(err, &e) || e.Code != "upstream_timeout" || time.Since(started) > 10*time.Second {
					t.Errorf("without Telegram, a new film returned %v after %v, want upstream_timeout within 10 s", err, time.Since(started))
				}
				if err := <-ended; err != nil {
					t.Errorf("the running film did not continue when Telegram was back: %v", err)
				}
			})
		})
	}
}
