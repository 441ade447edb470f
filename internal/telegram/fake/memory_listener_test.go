package fake_test

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/session"
	"github.com/gotd/td/telegram/dcs"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// control calls the control API of s without a socket and returns the response body.
func control(t *testing.T, s *fake.Server, method, path, body string) []byte {
	t.Helper()
	w := httptest.NewRecorder()
	s.Handler().ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), method, "http://127.0.0.1/v1"+path, strings.NewReader(body)))
	if w.Code/100 != 2 {
		t.Fatalf("the control request %s %s returned status %d: %s", method, path, w.Code, w.Body)
	}
	return w.Body.Bytes()
}

// TestInMemory: in a synctest bubble, a client creates its own auth key, logs in and downloads a
// file from another DC. That takes almost no simulated time and leaves no goroutine behind.
func TestInMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := serve(t, fake.Options{Memory: true})
		control(t, s, http.MethodPost, "/channels/"+channel+"/messages", `{"items":[{"media":{"kind":"document","source":{"seed":7,"size":1048576},"dc":4}}]}`)
		var info struct{ Bots []struct{ Token string } }
		if err := json.Unmarshal(control(t, s, http.MethodGet, "/info", ""), &info); err != nil {
			t.Fatal(err)
		}
		o := options(t, s, new(session.StorageMemory))
		o.Resolver = dcs.Plain(dcs.PlainOptions{Dial: s.Dial})
		begun := time.Now()
		asBot(t, o, info.Bots[0].Token, func(ctx context.Context, api *tg.Client) {
			d := postOf(ctx, t, api, 1)
			want := make([]byte, 1<<20)
			for i := range want {
				want[i] = formula(7, int64(i))
			}
			if got := part(ctx, t, api, d, 0, 1<<20); !bytes.Equal(got, want) {
				t.Error("the downloaded bytes differ from those of the file, want the same bytes")
			}
		})
		// The download can take some simulated time, because gotd's client uses timers.
		if took := time.Since(begun); took > time.Second {
			t.Errorf("connecting, login and download took %v of simulated time, want at most 1s", took)
		}
		_, err := s.Dial(t.Context(), "tcp", "127.0.0.1:"+strconv.Itoa(1))
		if err == nil || !strings.Contains(err.Error(), "connection refused") {
			t.Errorf("connecting to an address at which no server listens returned error %v, want connection refused", err)
		}
	})
}
