package telegram_test

import (
	"bytes"
	"context"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testTelegram is a fake Telegram for one test, and what GET /info of its control API says about
// it.
type testTelegram struct {
	t      *testing.T
	server *fake.Server
	info   struct {
		Bots []struct {
			ID    int64
			Token string
			DC    int
		}
		Users    []struct{ ID int64 }
		Channels []struct {
			ID   int64
			Peer int64 `json:"peer_id"`
		}
	}
}

func newTestTelegram(t *testing.T, o fake.Options) *testTelegram {
	t.Helper()
	o.Listen, o.Control = "127.0.0.1:0", "127.0.0.1:0"
	server, err := fake.New(o)
	if err != nil {
		t.Fatal(err)
	}
	runInBackground(t, "fake Telegram", server.Run)
	select {
	case <-server.Ready():
	case <-time.After(wait.Limit):
		t.Fatal("the fake Telegram did not become ready in time")
	}
	w := &testTelegram{t: t, server: server}
	w.control("GET", "/info", nil, &w.info)
	return w
}

// newMemoryTelegram starts a fake Telegram without sockets, for use in a synctest bubble. Call it
// in the function passed to synctest.Test. The simulated clock of the bubble advances only while
// all goroutines of the bubble wait. The fake Telegram ends with the test.
func newMemoryTelegram(t *testing.T, o fake.Options) *testTelegram {
	t.Helper()
	o.Memory = true
	return newTestTelegram(t, o)
}

// runInBackground runs f in a goroutine and ends its context when the test ends or stop is called.
// The test fails if f returns an error or does not end.
func runInBackground(t *testing.T, name string, f func(context.Context) error) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- f(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		select {
		case err := <-done:
			if err != nil {
				t.Errorf("%s ended with the error %v", name, err)
			}
		case <-time.After(wait.Limit):
			t.Errorf("%s did not end after its context had ended", name)
		}
	})
	t.Cleanup(stop)
	return stop
}

// control sends a request to the fake Telegram's control API, with body as JSON, and decodes the
// response into the parameter into. body and into may be nil. The test fails if the API responds
// with an error.
func (w *testTelegram) control(method, path string, body, into any) {
	w.t.Helper()
	var b bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&b).Encode(body); err != nil {
			w.t.Fatal(err)
		}
	}
	status, text := w.controlRequest(method, path, &b)
	if status/100 != 2 {
		w.t.Fatalf("control request %s %s: status %d, %s", method, path, status, text)
	}
	if into != nil {
		if err := json.Unmarshal(text, into); err != nil {
			w.t.Fatalf("control request %s %s: %v in %s", method, path, err, text)
		}
	}
}

// controlRequest sends a request to the fake Telegram's control API. If the fake Telegram has no
// sockets, controlRequest calls the handler of the API directly.
func (w *testTelegram) controlRequest(method, path string, body io.Reader) (status int, text []byte) {
	w.t.Helper()
	addr := w.server.ControlAddr()
	if addr == "" {
		a := httptest.NewRecorder()
		w.server.Handler().ServeHTTP(a, httptest.NewRequestWithContext(w.t.Context(), method, "http://127.0.0.1/v1"+path, body))
		return a.Code, a.Body.Bytes()
	}
	q, err := http.NewRequest(method, "http://"+addr+"/v1"+path, body)
	if err != nil {
		w.t.Fatal(err)
	}
	q.Close = true
	r, err := http.DefaultClient.Do(q)
	if err != nil {
		w.t.Fatal(err)
	}
	defer r.Body.Close()
	if text, err = io.ReadAll(r.Body); err != nil {
		w.t.Fatal(err)
	}
	return r.StatusCode, text
}

type jsonObject map[string]any

// storeFiles posts one message for each file into the storage channel, and returns the ids of the
// messages.
func (w *testTelegram) storeFiles(media ...jsonObject) []int32 {
	w.t.Helper()
	var items []jsonObject
	for _, m := range media {
		items = append(items, jsonObject{"media": m})
	}
	var answer struct{ Messages []struct{ ID int32 } }
	w.control("POST", fmt.Sprintf("/channels/%d/messages", w.info.Channels[0].ID), jsonObject{"items": items}, &answer)
	var ids []int32
	for _, m := range answer.Messages {
		ids = append(ids, m.ID)
	}
	return ids
}

