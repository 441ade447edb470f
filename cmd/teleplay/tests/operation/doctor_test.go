package operation_test

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/doctor"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// doctorFixture is a fake Telegram and a data directory with the auth keys of its bots, for tests
// of teleplay doctor.
type doctorFixture struct {
	*proctest.Telegram
	dir  string
	port int
}

func newDoctorFixture(t *testing.T) doctorFixture {
	f := doctorFixture{proctest.StartTelegram(t, "--bots=3"), t.TempDir(), freeport.For(t)}
	f.StoreKeys(t, f.dir)
	return f
}

// setAutoDelete sets after which time Telegram deletes new files in the storage channel; 0s =
// never.
func (f doctorFixture) setAutoDelete(t *testing.T, period string) {
	t.Helper()
	if err := f.Control.Do(t.Context(), http.MethodPatch, fmt.Sprintf("/channels/%d", -f.ChannelID-1_000_000_000_000),
		map[string]any{"auto_delete": period}, nil); err != nil {
		t.Fatal(err)
	}
}

// runDoctor runs teleplay doctor and returns its exit code and the findings that are not ok.
func (f doctorFixture) runDoctor(t *testing.T, settings ...string) (status int, findings []doctor.Finding) {
	t.Helper()
	env := append(f.NodeSettings(f.dir, f.port), "AUTH_USERS=1", fmt.Sprintf("WEB_BASE_URL=http://127.0.0.1:%d", f.port))
	return runDoctor(t, append(env, settings...))
}

func runDoctor(t *testing.T, env []string) (status int, findings []doctor.Finding) {
	t.Helper()
	status, stdout, stderr := proctest.RunCommand(t, env, "doctor", "--json")
	var report struct {
		OK       bool
		Findings []doctor.Finding
	}
	if err := json.Unmarshal([]byte(stdout), &report); err != nil {
		t.Fatalf("teleplay doctor --json printed no valid JSON (%v): %q, stderr %q", err, stdout, stderr)
	}
	if report.OK != (status == 0) || status > 1 {
		t.Errorf("the exit code of teleplay doctor does not match its report: exit code %d, ok %t", status, report.OK)
	}
	return status, slices.DeleteFunc(report.Findings, func(found doctor.Finding) bool { return found.State == doctor.StateOK })
}

// checkOneFault checks that the findings contain exactly one fault, with the expected text and
// cure. Warnings may also be there.
func checkOneFault(t *testing.T, findings []doctor.Finding, words, cure string) {
	t.Helper()
	n := 0
	for _, f := range findings {
		if f.State == doctor.StateFault {
			n++
			if !strings.Contains(f.Text, words) || !strings.Contains(f.Text+f.Cure, cure) {
				t.Errorf("teleplay doctor found %q with the cure %q; want %q and %q in them", f.Text, f.Cure, words, cure)
			}
		}
	}
	if n != 1 {
		t.Errorf("teleplay doctor found %d faults in %+v, want one with %q", n, findings, words)
	}
}

