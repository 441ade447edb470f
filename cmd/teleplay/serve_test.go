package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/telegram"
)

func TestServeLocksDataDir(t *testing.T) {
	t.Parallel()
	tg := startTelegram(t, "--bots=1")
	dir, port := t.TempDir(), freeport.For(t)
	first := startProcess(t, tg.nodeSettings(dir, port), "serve")
	waitNode(t, first, port)
	second := startProcess(t, tg.nodeSettings(dir, freeport.For(t)), "serve")
	if status := second.waitExit(); status != 1 || !strings.Contains(second.log(), "another process uses the data directory") {
		t.Errorf("a second node with the same data directory ended with exit code %d\n%s", status, second.log())
	}
	third := startProcess(t, tg.nodeSettings(t.TempDir(), port), "serve")
	if status := third.waitExit(); status != 1 || !strings.Contains(third.log(), fmt.Sprintf("127.0.0.1:%d is in use", port)) {
		t.Errorf("a second node with the same port ended with exit code %d\n%s", status, third.log())
	}
	if err := first.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if status := first.waitExit(); status != 0 {
		t.Errorf("after SIGTERM the node ended with exit code %d\n%s", status, first.log())
	}
}

// TestServeRefusesDamagedKeys checks a node whose file with the bots' auth keys is damaged or was
// encrypted with another secret. The node must end with one line that names the file, and must not
// change the file.
func TestServeRefusesDamagedKeys(t *testing.T) {
	t.Parallel()
	tg := startTelegram(t, "--bots=1")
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
	good := store(testSecret)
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
		p := startProcess(t, tg.nodeSettings(dir, freeport.For(t)), "serve")
		if status := p.waitExit(); status != 1 || strings.Count(p.log(), file) != 1 || !strings.Contains(p.log(), "restore the file") || strings.Contains(p.log(), "goroutine") {
			t.Errorf("key file %q: the node ended with exit code %d\n%s", name, status, p.log())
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
	waitNode(t, startProcess(t, tg.nodeSettings(dir, port), "serve"), port)
}
