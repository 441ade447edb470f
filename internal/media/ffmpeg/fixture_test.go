package ffmpeg_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"go.uber.org/goleak"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestMain(m *testing.M) {
	if os.Getenv("FFMPEG_TEST_NODE") != "" {
		actAsNode()
	}
	goleak.VerifyTestMain(m)
}

// actAsNode starts a process that neither reads nor writes, prints its id, and waits until it is killed.
func actAsNode() {
	p, err := ffmpeg.Find(context.Background(), ffmpeg.Options{Path: os.Getenv("FFMPEG_TEST_NODE")})
	if err != nil {
		panic(err)
	}
	process, err := p.Start(context.Background(), listPackets(inputOf(nil)))
	if err != nil {
		panic(err)
	}
	process.Read(make([]byte, 1))
	fmt.Println(process.PID())
	io.Copy(io.Discard, os.Stdin)
	os.Exit(1)
}

// standIn writes a script that says it is this version of ffmpeg with these encoders, and otherwise runs body.
func standIn(t *testing.T, version, encoders, body string) string {
	t.Helper()
	dir := t.TempDir()
	script := `#!/bin/sh
PATH=/usr/bin:/bin
case $2 in
-version) echo "ffmpeg version ` + version + ` Copyright"; exit ;;
-encoders) for e in ` + encoders + `; do echo " V....D $e H.264"; done; exit ;;
-filters) exit ;;
esac
` + body
	syscall.ForkLock.RLock() // a child that inherits the open file would make the script busy
	defer syscall.ForkLock.RUnlock()
	for _, name := range []string{"ffmpeg", "ffprobe"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(script), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(dir, "ffmpeg")
}

func find(t *testing.T, o ffmpeg.Options) *ffmpeg.Programs {
	t.Helper()
	p, err := ffmpeg.Find(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

var installed = sync.OnceValues(func() (*ffmpeg.Programs, error) { return ffmpeg.Find(context.Background(), ffmpeg.Options{}) })

func programs(t *testing.T) *ffmpeg.Programs {
	t.Helper()
	needs.Program(t, "ffmpeg")
	p, err := installed()
	if err != nil {
		t.Fatalf("%v (make deps installs ffmpeg)", err)
	}
	return p
}

// rawFilm is a Matroska file of 30 s and 6.5 MB.
var rawFilm = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("ffmpeg", strings.Fields("-v error -f lavfi -i testsrc2=s=160x90:r=10:d=30 -c:v rawvideo -f matroska -")...).Output()
})

func film(t *testing.T) []byte {
	t.Helper()
	needs.Program(t, "ffmpeg")
	b, err := rawFilm()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func inputOf(b []byte) ffmpeg.Input {
	return ffmpeg.Input{Size: int64(len(b)), Open: func(_ context.Context, r teleplay.Range) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(b[r.Start:r.End()])), nil
	}}
}

// listPackets prints a line for each packet of the input.
func listPackets(in ffmpeg.Input) ffmpeg.Command {
	return ffmpeg.Command{Input: in, After: strings.Fields("-c copy -f framecrc pipe:1")}
}

func start(t *testing.T, p *ffmpeg.Programs, c ffmpeg.Command) *ffmpeg.Process {
	t.Helper()
	process, err := p.Start(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { process.Close() })
	return process
}

func run(t *testing.T, p *ffmpeg.Programs, c ffmpeg.Command) (string, error) {
	t.Helper()
	b, err := io.ReadAll(start(t, p, c))
	return string(b), err
}
