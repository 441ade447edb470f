package config

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestDataDirOfAnotherUser checks that a node uses a data directory that it can write to, even if it
// belongs to another user. If the node cannot write to the directory, the error says what to do.
func TestDataDirOfAnotherUser(t *testing.T) {
	if os.Geteuid() != 0 {
		needs.MissingRight(t, "giving a directory to another user needs root")
	}
	const owner, nodeUser = 12345, 12346
	dir := t.TempDir()
	for path, mode := range map[string]os.FileMode{filepath.Dir(dir): 0o711, dir: 0o777 | os.ModeSticky} {
		if err := os.Chmod(path, mode); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Chown(dir, owner, owner); err != nil {
		t.Fatal(err)
	}
	runtime.LockOSThread() // only this thread of the test accesses files as the user nodeUser
	defer runtime.UnlockOSThread()
	defer syscall.RawSyscall(syscall.SYS_SETFSUID, 0, 0, 0)
	syscall.RawSyscall(syscall.SYS_SETFSUID, nodeUser, 0, 0)
	if os.Chmod(dir, 0o700) == nil {
		t.Fatal("this test needs a directory whose permissions it cannot change, but this user can change them")
	}
	unlock, err := LockDataDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer unlock()
	if DataDirWarning(dir) == "" {
		t.Error("dataDirWarning returned no warning for a data directory that other users can open, want one")
	}
	_, err = LockDataDir(filepath.Dir(dir))
	if e := (*teleplay.Error)(nil); !errors.As(err, &e) || !strings.Contains(e.Hint, "chown -R") || !strings.Contains(e.Hint, "mount options uid=") {
		t.Errorf("a data directory that this user cannot write to returned the error %v, want one with a hint about chown and mount options", err)
	}
	own := filepath.Join(dir, "own")
	unlock, err = LockDataDir(own)
	if err != nil {
		t.Fatal(err)
	}
	defer unlock()
	if w := DataDirWarning(own); w != "" {
		t.Errorf("there is a warning about a data directory that only its owner can open: %s", w)
	}
}
