package operation_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/telegram"
)

func TestServeLocksDataDir(t *testing.T) {
	t.Parallel()
	tg := proctest.StartTelegram(t, "--bots=1")
	dir, port := t.TempDir(), freeport.For(t)
	first := proctest.StartProcess(t, tg.NodeSettings(dir, port), "serve")
	proctest.WaitNode(t, first, port)
	second := proctest.StartProcess(t, tg.NodeSettings(dir, freeport.For(t)), "serve")
	if status := second.WaitExit(); status != 1 || !strings.Contains(second.Log(), "another process uses the data directory") {
		t.Errorf("a second node with the same data directory ended with exit code %d\n%s", status, second.Log())
	}
	third := proctest.StartProcess(t, tg.NodeSettings(t.TempDir(), port), "serve")
	if status := third.WaitExit(); status != 1 || !strings.Contains(third.Log(), fmt.Sprintf("127.0.0.1:%d is in use", port)) {
		t.Errorf("a second node with the same port ended with exit code %d\n%s", status, third.Log())
	}
	if err := first.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if status := first.WaitExit(); status != 0 {
		t.Errorf("after SIGTERM the node ended with exit code %d\n%s", status, first.Log())
	}
}

// TestServeRefusesDamagedKeys checks a node whose file with the bots' auth keys is damaged or was
// encrypted with another secret. The node must end with one line that names the file, and must not
// change the file.
func TestServeRefusesDamagedKeys(t *testing.T) {
	t.Parallel()
	tg := proctest.StartTelegram(t, "--bots=1")
	store := func(secret string) []byte {
		file := filepath.Join(t.TempDir(), "telegram.keys")
		keys, err := telegram.OpenKeys(file, [][]byte{config.SealingKey(secret)}, config.KeyStoreName)
		if err == nil {
			err = keys.Put(7, 2, telegram.Key{Salt: 1})
		}
		b, failed := os.ReadFile(file)
		if err = errors.Join(err, failed); err != nil {
			t.Fatal(err)
		}
		return b
	}
	good := store(proctest.Secret)
	damaged := bytes.Clone(good)
	damaged[len(damaged)/2] ^= 1
	for name, bad := range map[string][]byte{
		"garbage": []byte("not a key store"), "empty": {}, "cut short": good[:len(good)-1], "damaged": damaged,
		"another secret": store("another secret, 32 bytes long....."),
	} {
		dir := t.TempDir()
		file := filepath.Join(dir, "telegram.keys")
		if err := os.WriteFile(file, bad, 0o600); err != nil {
			t.Fatal(err)
		}
		p := proctest.StartProcess(t, tg.NodeSettings(dir, freeport.For(t)), "serve")
		if status := p.WaitExit(); status != 1 || strings.Count(p.Log(), file) != 1 ||
			!strings.Contains(p.Log(), "restore the file") || strings.Contains(p.Log(), "goroutine") {
			t.Errorf("key file %q: the node ended with exit code %d\n%s", name, status, p.Log())
		}
		if b, _ := os.ReadFile(file); !bytes.Equal(b, bad) {
			t.Errorf("key file %q: the node has replaced the damaged file", name)
		}
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "telegram.keys"), good, 0o600); err != nil {
		t.Fatal(err)
	}
	port := freeport.For(t)
	proctest.WaitNode(t, proctest.StartProcess(t, tg.NodeSettings(dir, port), "serve"), port)
}
