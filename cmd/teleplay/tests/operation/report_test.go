package operation_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// wantReport fails if a report lacks a text, or has anything private. The tests put the word "planted" into each name that they choose.
func wantReport(t *testing.T, tg *proctest.Telegram, report []byte, want ...string) {
	t.Helper()
	private := []string{"planted", os.TempDir(), "127.0.0", "localhost", proctest.Secret, tg.APIHash, "user1", "User 1", "7.bin", "@"}
	for _, b := range tg.Bots {
		_, secret, _ := strings.Cut(b.Token, ":")
		private = append(private, b.Username, secret)
	}
	for i, text := range private {
		private[i] = regexp.QuoteMeta(text)
	}
	const idOrPort = `\d{5}`
	if found := regexp.MustCompile("(?i)"+idOrPort+"|"+strings.Join(private, "|")).FindAll(report, -1); found != nil {
		t.Errorf("the report has %q:\n%s", found, report)
	}
	proctest.WantText(t, strings.Join(strings.Fields(string(report)), " "), want...)
}

func TestReportsOfDoctorAndAPI(t *testing.T) {
	own := []string{"NODE_NAME=planted", "SITE=planted", "AUTH_USERS=777000001", "TELEGRAM_PLANTED=1", fmt.Sprint("PRIVATE_BIND=127.0.0.1:", freeport.For(t))}
	f := proctest.NewFixtureUnder(t, ":", own, "--bots=2")
	doctor := func(setting string, args ...string) []byte {
		file := filepath.Join(t.TempDir(), "report.txt")
		proctest.RunCommand(t, slices.Concat(f.Telegram.NodeSettings(f.Data, f.Port), own, strings.Fields(setting)), append(args, "--report", file)...)
		return check.Must(os.ReadFile(file))(t)
	}
	channel := proctest.NewScannedChannel(f, "Planted films")
	channel.Post(false, proctest.EpisodePost("Planted (2020).mkv", 1))
	channel.Attach()
	channel.WaitFor("ready", 1)
	_, _, err := f.Get(f.SendSynthetic(7, 1<<20, 0), "", io.Discard)
	check.OK(t, err)
	refusal := map[string]any{"error": map[string]any{"code": 400, "message": "PEER_777000001_HIDDEN"}}
	channel.Control("POST", "/faults", map[string]any{"method": "messages.uploadMedia", "count": 0, "do": refusal}, nil)

	calls := []string{"TelePlay " + proctest.Version, "main bot 2 channels.getMessages channel 2", "upload.getFile", "! 400 PEER_HIDDEN", "helper bot 1: ready"}
	wantReport(t, f.Telegram, doctor("", "doctor", "--live", "--yes"), append(calls, "the doctor fault upload the main bot cannot upload")...)
	wantReport(t, f.Telegram, doctor("", "doctor"), append(calls, "the doctor ok bots")...)
	wantReport(t, f.Telegram, doctor("CACHE_MEMORY=PLANTED", "doctor"), append(calls, "the doctor fault settings about CACHE_MEMORY")...)
	_, body := f.GetWith(f.URL+"/api/admin/report", "Authorization", "Bearer "+f.Token)
	wantReport(t, f.Telegram, body, calls...)

	f.Node.Kill()
	channel.Control("PUT", "/channels/1700000001/block", map[string]any{"reason": "planted"}, nil)
	wantReport(t, f.Telegram, doctor("", "doctor"), "no node is running", "helper bot 1 2 channels.getChannels storage channel", "has blocked the channel")
	proxy := fmt.Sprint("TELEGRAM_PROXY=socks5://planted:planted@127.0.0.1:", freeport.For(t))
	wantReport(t, f.Telegram, doctor(proxy, "doctor"), "fault telegram about TELEGRAM_PROXY", "no bot 2 (connect)", "! connection refused")

	env := []string{"DATA_DIR=" + t.TempDir()}
	if status, _, stderr := proctest.RunCommand(t, env, "doctor", "--report", t.TempDir()); status != 1 || !strings.Contains(stderr, "write the report") {
		t.Errorf("with a folder in place of the file, doctor ends with %d: %s", status, stderr)
	}
}

func TestReportOfSetup(t *testing.T) {
	t.Parallel()
	tg, port := proctest.StartTelegram(t, "--dcs=2"), freeport.For(t)
	s := proctest.SetupTerminal{Process: proctest.StartProcess(t, []string{
		"TELEGRAM_DC_ADDR=" + tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + tg.PublicKeyFile, "DATA_DIR=" + t.TempDir(),
		"SERVER_HOST=127.0.0.1", fmt.Sprint("SERVER_PORT=", port), "NODE_NAME=planted",
	}, "serve")}
	s.Want("#k=")
	origin, browser := fmt.Sprint("http://127.0.0.1:", port), http.Client{Jar: check.Must(cookiejar.New(nil))(t)}
	call := func(method, name, body string) []byte {
		req := check.Must(http.NewRequestWithContext(t.Context(), method, origin+"/api/setup/"+name, strings.NewReader(body)))(t)
		req.Header.Set("Origin", origin)
		resp := check.Must(browser.Do(req))(t)
		defer resp.Body.Close()
		return check.Must(io.ReadAll(resp.Body))(t)
	}
	call("POST", "open", `{"key":"`+proctest.FindAll(t, `#k=(\w+)`, s.Printed, 1)[0]+`"}`)
	call("POST", "answer", `{"step":1,"values":{"id":"7654321","hash":"planted"}}`)
	call("POST", "answer", `{"step":2,"values":{"token":"`+tg.Bots[0].Token+`planted"}}`)
	wantReport(t, tg, call("GET", "report", ""), "ok step 1", "fault step 2", "main bot 2 auth.importBotAuthorization", "! 400 ACCESS_TOKEN_INVALID")
}
