package doctor

import (
	"context"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// playLive runs the live check with one bot. change sets the fake Telegram up when the film begins. It returns the
// findings by their checks, what the fake has counted since, and how long that took.
func playLive(t *testing.T, change func(control func(method, path, body string))) (found map[string]Finding, floods int, took time.Duration) {
	server := check.Must(fake.New(fake.Options{Memory: true, Bots: 1, DCs: []int{2}, Network: fake.Shape{RTT: 100 * time.Millisecond}}))(t)
	defer cli.Background(t.Context(), server.Run)()
	<-server.Ready()
	call := func(method, path, body string) []byte {
		w := httptest.NewRecorder()
		if server.Handler().ServeHTTP(w, httptest.NewRequest(method, "http://127.0.0.1/v1"+path, strings.NewReader(body))); w.Code/100 != 2 {
			t.Fatalf("%s: %s", path, w.Body)
		}
		return w.Body.Bytes()
	}
	var info struct {
		Bots []struct {
			ID    int64
			Token string
		}
		Channels []struct {
			Peer int64 `json:"peer_id"`
		}
	}
	check.OK(t, json.Unmarshal(call("GET", "/info", ""), &info))
	s, _, _ := config.Read([]string{"JWT_SECRET=" + strings.Repeat("s", 32)}, t.TempDir())
	keys := check.Must(telegram.OpenKeys(filepath.Join(t.TempDir(), "keys"), s.SealingKeys(), config.KeyStoreName))(t)
	value, salt, err := server.Key(info.Bots[0].ID, 2)
	check.OK(t, err)
	check.OK(t, keys.Put(info.Bots[0].ID, 2, telegram.Key{Value: value, Salt: salt, Home: true}))
	trace := new(calltrace.Trace)
	trace.SetBots(info.Bots[0].ID, nil)
	pool := telegram.NewPool(telegram.Options{
		Dial: server.Dial, APIID: 1, APIHash: "fake", Channel: info.Channels[0].Peer, Keys: keys, Trace: trace,
		DC: "2=" + server.Addr(2), PublicKeys: []*rsa.PublicKey{server.PublicKey()},
		IsOriginal: func(context.Context, int32, int64) (bool, error) { return false, teleplay.ErrUnavailable }, // no node leads
	}, []string{info.Bots[0].Token})
	defer cli.Background(t.Context(), pool.Run)()
	found = map[string]Finding{}
	var began time.Time
	checkWithPool(t.Context(), pool, trace, 0, func(f Finding) {
		switch found[f.Check] = f; f.Check {
		case "replace":
			change(func(method, path, body string) { call(method, path, body) })
			began = time.Now()
		case "play", "seek", "calls":
			took = time.Since(began)
			t.Log(f)
		}
	})
	check.Equal(t, found["delete"].State, StateOK)
	var stats struct{ Totals struct{ Floods int } }
	check.OK(t, json.Unmarshal(call("GET", "/stats", ""), &stats))
	return found, stats.Totals.Floods, took
}

func TestLiveCheckPlaysAndSeeks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		found, _, took := playLive(t, func(control func(method, path, body string)) {
			control("PATCH", "/network", `{"default":{"downlink":1000000}}`)
		})
		var megabits float64
		_, text, _ := strings.Cut(found["play"].Text, "(")
		if _, err := fmt.Sscan(text, &megabits); err != nil || megabits < 6 || megabits > 8 {
			t.Errorf("on a line of 8 Mbit/s the check finds %v", found["play"])
		}
		check.Equal(t, strings.Count(found["seek"].Text, "."), 2*seeks)
		if f := found["calls"]; f.State != StateOK || !strings.HasSuffix(f.Text, "flood waits: 0") || took > lastSeek {
			t.Errorf("after %v the check finds %v", took, f)
		}
	})
}

func TestLiveCheckMeetsALimitOfCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		found, floods, took := playLive(t, func(control func(method, path, body string)) {
			control("PATCH", "/limits", `{"get_file":{"account":{"calls":3}}}`)
		})
		f := found["calls"]
		counted := strings.Contains(f.Text, fmt.Sprintf("flood waits: %d;", floods))
		if f.State != StateWarning || !counted || found["play"].State == StateFault || took > playTimeout {
			t.Errorf("after %v and %d flood waits the check finds %v and %v", took, floods, found["play"], f)
		}
	})
}

func TestLiveCheckEndsWithoutBytes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		found, _, took := playLive(t, func(control func(method, path, body string)) {
			control("POST", "/faults", `{"method":"upload.getFile","count":0,"do":{"drop":true}}`)
		})
		if found["play"].State != StateFault || took > playTimeout {
			t.Errorf("after %v the check finds %v", took, found["play"])
		}
	})
}

func TestCallsAreCountedInAnySecond(t *testing.T) {
	var calls []calltrace.Call
	for _, ms := range []int64{0, 900, 1000, 1100, 1899, 1900} {
		at := time.UnixMilli(ms)
		calls = append(calls, calltrace.Call{At: at, Bot: "main bot", Method: "upload.getFile"},
			calltrace.Call{At: at, Bot: "helper bot 1", Method: "upload.getFile"}, calltrace.Call{At: at, Bot: "main bot", Method: "ping"})
	}
	check.Equal(t, callsFinding("main bot", calls).Text, "main bot: calls for bytes: 6; most in a second: 4; flood waits: 0")
}
