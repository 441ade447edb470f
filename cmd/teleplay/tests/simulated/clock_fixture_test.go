package simulated_test

import (
	"bytes"
	"context"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// clockFixture is a fake Telegram, a pool of bots and an engine that reads files, in one process
// and without sockets. Tests use it with the fake clock of package synctest.
type clockFixture struct {
	t      *testing.T
	fake   *fake.Server
	pool   *telegram.Pool
	engine *node.Engine
	bots   []int64
}

// newClockFixture must be called inside synctest.Test. All bots except the first one download
// films, each over the given number of lanes (connections).
func newClockFixture(t *testing.T, o fake.Options, lanes int) *clockFixture {
	t.Helper()
	o.Memory = true
	server, err := fake.New(o)
	if err != nil {
		t.Fatal(err)
	}
	b := &clockFixture{t: t, fake: server}
	b.run("fake Telegram", server.Run)
	<-server.Ready()
	var info struct {
		Bots []struct {
			ID    int64
			Token string
		}
		Channels []struct {
			Peer int64 `json:"peer_id"`
		}
	}
	b.control("GET", "/info", nil, &info)
	keys, err := telegram.OpenKeys(filepath.Join(t.TempDir(), "telegram.keys"), [][]byte{bytes.Repeat([]byte{7}, 32)}, config.KeyStoreName)
	if err != nil {
		t.Fatal(err)
	}
	var tokens []string
	for _, bot := range info.Bots {
		b.bots = append(b.bots, bot.ID)
		tokens = append(tokens, bot.Token)
		value, salt, err := server.Key(bot.ID, 2)
		if err != nil {
			t.Fatal(err)
		}
		if err := keys.Put(bot.ID, 2, telegram.Key{Value: value, Salt: salt, Home: true}); err != nil {
			t.Fatal(err)
		}
	}
	b.pool = telegram.NewPool(telegram.Options{
		APIID: 1, APIHash: "fake", Channel: info.Channels[0].Peer, Keys: keys, Dial: server.Dial,
		DC: "2=" + server.Addr(2), PublicKeys: []*rsa.PublicKey{server.PublicKey()}, Lanes: lanes, MaxLanes: lanes,
		Log: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn})),
	}, tokens[1:])
	b.run("pool", b.pool.Run)
	chunks := cache.Open(cache.Options{Memory: 64 << 20})
	b.engine = node.New(node.Options{Source: b.pool, Cache: chunks, ReadAhead: node.ReadAheadPerBot * len(tokens[1:])})
	t.Cleanup(func() { b.engine.Close(); chunks.Close() })
	return b
}

// run runs the function work in the background until the test ends.
func (f *clockFixture) run(name string, work func(context.Context) error) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- work(ctx) }()
	f.t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			f.t.Errorf("%s ended with the error %v", name, err)
		}
	})
}

// control sends a request to the fake Telegram's control API and decodes the response into the
// variable into, which may be nil.
func (f *clockFixture) control(method, path string, body, into any) {
	f.t.Helper()
	var in bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&in).Encode(body); err != nil {
			f.t.Fatal(err)
		}
	}
	response := httptest.NewRecorder()
	f.fake.Handler().ServeHTTP(response, httptest.NewRequestWithContext(f.t.Context(), method, "http://127.0.0.1/v1"+path, &in))
	if response.Code/100 != 2 {
		f.t.Fatalf("the request %s %s to the fake Telegram failed: %d %s", method, path, response.Code, response.Body)
	}
	if into != nil {
		if err := json.Unmarshal(response.Body.Bytes(), into); err != nil {
			f.t.Fatal(err)
		}
	}
}

// addFilm adds a file to the storage channel. The content of the file is computed from seed.
func (f *clockFixture) addFilm(seed uint32, size int64) teleplay.File {
	f.t.Helper()
	var response struct{ Messages []struct{ ID int32 } }
	f.control("POST", "/channels/1700000001/messages", map[string]any{"items": []any{map[string]any{
		"media": map[string]any{"kind": "document", "dc": 2, "source": map[string]any{"seed": seed, "size": size}},
	}}}, &response)
	return teleplay.File{Message: response.Messages[0].ID, Size: size}
}

// fetchedRanges returns the ranges of files that the bots have downloaded from the fake Telegram.
func (f *clockFixture) fetchedRanges() (list []proctest.FetchedRange) {
	f.t.Helper()
	for after := int64(0); ; {
		var out struct {
			Calls []struct {
				Seq    int64
				Result string
				Args   proctest.FetchedRange
			}
		}
		f.control("GET", fmt.Sprintf("/calls?method=upload.getFile&after=%d", after), nil, &out)
		if len(out.Calls) == 0 {
			return list
		}
		for _, c := range out.Calls {
			if after = c.Seq; c.Result == "ok" {
				list = append(list, c.Args)
			}
		}
	}
}

// getFileStats says how often one bot has called upload.getFile, and which errors it got. The fake
// Telegram has counted this.
type getFileStats struct {
	Calls  int64
	Errors map[string]int64
}

func (f *clockFixture) getFileCounts() map[int64]getFileStats {
	f.t.Helper()
	var response struct {
		Accounts map[int64]struct{ Methods map[string]getFileStats }
	}
	f.control("GET", "/stats", nil, &response)
	out := map[int64]getFileStats{}
	for id, response := range response.Accounts {
		out[id] = response.Methods["upload.getFile"]
	}
	return out
}

// readFor reads a film at full speed for the duration d, or to its end, and checks every byte. It
// returns the time until the first byte, the longest time between two reads after that, and the
// number of bytes.
func (f *clockFixture) readFor(file teleplay.File, seed uint32, d time.Duration) (first, gap time.Duration, n int64) {
	f.t.Helper()
	r := f.engine.Open(file, teleplay.Range{Length: file.Size})
	defer r.Close()
	started := time.Now()
	buf, want := make([]byte, 256<<10), make([]byte, 256<<10)
	for last := started; time.Since(started) < d && n < file.Size; {
		got, err := r.Read(buf)
		if err != nil {
			f.t.Fatalf("after %v and %d bytes the film could not be read: %v", time.Since(started), n, err)
		}
		now := time.Now()
		if n == 0 {
			first = now.Sub(started)
		} else {
			gap = max(gap, now.Sub(last))
		}
		last = now
		proctest.FillSynthetic(want[:got], seed, n)
		if !bytes.Equal(buf[:got], want[:got]) {
			f.t.Fatalf("wrong bytes after byte %d of the film", n)
		}
		n += int64(got)
	}
	return first, gap, n
}
