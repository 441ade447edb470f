package simulated_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/ring/ringtest"
)

// simulatedAddress exists only in the simulated network.
const simulatedAddress = "127.0.0.1:8000"

// simulatedNode is a whole node with a disk cache on the clock of synctest. Tests use it through its HTTP API.
type simulatedNode struct {
	*simulatedTelegram
	transport *http.Transport
	stop      func()
	cutPower  func()
	network   *ringtest.Network
	host      netip.Addr
	env       []string // further settings for each start
	follows   bool     // it has no bot, and gets its settings from the leader

	wrapListener  func(net.Listener) net.Listener // changes the ports that the node opens by itself; may be nil
	laterProtocol int                             // is added to teleplay.Protocol
	offline       bool                            // the next start does not reach Telegram
	catchesUp     bool                            // see server.Options
	superseded    *atomic.Bool                    // is set when the node ends with backup.ErrSuperseded; nil = that is an error
}

func newSimulatedNode(t *testing.T, env ...string) *simulatedNode {
	n := &simulatedNode{simulatedTelegram: newSimulatedTelegram(t), network: ringtest.New(0), host: netip.MustParseAddrPort(simulatedAddress).Addr(), env: env}
	_, err := sqlitetest.Create(n.data)
	n.must(err)
	n.start()
	t.Cleanup(func() {
		n.stop()
		time.Sleep(2 * time.Second) // fasthttp's idle workers end within this simulated time
	})
	return n
}

// connectedSettings returns the settings with which the node and its commands reach the fake Telegram.
func (n *simulatedNode) connectedSettings(env ...string) config.Settings {
	defaults := []string{"SERVER_HOST=127.0.0.1", "WEB_BASE_URL=http://" + simulatedAddress, "JWT_EXPIRY_MINUTES=600",
		"CACHE_MEMORY=64MiB", "CACHE_DISK_SIZE=64MiB", "KEEP_SIZE=64MiB", "UPLOAD_SEGMENT_SIZE=512KiB", "JELLYFIN_APPS=on"}
	isUnset := func(v string) bool { return slices.Contains(n.env, strings.SplitAfter(v, "=")[0]) }
	s := n.settings(slices.Concat(slices.DeleteFunc(defaults, isUnset), n.env, env)...)
	if n.follows {
		s.BotToken = ""
		delete(s.Vars, "TELEGRAM_BOT_TOKEN")
	}
	s.PublicKey, s.MetricsBind, s.Dial = n.connection(&s, n.data).PublicKeys, "", n.fake.Dial
	n.must(s.DC.UnmarshalText([]byte("2=" + n.fake.Addr(2))))
	return s
}

// start starts the node in n.data, with further settings.
func (n *simulatedNode) start(env ...string) { n.must(n.tryStart(time.Second, env...)) }

// tryStart returns the error of a node that ends within some time.
func (n *simulatedNode) tryStart(within time.Duration, env ...string) error {
	s := n.connectedSettings(env...)
	machine := simulatedMachine{network: n.network, host: n.host, wrapListener: n.wrapListener, laterProtocol: n.laterProtocol}
	machine.power, n.cutPower = context.WithCancel(context.Background())
	address := netip.AddrPortFrom(n.host, netip.MustParseAddrPort(simulatedAddress).Port())
	ln, err := n.network.ListenStream(address)
	n.must(err)
	n.transport = &http.Transport{MaxIdleConnsPerHost: 8, DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return n.network.Dial(ctx, n.host, address.String())
	}}
	ctx, cancel := context.WithCancel(context.Background())
	ended, offline, catchesUp := make(chan error, 1), n.offline, n.catchesUp
	go func() {
		defer close(ended)
		defer ln.Close()
		err := server.Run(ctx, s, ln, server.Options{
			NoLimits: true, Network: machine.serverNetwork(), Log: n.log, CatchesUp: catchesUp,
			LiveCheck: func(*telegram.Pool, *calltrace.Trace) http.Handler { return http.NotFoundHandler() },
			Dial: func(ctx context.Context, network, address string) (net.Conn, error) {
				if offline {
					return nil, net.ErrClosed
				}
				return machine.connect(func() (net.Conn, error) { return n.fake.Dial(ctx, network, address) })
			},
		})
		if n.superseded != nil && errors.Is(err, backup.ErrSuperseded) {
			n.superseded.Store(true)
			err = nil
		}
		ended <- err
	}()
	n.stop = sync.OnceFunc(func() {
		n.transport.CloseIdleConnections()
		cancel()
		n.must(<-ended)
		<-ended // the port is closed
	})
	select {
	case err := <-ended:
		n.stop()
		return err
	case <-time.After(within):
		return nil
	}
}

// request returns the status and the body of a response. A body that breaks off has the status 0.
func (n *simulatedNode) request(token, method, path string, body any) (status int, response []byte) {
	n.t.Helper()
	var in bytes.Buffer
	if body != nil {
		n.must(json.NewEncoder(&in).Encode(body))
	}
	req, err := http.NewRequestWithContext(n.t.Context(), method, "http://"+simulatedAddress+path, &in)
	n.must(err)
	req.Header.Set("Content-Type", "application/json")
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := n.transport.RoundTrip(req)
	n.must(err)
	defer resp.Body.Close()
	if response, err = io.ReadAll(resp.Body); err != nil {
		return 0, response
	}
	return resp.StatusCode, response
}

// call makes a request that must succeed, and decodes the response into the variable into, which may be nil.
func (n *simulatedNode) call(token, method, path string, body, into any) {
	n.t.Helper()
	status, response := n.request(token, method, path, body)
	if status/100 != 2 {
		n.t.Fatalf("%s %s: status %d, %s", method, path, status, response)
	}
	if into != nil {
		n.must(json.Unmarshal(response, into))
	}
}

// loginLink asks the bot for a link.
func (n *simulatedNode) loginLink(person int) string {
	page := httptest.NewRecorder()
	n.fake.Handler().ServeHTTP(page,
		httptest.NewRequestWithContext(n.t.Context(), "GET", fmt.Sprint("http://127.0.0.1/login?user=", n.info.Users[person].ID), nil))
	link := page.Header().Get("Location")
	if !strings.Contains(link, "#k=") {
		n.t.Fatalf("the bot has sent no login link: %s", page.Body)
	}
	return link
}

// logIn opens a link from the bot, and returns an access token and the person's id in the library.
func (n *simulatedNode) logIn(person int) (token string, user int32) {
	_, key, _ := strings.Cut(n.loginLink(person), "#k=")
	var out struct {
		Token string `json:"access_token"`
		User  struct{ ID int32 }
	}
	n.call("", "POST", "/api/auth/web-link", map[string]any{"key": key}, &out)
	return out.Token, out.User.ID
}
