// These tests run on Linux, macOS and Windows, and in Wine for "make test-platforms". So they use no shell and no signals.
package platforms_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestMain(m *testing.M) { proctest.Main(m) }

// useOddPaths puts all temporary directories of a test and its processes below a name with spaces and Cyrillic letters.
func useOddPaths(t *testing.T) {
	needs.Processes(t)
	dir := check.Must(os.MkdirTemp("", "Наши фильмы [2] "))(t)
	t.Cleanup(func() { check.OK(t, os.RemoveAll(dir)) })
	for _, name := range []string{"TMP", "TMPDIR", "GOTMPDIR"} {
		t.Setenv(name, dir)
	}
}

// onLinuxOnlyInSoak marks a test of something that other packages test on Linux.
func onLinuxOnlyInSoak(t *testing.T) {
	if runtime.GOOS == "linux" {
		needs.Soak(t)
	}
}

// machine is a node on the system under test.
type machine struct {
	*proctest.Fixture
	env []string // the settings that the set-up does not ask for
}

const cacheSize = 64 << 20

func newMachine(t *testing.T, telegramArgs ...string) *machine {
	tg := proctest.StartTelegram(t, append(telegramArgs, "--bots=1", "--dcs=2")...)
	f := &proctest.Fixture{T: t, Telegram: tg, Data: filepath.Join(t.TempDir(), "new data"), Port: freeport.For(t)}
	f.URL = fmt.Sprint("http://127.0.0.1:", f.Port)
	f.Client = demo.Client{Control: tg.Control, Node: f.URL, User: tg.Users[0].ID, Bot: tg.Bots[0].ID}
	return &machine{f, []string{
		"DATA_DIR=" + f.Data, "TELEGRAM_DC_ADDR=" + tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + tg.PublicKeyFile,
		"SERVER_HOST=127.0.0.1", fmt.Sprint("SERVER_PORT=", f.Port), fmt.Sprint("PRIVATE_BIND=127.0.0.1:", f.Port+1),
		"CACHE_MEMORY=64MiB", fmt.Sprint("CACHE_DISK_SIZE=", cacheSize>>20, "MiB"),
	}}
}

// setUp answers the questions of "teleplay setup".
func (m *machine) setUp() {
	say := func(path string, message map[string]any) {
		check.OK(m.T, m.Control.Do(m.T.Context(), http.MethodPost, path, message, nil))
	}
	s := proctest.StartSetup(m.T, m.env)
	s.Answer("1\nhash\n"+m.Telegram.Bots[0].Token, "Waiting for the bot to be added")
	say(proctest.ChannelPosts, map[string]any{"items": []any{map[string]any{"text": "hello"}}})
	s.Want("Type 1 for")
	s.Answer("1\r", "Waiting for your message") // Windows ends lines with \r\n
	say(fmt.Sprintf("/users/%d/chats/%d/messages", m.User, m.Bot), map[string]any{"text": "/start"})
	s.Want("Type 1 for: User 1")
	s.Answer("1\r\n\r\n\r\n\r\nn\r", "Start the service")
	check.Equal(m.T, s.WaitExit(), 0)
}

// serve starts the node and logs in.
func (m *machine) serve() {
	m.Node = proctest.StartProcess(m.T, m.env, "serve", "--no-limits", "--until-eof")
	proctest.WaitNode(m.T, m.Node, m.Port)
	m.logIn()
}

func (m *machine) logIn() {
	m.WaitForBot("Hello") // its answer to the set-up's /start has a link too
	check.OK(m.T, m.Login(m.T.Context()))
}

// stop ends a process that was started with --until-eof.
func stop(p *proctest.Process) {
	p.T.Helper()
	check.OK(p.T, p.Stdin.Close())
	check.Equal(p.T, p.WaitExit(), 0)
}

// run runs a command that must end with a status and print a text.
func (m *machine) run(status int, text string, args ...string) string {
	m.T.Helper()
	out := proctest.StartProcess(m.T, m.env, args...).Finish(status, "")
	if !strings.Contains(out, text) {
		m.T.Fatalf("%v has not printed %q:\n%s", args, text, out)
	}
	return out
}

func (m *machine) send(seed uint32, size int64) proctest.SyntheticFilm {
	return proctest.SyntheticFilm{ID: m.SendSynthetic(seed, size, 0), Seed: seed, Size: size}
}