// syntheticFile returns the JSON with which the fake Telegram's control API creates a synthetic
// document: size bytes that are computed from the seed.
func syntheticFile(seed uint32, size int64) jsonObject {
	return jsonObject{"kind": "document", "source": jsonObject{"seed": seed, "size": size}}
}

// loggedCall is a finished RPC call in the fake Telegram's log, as GET /calls of the control API
// returns it.
type loggedCall struct {
	Seq     int64
	Method  string
	Account int64
	DC      int
	Args    json.RawMessage
	Result  string
	Bytes   int64
	Date    time.Time // when the RPC call ended
	Fault   int64     // id of the fault that was applied to the RPC call; 0 = none
}

// calls returns all finished calls of an RPC method from the fake Telegram's log.
func (w *testTelegram) calls(method string) (list []loggedCall) {
	w.t.Helper()
	for after := int64(0); ; {
		var page struct {
			Calls []loggedCall
			Last  int64 `json:"last_seq"`
		}
		w.control("GET", fmt.Sprintf("/calls?method=%s&after=%d", method, after), nil, &page)
		if len(page.Calls) == 0 {
			return list
		}
		list, after = append(list, page.Calls...), page.Last
	}
}

// totals has some of the fake Telegram's counters. They include the calls of all accounts.
type totals struct {
	Exchanges, Logins, Migrations int
	ReferenceErrors               int `json:"reference_errors"`
}

func (w *testTelegram) totals() totals {
	w.t.Helper()
	var answer struct{ Totals totals }
	w.control("GET", "/stats", nil, &answer)
	return answer.Totals
}

// keys returns a new key store with auth keys of the first n bots for both data centres. The bots
// are logged in with these keys.
func (w *testTelegram) keys(n int) *telegram.KeyStore {
	w.t.Helper()
	return w.keysIn(filepath.Join(w.t.TempDir(), "telegram.keys"), n)
}

// keysIn is keys for a test that opens the file again.
func (w *testTelegram) keysIn(path string, n int) *telegram.KeyStore {
	w.t.Helper()
	keys := openKeys(w.t, path)
	for _, b := range w.info.Bots[:n] {
		for _, dc := range []int{2, 4} {
			value, salt, err := w.server.Key(b.ID, dc)
			if err != nil {
				w.t.Fatal(err)
			}
			if err := keys.Put(b.ID, dc, telegram.Key{Value: value, Salt: salt, Home: dc == b.DC}); err != nil {
				w.t.Fatal(err)
			}
		}
	}
	return keys
}

// loggedOutKeys returns a new key store with auth keys of the first n bots. The fake Telegram has
// ended the logins of all bots. A bot can log in again with its key, which saves the CPU time for
// making a new one.
func (w *testTelegram) loggedOutKeys(n int) *telegram.KeyStore {
	w.t.Helper()
	keys := w.keys(n)
	w.control("POST", "/sessions/revoke", jsonObject{"error": "AUTH_KEY_UNREGISTERED"}, nil)
	return keys
}

func openKeys(t *testing.T, path string) *telegram.KeyStore {
	t.Helper()
	keys, err := telegram.OpenKeys(path, [][]byte{bytes.Repeat([]byte{7}, 32)}, "node-1")
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

func (w *testTelegram) options(keys *telegram.KeyStore) telegram.Options {
	return telegram.Options{
		Dial:  w.server.Dial,
		APIID: 1, APIHash: "fake", Channel: w.info.Channels[0].Peer, Keys: keys,
		DC: "2=" + w.server.Addr(2), PublicKeys: []*rsa.PublicKey{w.server.PublicKey()},
		Log: slog.New(slog.NewTextHandler(w.t.Output(), &slog.HandlerOptions{Level: slog.LevelDebug})),
	}
}

// tokens returns the tokens of the bots whose index in the list of all bots is at least from and
// below to.
func (w *testTelegram) tokens(from, to int) []string {
	var list []string
	for _, b := range w.info.Bots[from:to] {
		list = append(list, b.Token)
	}
	return list
}

// runPool starts a pool with the helper bots 1 to n, or with only the main bot if n is 0.
func (w *testTelegram) runPool(n int) *telegram.Pool {
	w.t.Helper()
	p := telegram.NewPool(w.options(w.keys(n+1)), w.tokens(min(n, 1), n+1))
	runInBackground(w.t, "pool", p.Run)
	return p
}
