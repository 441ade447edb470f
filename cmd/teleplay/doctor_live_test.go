package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// newLiveFixture returns a running node with one file.
func newLiveFixture(t *testing.T) *backupFixture {
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(1)
	return f
}

// checkLive runs teleplay doctor --live and returns all that it has printed, which must contain nothing private.
func (f *backupFixture) checkLive(wantStatus int, settings ...string) string {
	f.t.Helper()
	status, stdout, stderr := runCommand(f.t, append(f.machine(), settings...), "doctor", "--live", "--yes")
	out := stdout + stderr
	if status != wantStatus {
		f.t.Fatalf("the live check has the exit code %d, want %d:\n%s", status, wantStatus, out)
	}
	private := []string{f.data, os.TempDir(), "127.0.0.1", testSecret, "1700000001", fmt.Sprint(f.tg.Users[0].ID)}
	for _, b := range f.tg.Bots {
		private = append(private, b.Username, fmt.Sprint(b.ID))
	}
	for _, text := range private {
		if strings.Contains(out, text) {
			f.t.Errorf("the live check has printed %q:\n%s", text, out)
		}
	}
	return out
}

func (f *backupFixture) testPosts() (n int) {
	for _, p := range f.posts() {
		if strings.HasPrefix(p.Text, teleplay.LiveCheckHeading) {
			n++
		}
	}
	return n
}

// interruptLiveCheck sends a signal to teleplay doctor --live while it waits for the response to a call.
func (f *backupFixture) interruptLiveCheck(method string, signal os.Signal) {
	f.t.Helper()
	called := f.holdCall(method, 1, true)
	p := startProcess(f.t, f.machine(), "doctor", "--live", "--yes")
	called()
	f.must(p.cmd.Process.Signal(signal))
	if p.waitExit() == 0 {
		f.t.Error("an interrupted live check has the exit code 0")
	}
}

func TestLiveCheckWithRunningAndStoppedNode(t *testing.T) {
	f := newLiveFixture(t)
	bot := func(i int, change map[string]any) {
		f.inTelegram("PATCH", fmt.Sprintf("/bots/%d", f.tg.Bots[i].ID), change, nil)
	}
	for _, situation := range []string{"the running node does the check", "no node is running"} {
		out := f.checkLive(0)
		for _, want := range []string{situation, "the main bot has read 5 ranges", "helper bot 1 has read 5 ranges", "with the first one", "tmp_sessions", "has edited the post", "has replaced the file", "has deleted the post", "No problems found."} {
			wantText(t, out, want)
		}
		bot(0, map[string]any{"rights": []string{"post", "edit"}})
		wantText(t, f.checkLive(1), "the main bot may not delete messages")
		bot(0, map[string]any{"rights": []string{"post", "edit", "delete"}})
		if f.interruptLiveCheck("messages.editMessage", os.Interrupt); situation == "no node is running" && f.testPosts() > 0 {
			t.Error("the interrupted live check has ended before it deleted its post")
		}
		wait.Until(t, "the post is deleted", func() bool { return f.testPosts() == 0 })
		if situation == "no node is running" {
			break
		}
		f.sendAndWait(1) // the node still gets its updates
		var s server.Status
		f.must(callJSON(t.Context(), http.MethodGet, fmt.Sprintf("http://127.0.0.1:%d/status", f.port+1), "", nil, &s))
		if alarms := fmt.Sprint(s.Nodes[0].Alarms); strings.Contains(alarms, "Another program") {
			t.Errorf("the node has the alarms %s", alarms)
		}
		wantText(t, f.checkLive(1, "PRIVATE_BIND=127.0.0.1:0"), "no node with that directory responds")
		f.node.kill()
	}
	wantText(t, f.checkLive(1, "JWT_SECRET=another secret of thirty-two bytes"), "auth keys cannot be read")
	wantText(t, f.checkLive(1, "DATA_DIR="+filepath.Join(f.data, "lock")), "run teleplay doctor without --live")

	f.interruptLiveCheck("messages.sendMedia", os.Kill)
	f.interruptLiveCheck("messages.editMessage", os.Kill)
	var stats, want struct {
		Totals struct{ Exchanges, Logins, Floods int }
	}
	if needs.LongVariant() { // the node has then logged its two bots in by itself
		want.Totals.Exchanges, want.Totals.Logins = 2, 2
	}
	if f.inTelegram("GET", "/stats", nil, &stats); stats != want {
		t.Errorf("after the live checks Telegram has counted %+v, want %+v", stats.Totals, want.Totals)
	}
	f.run(0, "", "rebuild")
	if files := f.rows(`SELECT file_name FROM files`); len(files) != 2 || f.testPosts() != 2 {
		t.Errorf("after two killed checks and a rebuild, the library has the files %q and the channel %d test posts, want 2 of each", files, f.testPosts())
	}
}

func TestLiveCheckNeedsConsent(t *testing.T) {
	for args, want := range map[string]string{"doctor --live": "Add --yes", "doctor --yes": "without --live"} {
		if status, stdout, stderr := runCommand(t, nil, strings.Fields(args)...); status != 2 || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("teleplay %s has the exit code %d and prints %q and %q, want 2 and %q", args, status, stdout, stderr, want)
		}
	}
}

// TestOnlyDoctorStartsLiveCheck: the metrics port has no login.
func TestOnlyDoctorStartsLiveCheck(t *testing.T) {
	dir := t.TempDir()
	s := httptest.NewServer(liveCheckHandler(dir, false, nil))
	defer s.Close()
	post := func(token string, want int) {
		t.Helper()
		resp, err := postWithToken(t.Context(), s.URL+server.LiveCheckPath, token)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if body, _ := io.ReadAll(resp.Body); resp.StatusCode != want {
			t.Errorf("with the token %q, the response is %d %s, want %d", token, resp.StatusCode, body, want)
		}
	}
	post("right", http.StatusForbidden)
	if err := os.WriteFile(filepath.Join(dir, liveTokenFile), []byte(tokenHash("right")), 0o600); err != nil {
		t.Fatal(err)
	}
	post("", http.StatusForbidden)
	post(tokenHash("right"), http.StatusForbidden)
	post("right", http.StatusOK)
	post("right", http.StatusForbidden)
}