func TestDoctorFindsProblems(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	fix := newDoctorFixture(t)
	if status, findings := fix.runDoctor(t); status != 0 || len(findings) != 2 {
		t.Fatalf("without a problem, teleplay doctor has the exit code %d and the findings %+v; want two about the address", status, findings)
	}
	patch := func(bot int, change map[string]any) func() {
		return func() {
			if err := fix.Control.Do(t.Context(), http.MethodPatch, fmt.Sprintf("/bots/%d", fix.Bots[bot].ID), change, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	autoDelete := func(period string) func() { return func() { fix.setAutoDelete(t, period) } }
	username := func(name any) func() {
		path := fmt.Sprint("/channels/", -fix.ChannelID-1_000_000_000_000)
		return func() {
			if err := fix.Control.Do(t.Context(), http.MethodPatch, path, map[string]any{"username": name}, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	clock := func(skew string) func() {
		return func() {
			if err := fix.Control.Do(t.Context(), http.MethodPut, "/clock", map[string]any{"skew": skew}, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer busy.Close()
	_, taken, _ := net.SplitHostPort(busy.Addr().String())
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, []byte("this is no database"), 0o600); err != nil {
		t.Fatal(err)
	}
	db, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	pooler, err := db.StartPooler("")
	if err != nil {
		t.Fatal(err)
	}
	defer pooler.Close()
	for _, c := range []struct {
		name        string
		change      func()
		settings    string
		words, cure string
		back        func()
	}{
		{"a helper that is not in the channel", patch(1, map[string]any{"channel_role": "none"}), "", "@" + fix.Bots[1].Username +
			" (number 1 of TELEGRAM_HELPER_BOT_TOKENS) is not in", "administrator", patch(1, map[string]any{"channel_role": "admin"})},
		{"a right that is missing", patch(0, map[string]any{"rights": []string{"post", "edit"}}), "", "@" + fix.Bots[0].Username +
			" (TELEGRAM_BOT_TOKEN) may not delete", "right", patch(0, map[string]any{"rights": []string{"post", "edit", "delete"}})},
		{"a channel that deletes its files", autoDelete("24h"), "",
			"deletes each new file in the storage channel after 1 day", "Auto-Delete", autoDelete("0s")},
		{"a public channel", username("films"), "", "storage channel is public", "private", username(nil)},
		{"a clock that is slow", clock("5m"), "", "5m0s slow", "set-ntp", clock("0s")},
		{"a port that is taken", nil, "SERVER_PORT=" + taken, "in use by another program", "another port", nil},
		{"no directory for the disk cache", nil, "CACHE_DISK_SIZE=1GiB\nCACHE_DISK_DIR=" + file, "CACHE_DISK_DIR", "CACHE_DISK_SIZE=0", nil},
		{"no Telegram", nil, "TELEGRAM_DC_ADDR=2=127.0.0.1:1", "does not respond", "TELEGRAM_DC_ADDR", nil},
		{"a proxy that is away", nil, "TELEGRAM_PROXY=socks5://me:pass-of-the-proxy@127.0.0.1:1",
			"Telegram does not respond through the proxy in TELEGRAM_PROXY, the SOCKS5 proxy at 127.0.0.1:1", "TELEGRAM_PROXY", nil},
		{"a file that is no database", nil, "DATABASE_URL=sqlite:///" + file, "not a SQLite database", "restore a copy", nil},
		{"a database that is away", nil, "DATABASE_URL=postgres://me:secret@127.0.0.1:1/films", "connection refused", "DATABASE_URL", nil},
		{"a connection pooler", nil, "DATABASE_URL=" + pooler.URL("postgres"), "connection pooler", "the database server itself", nil},
		{"another secret", nil, "JWT_SECRET=another secret of thirty-two bytes", "key store", "restore the file", nil},
		{"a token that is gone", patch(2, map[string]any{"revoked": true}), "", "does not know its token", "@BotFather", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.change != nil {
				c.change()
			}
			_, findings := fix.runDoctor(t, strings.Split(c.settings, "\n")...)
			checkOneFault(t, findings, c.words, c.cure)
			if strings.Contains(fmt.Sprint(findings), "pass-of-the-proxy") {
				t.Errorf("the findings contain the password of the proxy: %+v", findings)
			}
			if c.back != nil {
				c.back()
			}
		})
	}
	_, findings := fix.runDoctor(t, "TELEGRAM_STORAGE_CHANNEL_ID=-1001234567890")
	// the last bot has a revoked token
	if n := len(slices.DeleteFunc(findings,
		func(f doctor.Finding) bool { return !strings.Contains(f.Cure, "TELEGRAM_STORAGE_CHANNEL_ID") })); n != len(fix.Bots)-1 {
		t.Errorf("with a wrong storage channel, %d bots have a fault, want all bots with a valid token: %+v", n, findings)
	}
	if _, findings := fix.runDoctor(t, "DATA_DIR="+file); !slices.ContainsFunc(findings, func(f doctor.Finding) bool {
		return f.Check == "data" && strings.Contains(f.Cure, "DATA_DIR")
	}) {
		t.Errorf("DATA_DIR is a file, but teleplay doctor does not report that: %+v", findings)
	}
}

// TestDoctorWithWrongSettings checks that teleplay doctor reports all problems in the settings, and
// does not print the values of the settings.
func TestDoctorWithWrongSettings(t *testing.T) {
	status, stdout, _ := proctest.RunCommand(t, []string{"AUTH_USERS=bad-entry", "JWT_SECRET=tiny"}, "doctor")
	lines := strings.Split(strings.TrimSpace(stdout), "\n")
	// The output has one line for each of the 6 settings that are missing or wrong, and one line
	// that says that all other checks were skipped.
	if status != 1 || len(lines) != 6+1 {
		t.Errorf("teleplay doctor has the exit code %d or not 7 lines:\n%s", status, stdout)
	}
	if strings.Contains(stdout, "bad-entry") || strings.Contains(stdout, "tiny") {
		t.Errorf("teleplay doctor prints the value of a setting:\n%s", stdout)
	}
}

// TestDoctorOnJoiningNode checks that teleplay doctor asks for no setting that a node without
// TELEGRAM_BOT_TOKEN receives from the leader. After the first start of this node, doctor checks
// the bots whose tokens the node has received.
func TestDoctorOnJoiningNode(t *testing.T) {
	fix := newDoctorFixture(t)
	env := []string{
		"CLUSTER_SECRET=" + proctest.ClusterSecret, "DATA_DIR=" + fix.dir, "SERVER_HOST=127.0.0.1",
		fmt.Sprintf("SERVER_PORT=%d", fix.port), "PRIVATE_BIND=127.0.0.1:0",
		"TELEGRAM_DC_ADDR=" + fix.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + fix.PublicKeyFile,
		"FFMPEG_PATH=off", // each trial of the encoders takes seconds
	}
	if status, findings := runDoctor(t, env); status != 0 || len(findings) != 1 ||
		findings[0].Check != "telegram" || findings[0].State != doctor.StateUnchecked {
		t.Errorf("before the first start: exit code %d, %+v; want one finding, that Telegram is unchecked", status, findings)
	}
	own, _, problems := config.Read(env, t.TempDir())
	leader, _, more := config.Read(fix.NodeSettings(fix.dir, fix.port), t.TempDir())
	shared, err := json.Marshal(leader.ForFollowers)
	if err != nil || len(problems)+len(more) > 0 {
		t.Fatalf("the settings have the problems %v and %v, and json.Marshal returned error %v", problems, more, err)
	}
	if err := own.WriteLeaderCopy(shared); err != nil {
		t.Fatal(err)
	}
	if status, findings := runDoctor(t, env); status != 0 || len(findings) != 0 {
		t.Errorf("after the first start: exit code %d, %+v; want no findings", status, findings)
	}
	if err := fix.Control.Do(t.Context(), http.MethodPatch, fmt.Sprintf("/bots/%d", fix.Bots[1].ID), map[string]any{"channel_role": "none"}, nil); err != nil {
		t.Fatal(err)
	}
	_, findings := runDoctor(t, env)
	checkOneFault(t, findings, "@"+fix.Bots[1].Username, "administrator")
}

// TestDoctorWithRunningNode checks that teleplay doctor asks a running node about its bots. If
// doctor logged them in itself, Telegram could delete their auth keys. The test also checks the
// findings about reverse proxies.
func TestDoctorWithRunningNode(t *testing.T) {
	fix := newDoctorFixture(t)
	fix.setAutoDelete(t, "24h")
	private := fmt.Sprintf("PRIVATE_BIND=127.0.0.1:%d", freeport.For(t))
	node := proctest.StartProcess(t, append(fix.NodeSettings(fix.dir, fix.port), private, "TRUSTED_PROXIES=127.0.0.0/8", "AUTH_USERS=1"), "serve")
	proctest.WaitNode(t, node, fix.port)
	wait.Until(t, "the node logs that the channel deletes its files", func() bool {
		return strings.Contains(node.Log(), "Telegram deletes each new file in the storage channel after 1 day")
	})
	_, findings := fix.runDoctor(t, private)
	checkOneFault(t, findings, "after 1 day", "Auto-Delete")
	fix.setAutoDelete(t, "0s")
	if status, findings := fix.runDoctor(t, private); status != 0 || len(findings) != 1 {
		t.Errorf("exit code %d, %+v; want one finding about the address", status, findings)
	}
	if status, findings := fix.runDoctor(t, private, "SERVER_PORT=1"); status != 0 ||
		!slices.ContainsFunc(findings, func(f doctor.Finding) bool { return f.Check == "ports" && f.State == doctor.StateWarning }) {
		t.Errorf("SERVER_PORT was changed after the start of the node, but teleplay doctor does not warn: %+v", findings)
	}
	to, err := url.Parse(fmt.Sprintf("http://127.0.0.1:%d", fix.port))
	if err != nil {
		t.Fatal(err)
	}
	sendHeaders := true
	proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(to)
		if sendHeaders {
			r.SetXForwarded()
		}
	}})
	defer proxy.Close()
	if status, findings := fix.runDoctor(t, private, "WEB_BASE_URL="+proxy.URL); status != 0 {
		t.Errorf("teleplay doctor reports a fault of a correct reverse proxy: %+v", findings)
	}
	sendHeaders = false
	_, findings = fix.runDoctor(t, private, "WEB_BASE_URL="+proxy.URL)
	checkOneFault(t, findings, "does not send the addresses of clients", "X-Forwarded-For")
	_, findings = fix.runDoctor(t, private, "WEB_BASE_URL=http://127.0.0.1:1")
	checkOneFault(t, findings, "cannot be reached at http://127.0.0.1:1", "WEB_BASE_URL")
	selfMade := httptest.NewUnstartedServer(http.NotFoundHandler())
	selfMade.Config.ErrorLog = log.New(io.Discard, "", 0)
	selfMade.StartTLS()
	defer selfMade.Close()
	_, findings = fix.runDoctor(t, private, "WEB_BASE_URL="+selfMade.URL)
	checkOneFault(t, findings, "do not trust the certificate", "authority")
	elsewhere := httptest.NewServer(http.NotFoundHandler())
	defer elsewhere.Close()
	_, findings = fix.runDoctor(t, private, "WEB_BASE_URL="+elsewhere.URL)
	checkOneFault(t, findings, "another server responds", "WEB_BASE_URL")

	if err := fix.Control.Do(t.Context(), http.MethodPatch, fmt.Sprintf("/bots/%d", fix.Bots[2].ID), map[string]any{"channel_role": "none"}, nil); err != nil {
		t.Fatal(err)
	}
	_, findings = fix.runDoctor(t, private)
	checkOneFault(t, findings, "@"+fix.Bots[2].Username, "administrator")
	if status, findings := fix.runDoctor(t); status != 0 ||
		!slices.ContainsFunc(findings, func(f doctor.Finding) bool { return f.Check == "bots" && f.State == doctor.StateUnchecked }) {
		t.Errorf("no node responds at PRIVATE_BIND, but teleplay doctor does not say that the bots are unchecked: %+v", findings)
	}
	var stats struct {
		Totals struct {
			Exchanges, Logins int
			Dead              int `json:"keys_duplicated"`
		}
	}
	fix.GetJSON(t, "/stats", &stats)
	if stats.Totals.Exchanges+stats.Totals.Logins+stats.Totals.Dead != 0 {
		t.Errorf("teleplay doctor caused logins or key exchanges: %+v", stats.Totals)
	}
}
