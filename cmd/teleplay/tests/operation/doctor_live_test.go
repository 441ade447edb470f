package operation_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// newLiveFixture returns a running node with one file.
func newLiveFixture(t *testing.T) *proctest.BackupFixture {
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(1)
	return f
}

// checkLive runs teleplay doctor --live and returns all that it has printed, which must contain nothing private.
func checkLive(f *proctest.BackupFixture, wantStatus int, settings ...string) string {
	f.T.Helper()
	status, stdout, stderr := proctest.RunCommand(f.T, append(f.Machine(), settings...), "doctor", "--live", "--yes")
	out := stdout + stderr
	if status != wantStatus {
		f.T.Fatalf("the live check has the exit code %d, want %d:\n%s", status, wantStatus, out)
	}
	private := []string{f.Data, os.TempDir(), "127.0.0.1", proctest.Secret, "1700000001", fmt.Sprint(f.Telegram.Users[0].ID)}
	for _, b := range f.Telegram.Bots {
		private = append(private, b.Username, fmt.Sprint(b.ID))
	}
	for _, text := range private {
		if strings.Contains(out, text) {
			f.T.Errorf("the live check has printed %q:\n%s", text, out)
		}
	}
	return out
}

func testPosts(f *proctest.BackupFixture) (n int) {
	for _, p := range f.Posts() {
		if strings.HasPrefix(p.Text, teleplay.LiveCheckHeading) {
			n++
		}
	}
	return n
}

// interruptLiveCheck sends a signal to teleplay doctor --live while it waits for the response to a call.
func interruptLiveCheck(f *proctest.BackupFixture, method string, signal os.Signal) {
	f.T.Helper()
	called := f.HoldCall(method, 1, true)
	p := proctest.StartProcess(f.T, f.Machine(), "doctor", "--live", "--yes")
	called()
	f.Must(p.Cmd.Process.Signal(signal))
	if p.WaitExit() == 0 {
		f.T.Error("an interrupted live check has the exit code 0")
	}
}

func TestLiveCheckWithRunningAndStoppedNode(t *testing.T) {
	f := newLiveFixture(t)
	f.Must(f.People[0].Login(t.Context())) // a bot may write only to people who have written to it
	bot := func(i int, change map[string]any) {
		f.InTelegram("PATCH", fmt.Sprintf("/bots/%d", f.Telegram.Bots[i].ID), change, nil)
	}
	for _, situation := range []string{"the running node does the check", "no node is running"} {
		out := checkLive(f, 0)
		for _, want := range []string{situation, "the main bot has read the right bytes", "helper bot 1 has read the right bytes", "with the first one",
			"tmp_sessions", "has edited the post", "has replaced the file", "after seeks", "helper bot 1: calls for bytes", "has deleted the post",
			"has sent the first administrator a message", "No problems found."} {
			proctest.WantText(t, out, want)
		}
		bot(0, map[string]any{"rights": []string{"post", "edit"}})
		proctest.WantText(t, checkLive(f, 1), "the main bot may not delete messages")
		bot(0, map[string]any{"rights": []string{"post", "edit", "delete"}})
		if interruptLiveCheck(f, "messages.editMessage", os.Interrupt); situation == "no node is running" && testPosts(f) > 0 {
			t.Error("the interrupted live check has ended before it deleted its post")
		}
		wait.Until(t, "the post is deleted", func() bool { return testPosts(f) == 0 })
		if situation == "no node is running" {
			break
		}
		f.SendAndWait(1) // the node still gets its updates
		var s health.Status
		f.Must(httpcall.JSON(t.Context(), http.MethodGet, fmt.Sprintf("http://127.0.0.1:%d/status", f.Port+1), "", nil, &s))
		if alarms := fmt.Sprint(s.Nodes[0].Alarms); strings.Contains(alarms, "Another program") {
			t.Errorf("the node has the alarms %s", alarms)
		}
		proctest.WantText(t, checkLive(f, 1, "PRIVATE_BIND=127.0.0.1:0"), "no node with that directory responds")
		f.Node.Kill()
	}
	proctest.WantText(t, checkLive(f, 1, "JWT_SECRET=another secret of thirty-two bytes"), "auth keys cannot be read")
	proctest.WantText(t, checkLive(f, 1, "DATA_DIR="+filepath.Join(f.Data, "lock")), "run teleplay doctor without --live")

	interruptLiveCheck(f, "messages.sendMedia", os.Kill)
	interruptLiveCheck(f, "messages.editMessage", os.Kill)
	var stats, want struct {
		Totals struct{ Exchanges, Logins, Floods int }
	}
	// The node has then logged its two bots in by itself. The first check has added one auth key for another data centre.
	if needs.LongVariant() {
		want.Totals.Exchanges, want.Totals.Logins = 3, 2
	}
	if f.InTelegram("GET", "/stats", nil, &stats); stats != want {
		t.Errorf("after the live checks Telegram has counted %+v, want %+v", stats.Totals, want.Totals)
	}
	f.Run(0, "", "rebuild")
	if files := f.Rows(`SELECT file_name FROM files`); len(files) != 2 || testPosts(f) != 2 {
		t.Errorf("after two killed checks and a rebuild, the library has the files %q and the channel %d test posts, want 2 of each", files, testPosts(f))
	}
}

func TestLiveCheckNeedsConsent(t *testing.T) {
	for args, want := range map[string]string{"doctor --live": "Add --yes", "doctor --yes": "without --live"} {
		if status, stdout, stderr := proctest.RunCommand(t, nil, strings.Fields(args)...); status != 2 || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("teleplay %s has the exit code %d and prints %q and %q, want 2 and %q", args, status, stdout, stderr, want)
		}
	}
}
