package uploader_test

import (
	"bytes"
	"context"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/uploader"
)

// fixture is a folder Films, a server, and a command that sends the one to the other.
type fixture struct {
	*server
	t       *testing.T
	dir     string // contains Films
	env     []string
	command uploader.Command
	out     bytes.Buffer // of the last run
}

// test runs body with a fixture and a clock of its own.
func test(t *testing.T, body func(f *fixture)) {
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{server: &server{library: map[string]stored{}}, t: t, dir: t.TempDir()}
		f.env = []string{"TELEPLAY_TOKEN=secret", "XDG_CONFIG_HOME=" + t.TempDir()}
		f.command = uploader.Command{Paths: []string{f.path("")}, Server: "localhost"}
		f.must(os.Mkdir(f.path(""), 0o700))
		body(f)
	})
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) path(name string) string { return filepath.Join(f.dir, "Films", name) }

// write writes a file of an hour ago, whose bytes depend on its name and size.
func (f *fixture) write(name string, size int) {
	content := make([]byte, size)
	sum := crc32.ChecksumIEEE([]byte(name))
	rand.NewChaCha8([32]byte{byte(sum), byte(sum >> 8), byte(size)}).Read(content)
	f.must(os.MkdirAll(filepath.Dir(f.path(name)), 0o700))
	f.must(os.WriteFile(f.path(name), content, 0o600))
	f.setDate(name, -time.Hour)
}

func (f *fixture) setDate(name string, fromNow time.Duration) {
	f.must(os.Chtimes(f.path(name), time.Time{}, time.Now().Add(fromNow)))
}

// overwrite writes some bytes into a file, or behind its end, now.
func (f *fixture) overwrite(name string, offset int64) {
	file, err := os.OpenFile(f.path(name), os.O_WRONLY, 0)
	f.must(err)
	defer file.Close()
	_, err = file.WriteAt([]byte("other bytes"), offset)
	f.must(err)
	f.setDate(name, 0)
}

// start starts the command. stop is like Ctrl-C. wait checks the exit status, and that the output has these texts.
func (f *fixture) start() (stop func(), wait func(status int, texts ...string)) {
	ctx, cancel := context.WithCancel(f.t.Context())
	f.out.Reset()
	ended := make(chan int, 1)
	go func() {
		status, problem := f.command.Execute(ctx, uploader.System{Env: f.env, Stdout: &f.out, Transport: f.server})
		f.out.WriteString(problem)
		ended <- status
	}()
	return cancel, func(status int, texts ...string) {
		f.t.Helper()
		if got := <-ended; got != status {
			f.t.Fatalf("the exit status is %d, want %d:\n%s", got, status, &f.out)
		}
		for _, text := range texts {
			if !strings.Contains(f.out.String(), text) {
				f.t.Fatalf("the output lacks %q:\n%s", text, &f.out)
			}
		}
	}
}

// run runs the command to its end, and returns how long it took.
func (f *fixture) run(status int, texts ...string) time.Duration {
	f.t.Helper()
	began := time.Now()
	_, wait := f.start()
	wait(status, texts...)
	return time.Since(began)
}

// pass lets time pass.
func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// wantLibrary checks that the library has exactly these files of Films, with the bytes that they have now.
func (f *fixture) wantLibrary(names ...string) {
	f.t.Helper()
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, name := range names {
		want, err := os.ReadFile(f.path(name))
		if f.must(err); !bytes.Equal(f.library["Films/"+name].content, want) {
			f.t.Fatalf("the library lacks %s, or has other bytes", name)
		}
	}
	if len(f.library) != len(names) {
		f.t.Fatalf("the library has %q, want %q", slices.Sorted(maps.Keys(f.library)), names)
	}
}

func (f *fixture) wantReceived(want int64) {
	f.t.Helper()
	if f.received != want {
		f.t.Fatalf("the server has received %d bytes, want %d:\n%s", f.received, want, &f.out)
	}
}

func isFinish(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/finish") }
