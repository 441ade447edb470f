package system

import (
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func newFile(t *testing.T, content string) string {
	path := filepath.Join(t.TempDir(), "file")
	check.OK(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func TestOnlyOneHasTheLock(t *testing.T) {
	path := newFile(t, "kept")
	lock := check.Must(Lock(path))(t)
	_, err := Lock(path)
	check.Equal(t, errors.Is(err, ErrLocked), true)
	check.OK(t, lock.Close())
	check.OK(t, check.Must(Lock(path))(t).Close())
	check.Equal(t, string(check.Must(os.ReadFile(path))(t)), "kept")
}

func TestAnOpenFileCanBeRenamedAndDeleted(t *testing.T) {
	path := newFile(t, "chunk")
	f := check.Must(Open(path))(t)
	check.OK(t, Rename(path, path+".kept"))
	check.OK(t, Remove(path+".kept"))
	check.Equal(t, string(check.Must(io.ReadAll(f))(t)), "chunk")
	check.OK(t, f.Close())
	if _, err := Open(path + ".kept"); !errors.Is(err, fs.ErrNotExist) || IsUnavailable(err) {
		t.Errorf("opening the deleted file: %v", err)
	}
	check.OK(t, SyncDir(filepath.Dir(path)))
}

func TestChangesOutlastAVirusScanner(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		path := newFile(t, "old")
		for _, change := range []func() error{func() error { return Rename(newFile(t, "new"), path) }, func() error { return Remove(path) }} {
			scanner := check.Must(os.Open(path))(t)
			defer scanner.Close()
			time.AfterFunc(time.Second, func() { scanner.Close() })
			check.OK(t, change())
		}
	})
}

func TestAScratchFileLeavesNothing(t *testing.T) {
	dir := t.TempDir()
	f := check.Must(CreateScratch(dir, "photo"))(t)
	check.Must(f.WriteAt([]byte("photo"), 0))(t)
	check.Equal(t, string(check.Must(io.ReadAll(io.NewSectionReader(f, 0, 9)))(t)), "photo")
	check.OK(t, f.Close())
	check.Equal(t, len(check.Must(os.ReadDir(dir))(t)), 0)
}

func TestANewDirectoryIsPrivate(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a", "b")
	for range 2 {
		check.OK(t, MkdirPrivate(dir))
	}
	check.Equal(t, IsOpenToOthers(dir), false)
	check.OK(t, os.WriteFile(filepath.Join(dir, "file"), nil, 0o600))
	if MkdirPrivate(filepath.Join(dir, "file")) == nil {
		t.Error("a file was taken for a directory")
	}
}

func TestAPortInUseIsRecognized(t *testing.T) {
	first := check.Must(net.Listen("tcp", "127.0.0.1:0"))(t)
	defer first.Close()
	if _, err := net.Listen("tcp", first.Addr().String()); !IsPortInUse(err) || IsDiskFull(err) {
		t.Errorf("the error is not recognized: %v", err)
	}
}

func TestAClientThatLeavesIsNoticed(t *testing.T) {
	listener := check.Must(net.Listen("tcp", "127.0.0.1:0"))(t)
	defer listener.Close()
	for way, linger := range map[string]int{"closed": -1, "reset": 0} {
		client := check.Must(net.Dial("tcp", listener.Addr().String()))(t).(*net.TCPConn)
		server := check.Must(listener.Accept())(t).(*net.TCPConn)
		defer server.Close()
		hasLeft := func() (left bool) {
			check.OK(t, check.Must(server.SyscallConn())(t).Control(func(socket uintptr) { left = HasPeerClosed(socket) }))
			return left
		}
		check.Equal(t, hasLeft(), false)
		check.Must(io.WriteString(client, "ab"))(t)
		check.Must(io.ReadFull(server, make([]byte, 1)))(t)
		check.Equal(t, hasLeft(), false) // although there is something to read
		check.Must(io.ReadFull(server, make([]byte, 1)))(t)
		check.OK(t, errors.Join(client.SetLinger(linger), client.Close()))
		wait.Until(t, "the connection counts as "+way, hasLeft)
	}
}

func TestFactsOfTheMachine(t *testing.T) {
	free := check.Must(FreeSpace(t.TempDir()))(t)
	if free < 1<<20 || MaxOpenFiles() < 64 || (runtime.GOOS != "linux" && (Memory() < 1<<29 || Memory() > 1<<45)) {
		t.Errorf("%d bytes are free, %d files may be open, and the memory has %d bytes", free, MaxOpenFiles(), Memory())
	}
	if _, err := FreeSpace(filepath.Join(t.TempDir(), "missing")); err == nil {
		t.Error("a missing directory has free space")
	}
}
