package backups_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestRepeatedKeyChangeContinues(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(1)
	f.BackUp()
	f.Node.Kill()
	f.InTelegram("POST", "/faults",
		map[string]any{"method": "messages.sendMedia", "do": map[string]any{"error": map[string]any{"code": 403, "message": "CHAT_WRITE_FORBIDDEN"}}}, nil)
	proctest.WantText(t, f.Run(1, "yes\n", "recovery-key", "--change"), "keep both keys")
	next := f.Run(0, "", "recovery-key")
	if again := f.Run(0, "yes\n", "recovery-key", "--change"); again != next || len(copyPosts(f)) != 1 {
		t.Errorf("the second command has printed the key %q, want %q; the channel has %d backups", again, next, len(copyPosts(f)))
	}
}

// TestRestoreNamesAnotherKey restores the copy of a replaced library, which has a key of its own.
func TestRestoreNamesAnotherKey(t *testing.T) {
	t.Parallel()
	const notice = "has another recovery key"
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(1)
	f.BackUp()
	f.Node.Kill()
	f.DeleteDatabase()
	f.Serve()
	f.SendAndWait(1)
	f.Node.Kill()
	if report := f.Run(0, f.Key+"\ny\n", "restore"); strings.Contains(report, notice) {
		t.Errorf("the library has the typed key, but the report is: %s", report)
	}
	replaced, err := filepath.Glob(filepath.Join(f.Data, "replaced-*"))
	f.Must(err)
	proctest.WantText(t, f.Run(0, f.Key+"\ny\n", "restore", replaced[0]), notice, "under Settings")
}
