package doctor

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/term"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
)

// People publish the output of teleplay doctor --live. So it has none of the other findings, and no texts of errors:
// both can contain names, paths and addresses. askDoctor leads to these details.
const askDoctor = "run teleplay doctor without --live, which names the cause"

const liveQuestion = `This check posts a test file of 1 MB in the storage channel, reads it with each bot, replaces it by one of 11 MB,
plays that, and deletes the post. It downloads up to about 100 MB. The bot also sends the first administrator a message.
Type yes to continue`

// confirmLive returns an error unless the operator agrees to the live check.
func confirmLive(ctx context.Context, p *cli.Program) error {
	if in, ok := p.Stdin.(*os.File); !ok || !term.IsTerminal(int(in.Fd())) {
		return cli.Exit(2, "teleplay: doctor --live posts a test file in the storage channel, and has no terminal to ask you first. Add --yes to agree.")
	}
	answer, err := setup.NewTerminal(ctx, p.Stdin, p.Stderr).Prompt(ctx, liveQuestion)
	if err != nil || !slices.Contains([]string{"y", "yes"}, strings.ToLower(answer)) {
		return cli.Exit(2, "teleplay: nothing was posted.")
	}
	return nil
}

// checkLive runs the live check with the auth keys in the data directory. If a node uses these keys, the node runs
// the check, because Telegram may end a key that is used from two places, and limits logins with new keys.
func (d *doctor) checkLive(ctx context.Context, validSettings bool) {
	switch {
	case !validSettings:
		d.fault("settings", "the settings are missing or not valid", askDoctor)
		return
	case d.settings.BotToken == "":
		d.fault("settings", "this node has no TELEGRAM_BOT_TOKEN, and only the main bot may post", "run the check on the node that leads")
		return
	}
	unlock, err := config.LockDataDir(string(d.settings.DataDir))
	switch {
	case errors.As(err, new(config.DirInUseError)):
		d.askNodeForLiveCheck(ctx)
		return
	case err != nil:
		d.fault("data", "the directory DATA_DIR cannot be used", askDoctor)
		return
	}
	defer unlock()
	d.report(versionFinding(d.version, "no node is running"))
	o, err := settings.OpenTelegram(&d.settings, d.log)
	if err != nil {
		d.fault("data", "the file with the bots' auth keys cannot be read", askDoctor)
		return
	}
	o = health.WithTrace(o, &d.settings, &d.trace)
	if _, err := telegram.Skew(ctx, o); err != nil {
		if ctx.Err() == nil {
			d.fault("telegram", "Telegram does not respond", askDoctor)
		}
		return
	}
	pool := telegram.NewPool(o, d.settings.BotTokens())
	// The post must be deleted after the end of ctx, too. Run fails only for wrong options, and CheckLive reports those.
	defer cli.Background(context.WithoutCancel(ctx), pool.Run)()
	checkWithPool(ctx, pool, &d.trace, firstAdministrator(&d.settings), d.report)
}

// firstAdministrator returns a Telegram id, or 0.
func firstAdministrator(s *config.Settings) int64 {
	return cmp.Or(s.People().Administrators()...)
}

// versionFinding describes the program that runs the live check.
func versionFinding(version, situation string) Finding {
	return Finding{"version", StateOK, fmt.Sprintf("TelePlay %s on %s/%s; %s", version, runtime.GOOS, runtime.GOARCH, situation), ""}
}

func liveFinding(r telegram.LiveResult) Finding {
	f := Finding{r.Step, StateOK, r.Text, r.Hint}
	switch {
	case r.Failed:
		f.State = StateFault
	case r.Warning:
		f.State = StateWarning
	}
	return f
}

// teleplay doctor --live asks a running node for the check at its metrics port. This port has no login, so doctor
// proves that it may write to the data directory: it stores the hash of a random token in liveTokenFile, and sends
// the token. The node accepts the token once, and responds with one finding in JSON after each step.
const (
	liveTokenFile = "live-check"
	// maxLiveSilence is how long doctor waits for the node's next finding. All steps have shorter time limits.
	maxLiveSilence = 5 * time.Minute
)

func tokenHash(token string) string {
	hash := sha256.Sum256([]byte(token))
	return hex.EncodeToString(hash[:])
}

// LiveCheckHandler runs the live check with the node's pool. If doctor disconnects, the node deletes the post.
func LiveCheckHandler(version string, s config.Settings, pool *telegram.Pool, trace *calltrace.Trace) http.HandlerFunc {
	var running sync.Mutex
	return func(w http.ResponseWriter, r *http.Request) {
		file := filepath.Join(config.RealPath(s.DataDir), liveTokenFile)
		want, err := os.ReadFile(file)
		token, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		if err != nil || !ok || tokenHash(token) != string(want) || system.Remove(file) != nil {
			http.Error(w, "Only teleplay doctor --live can start this check.", http.StatusForbidden)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		send := func(f Finding) {
			_ = errors.Join(json.NewEncoder(w).Encode(f), http.NewResponseController(w).Flush()) // fails only if doctor has disconnected
		}
		switch {
		case s.BotToken == "":
			send(Finding{"node", StateFault, "the running node was started without TELEGRAM_BOT_TOKEN", "restart the node, so that it reads the new settings"})
		case !running.TryLock():
			send(Finding{"node", StateFault, "the node is running another live check", "run the check again when that one has ended"})
		default:
			defer running.Unlock()
			send(versionFinding(version, "the running node does the check"))
			checkWithPool(r.Context(), pool, trace, firstAdministrator(&s), send)
		}
	}
}

// askNodeForLiveCheck lets the node that uses the data directory run the live check, and reports its findings.
func (d *doctor) askNodeForLiveCheck(ctx context.Context) {
	token, file := rand.Text(), filepath.Join(string(d.settings.DataDir), liveTokenFile)
	if err := os.WriteFile(file, []byte(tokenHash(token)), 0o644); err != nil { // the node may run as another user
		d.fault("data", "no file can be written to the directory DATA_DIR", "free space on its disk, and run the check as the user of the node")
		return
	}
	defer system.Remove(file)
	limited, cancel := context.WithCancel(ctx)
	defer cancel()
	silence := time.AfterFunc(httpcall.Timeout, cancel)
	defer silence.Stop()
	resp, err := postWithToken(limited, d.metricsURL(health.LiveCheckPath), token)
	if err == nil {
		defer resp.Body.Close()
	}
	switch {
	case ctx.Err() != nil:
		return
	case err == nil && resp.StatusCode == http.StatusNotFound:
		d.fault("node",
			"the program at the address in PRIVATE_BIND does not know the live check",
			"restart the node, so that it runs the same version as this command")
		return
	case err != nil || resp.StatusCode != http.StatusOK:
		d.fault("node",
			"a process uses the directory DATA_DIR, but no node with that directory responds at the address in PRIVATE_BIND",
			"stop that process and run the check again")
		return
	}
	for findings := json.NewDecoder(resp.Body); ; {
		silence.Reset(maxLiveSilence)
		var f Finding
		switch err := findings.Decode(&f); {
		case err == nil:
			d.report(f)
		case errors.Is(err, io.EOF):
			return
		case ctx.Err() != nil:
			d.unchecked("node", "the remaining steps: the node ends the check and deletes the post", "")
			return
		default:
			d.fault("node",
				"the node has stopped responding during the check",
				"if the storage channel has the test post, delete it; until then it does no harm")
			return
		}
	}
}

// postWithToken sends a POST request without a body, and without the time limit of JSON.
func postWithToken(ctx context.Context, url, token string) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+token)
	return http.DefaultClient.Do(req)
}
