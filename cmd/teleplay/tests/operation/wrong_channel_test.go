package operation_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestWrongChannel starts a new node with a mistyped channel id. The node must not become ready,
// and its log, /ready, teleplay status and teleplay doctor must say why. With the right id, a node
// must then start with the same data directory.
func TestWrongChannel(t *testing.T) {
	tg := proctest.StartTelegram(t, "--bots=1")
	dir, port := t.TempDir(), freeport.For(t)
	metrics := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	settings := append(tg.NodeSettings(dir, port), "PRIVATE_BIND="+metrics)
	wrong := append(settings, "TELEGRAM_STORAGE_CHANNEL_ID=-1001234567890")
	node := proctest.StartProcess(t, wrong, "serve")
	wait.Until(t, "/ready names the problem", func() bool {
		r, err := http.Get(fmt.Sprintf("http://127.0.0.1:%d/ready", port))
		if err != nil {
			return false
		}
		defer r.Body.Close()
		if r.StatusCode == http.StatusOK {
			t.Fatal("the node is ready, although it has the id of a wrong storage channel")
		}
		body, _ := io.ReadAll(r.Body)
		return strings.Contains(string(body), "The bot cannot use the storage channel.")
	})
	const cure = "TELEGRAM_STORAGE_CHANNEL_ID is the id of this channel"
	wait.Until(t, "the log says what to do", func() bool { return strings.Contains(node.Log(), cure) })
	if code, out, _ := proctest.RunCommand(t, settings, "status", "--once"); code != 1 || !strings.Contains(strings.Join(strings.Fields(out), " "), cure) {
		t.Errorf("teleplay status has the exit code %d, want 1 and a text that says how to correct the channel id:\n%s", code, out)
	}
	if code, findings := runDoctor(t, append(wrong, "AUTH_USERS=1")); code != 1 || findings[0].Check != "bots" || !strings.Contains(findings[0].Cure, cure) {
		t.Errorf("with the wrong channel id, teleplay doctor has the exit code %d and the findings %+v, want 1 and how to correct the id", code, findings)
	}
	if err := node.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	node.WaitExit()
	if code, findings := runDoctor(t, settings); code != 0 {
		t.Errorf("with the right channel id, teleplay doctor has the exit code %d and the findings %+v, want 0", code, findings)
	}
	proctest.WaitNode(t, proctest.StartProcess(t, settings, "serve"), port)
}
