package fake_test

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/gotd/td/session"
	"github.com/gotd/td/telegram"
	"github.com/gotd/td/telegram/dcs"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// serve runs a complete fake Telegram until the test ends or stop is called.
func serve(t *testing.T, o fake.Options) (s *fake.Server, stop func()) {
	t.Helper()
	o.Listen, o.Control = "127.0.0.1:0", "127.0.0.1:0"
	s, err := fake.New(o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- s.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	select {
	case <-s.Ready():
	case err := <-done:
		done <- nil
		t.Fatal(err)
	}
	return s, stop
}

// options returns the options for gotd's client to connect to the fake Telegram s. storage keeps
// the client's session.
func options(t *testing.T, s *fake.Server, storage session.Storage) telegram.Options {
	t.Helper()
	host, p, err := net.SplitHostPort(s.Addr(2))
	if err != nil {
		t.Fatal(err)
	}
	port, _ := strconv.Atoi(p)
	return telegram.Options{
		DC: 2, DCList: dcs.List{Options: []tg.DCOption{{ID: 2, IPAddress: host, Port: port}}},
		PublicKeys:     []telegram.PublicKey{{RSA: s.PublicKey()}},
		SessionStorage: storage,
	}
}

// counts has the counters of GET /stats that tests compare.
type counts struct{ Exchanges, Logins int }

// fetch sends a GET request to the control API and decodes the JSON response into the variable
// whose address is the parameter into.
func fetch(t *testing.T, s *fake.Server, path string, into any) {
	t.Helper()
	r, err := http.Get("http://" + s.ControlAddr() + path)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	if err := json.NewDecoder(r.Body).Decode(into); err != nil {
		t.Fatal(err)
	}
}

// TestServerRestart: gotd's client logs in once. When the fake Telegram restarts with the same data
// directory, the client needs neither a new auth key nor a new login.
func TestServerRestart(t *testing.T) {
	ctx, cancel := context.WithTimeout(context.Background(), wait.Limit)
	defer cancel()
	o := fake.Options{Data: t.TempDir(), Seed: 5}
	storage := new(session.StorageMemory)
	for run, want := range []counts{{1, 1}, {0, 0}} {
		s, stop := serve(t, o)
		var info struct {
			Bots []struct{ Token string }
		}
		fetch(t, s, "/v1/info", &info)
		client := telegram.NewClient(1, "hash", options(t, s, storage))
		err := client.Run(ctx, func(ctx context.Context) error {
			status, err := client.Auth().Status(ctx)
			if err != nil {
				return err
			}
			if !status.Authorized {
				if _, err := client.Auth().Bot(ctx, info.Bots[0].Token); err != nil {
					return err
				}
			}
			self, err := client.Self(ctx)
			if err == nil && !self.Bot {
				t.Error("the account that has logged in with a bot's token is a user, want a bot")
			}
			// Wait until gotd has stored its auth key, which may happen only after the login.
			tick := time.NewTicker(time.Millisecond)
			defer tick.Stop()
			for {
				if _, err := storage.Bytes(nil); err == nil {
					break
				}
				select {
				case <-tick.C:
				case <-ctx.Done():
					return ctx.Err()
				}
			}
			return err
		})
		if err != nil {
			t.Fatalf("run %d of the fake Telegram: gotd's client failed: %v", run, err)
		}
		var stats struct{ Totals counts }
		fetch(t, s, "/v1/stats", &stats)
		if stats.Totals != want {
			t.Errorf("run %d of the fake Telegram: it counted the key exchanges and logins %+v, want %+v", run, stats.Totals, want)
		}
		stop()
	}
}
