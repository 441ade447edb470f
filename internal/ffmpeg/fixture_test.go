package ffmpeg_test

import (
	"bytes"
	"context"
	"io"
	"os/exec"
	"strings"
	"sync"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ffmpeg"
)

var installed = sync.OnceValues(func() (*ffmpeg.Programs, error) { return ffmpeg.Find(context.Background(), ffmpeg.Options{}) })

func programs(t *testing.T) *ffmpeg.Programs {
	t.Helper()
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
