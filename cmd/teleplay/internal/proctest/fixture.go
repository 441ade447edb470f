package proctest

import (
	"bufio"
	"database/sql"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Fixture is a fake Telegram, a node that uses it, and a user who is logged in to the node.
type Fixture struct {
	T        *testing.T
	Telegram *Telegram
	Node     *Process
	URL      string
	Data     string // data directory of the node
	Port     int
	Seed     string // address of the fixture's node, which other nodes get in CLUSTER_SEEDS to join it
	Before   string // shell commands that run before the node starts
	Secret   string // JWT_SECRET of the node; "" = Secret
	demo.Client
}

const Secret = "0123456789abcdef0123456789abcdef"

func NewFixture(t *testing.T, telegramArgs ...string) *Fixture {
	t.Helper()
	return NewFixtureUnder(t, ":", nil, telegramArgs...)
}

// NewFixtureUnder does what NewFixture does. Before the node starts, it also runs the shell
// commands in the parameter before. The node gets the additional settings in the parameter
// settings.
func NewFixtureUnder(t *testing.T, before string, settings []string, telegramArgs ...string) *Fixture {
	t.Helper()
	f := &Fixture{T: t, Telegram: StartTelegram(t, telegramArgs...), Data: t.TempDir(), Port: freeport.For(t), Before: before}
	f.Telegram.StoreKeys(t, f.Data)
	if before == ":" && !strings.Contains(strings.Join(settings, " "), "DATABASE_URL=") { // before may start a release, which has another schema
		SkipMigrations(t, f.Data)
	}
	f.StartAndLogIn(settings...)
	return f
}

// SkipMigrations gives a data directory an empty database unless it has one, because the migrations take longer than the rest
// of a node's start. In "make soak" it does nothing.
func SkipMigrations(t *testing.T, dir string) {
	t.Helper()
	file := filepath.Join(dir, config.DefaultDatabase)
	if _, err := os.Stat(file); err == nil || needs.LongVariant() {
		return
	}
	check.Must(sqlitetest.Create(dir))(t)
	db := check.Must(sql.Open("sqlite", file))(t)
	defer db.Close()
	check.Must(db.Exec(`UPDATE lease SET epoch = 0, catalog = lower(hex(randomblob(16)))`))(t) // each library has an id of its own
}

// StartAndLogIn starts the node for the first time and logs in the user.
func (f *Fixture) StartAndLogIn(settings ...string) {
	f.T.Helper()
	f.Start(settings...)
	f.URL = fmt.Sprintf("http://127.0.0.1:%d", f.Port)
	f.Client = demo.Client{Control: f.Telegram.Control, Node: f.URL, User: f.Telegram.Users[0].ID, Bot: f.Telegram.Bots[0].ID}
	check.OK(f.T, f.Login(f.T.Context()))
}

// Start starts the node with additional settings. It can also start the node again after it was
// killed.
func (f *Fixture) Start(settings ...string) {
	f.T.Helper()
	f.Node = StartProcessUnder(f.T, f.Before, append(f.Telegram.NodeSettings(f.Data, f.Port), settings...), "serve", "--no-limits")
	WaitNode(f.T, f.Node, f.Port)
}

// WatchPassword returns a new app password with which an app may watch.
func (f *Fixture) WatchPassword() string {
	f.T.Helper()
	var out struct{ Password string }
	f.Call(http.MethodPost, "/api/auth/app-passwords", map[string]any{"name": "Player", "scope": "watch", "short": true}, &out)
	return out.Password
}

// Call sends a request of the user to the API. The test fails if the request fails.
func (f *Fixture) Call(method, path string, in, out any) {
	f.T.Helper()
	check.OK(f.T, f.API(f.T.Context(), method, path, in, out))
}

func MetricAt(client *http.Client, address, name string) (v float64, ok bool) {
	res, err := client.Get("http://" + address + "/metrics")
	if err != nil {
		return 0, false
	}
	defer res.Body.Close()
	for s := bufio.NewScanner(res.Body); s.Scan(); {
		if value, is := strings.CutPrefix(s.Text(), name+" "); is {
			v, err = strconv.ParseFloat(value, 64)
			return v, err == nil
		}
	}
	return 0, false
}
