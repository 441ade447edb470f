package apps_test

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// playerFixture is a fixture with three films for players and download programs.
type playerFixture struct {
	*proctest.Fixture
	header string // HTTP header line with the user's access token
	films  []film
}

// film is a film in the library that is also a file on the local disk.
type film struct {
	id, name, path string
	url            string // the film's URL for programs that can send an Authorization header
	proxyURL       string // the film's URL for programs that cannot send an Authorization header; a proxy adds the header
}

// TestRealClients runs players and download programs. Each must get the same data from the node as
// from the local disk.
func TestRealClients(t *testing.T) {
	needs.Processes(t)
	needs.NoRaceDetector(t)
	f := newPlayerFixture(t)
	for name, client := range map[string]func(*testing.T, *playerFixture){
		"ffprobe": ffprobe, "ffmpeg": ffmpegPlayer, "mpv": mpv, "VLC": vlc, "GStreamer": gstreamer,
		"curl": curl, "wget": wget, "aria2": aria2, "rclone": rclone, "httpdirfs": httpdirfs,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			client(t, f)
		})
	}
}

// newPlayerFixture creates a film of one minute with a key frame each second. It sends three
// versions of the film to the bot: an MP4 with the index at the start, an MP4 with the index at the
// end, and a Matroska file.
func newPlayerFixture(t *testing.T) *playerFixture {
	t.Helper()
	dir := t.TempDir()
	if err := os.Chmod(filepath.Dir(dir), 0o755); err != nil { // VLC runs as another user and must be able to read the films
		t.Fatal(err)
	}
	first, last, mkv := filepath.Join(dir, "first.mp4"), filepath.Join(dir, "last.mp4"), filepath.Join(dir, "film.mkv")
	runProgram(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=640x360:rate=25:duration=60", "-f", "lavfi", "-i", "sine=duration=60",
		"-c:v", "mpeg4", "-b:v", "900k", "-g", "25", "-c:a", "aac", "-movflags", "+faststart", first)
	runProgram(t, "ffmpeg", "-v", "error", "-i", first, "-c", "copy", last, "-c", "copy", mkv)

	return sendFilms(t, proctest.NewFixture(t), first, last, mkv)
}

// sendFilms sends local files to the bot of a node.
func sendFilms(t *testing.T, node *proctest.Fixture, files ...string) *playerFixture {
	t.Helper()
	f := &playerFixture{Fixture: node}
	f.header = "Authorization: Bearer " + f.Token
	signed := f.startAuthProxy()
	for _, file := range files {
		name := filepath.Base(file)
		id, err := f.SendFile(t.Context(), map[string]any{"media": map[string]any{"kind": "video", "file_name": name, "source": map[string]any{"path": file}}})
		if err != nil {
			t.Fatal(err)
		}
		path := "/api/stream/" + id + "/" + name
		f.films = append(f.films, film{id, name, file, f.URL + path, signed + path})
	}
	return f
}

// startAuthProxy starts a proxy that adds the header with the user's access token to each request
// to the node and changes nothing else. It returns the URL of the proxy.
func (f *playerFixture) startAuthProxy() string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		f.T.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var tasks sync.WaitGroup
	f.T.Cleanup(func() {
		stop()
		_ = ln.Close()
		tasks.Wait()
	})
	forward := func(client net.Conn) {
		node, err := net.Dial("tcp", strings.TrimPrefix(f.URL, "http://"))
		if err != nil {
			_ = client.Close()
			return
		}
		cut := func() { _, _ = client.Close(), node.Close() }
		defer context.AfterFunc(ctx, cut)()
		tasks.Go(func() {
			defer cut()
			_, _ = io.Copy(client, node)
		})
		defer cut()
		begins := true
		for lines := bufio.NewReader(client); ; {
			line, err := lines.ReadString('\n')
			if err != nil {
				return
			}
			if begins {
				line += f.header + "\r\n"
			}
			begins = line == "\r\n"
			if _, err := io.WriteString(node, line); err != nil {
				return
			}
		}
	}
	tasks.Go(func() {
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			tasks.Go(func() { forward(c) })
		}
	})
	return "http://" + ln.Addr().String()
}

// runProgram runs a program to its end and returns its output.
func runProgram(t *testing.T, name string, args ...string) []byte {
	t.Helper()
	return runProgramAs(t, nil, name, args...)
}

func runProgramAs(t *testing.T, credential *syscall.Credential, name string, args ...string) []byte {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	var out, output bytes.Buffer
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = &out, &output, &syscall.SysProcAttr{Credential: credential}
	if err := cmd.Run(); errors.Is(err, exec.ErrNotFound) {
		t.Fatalf("a program for this test is missing (%v): \"make deps\" installs it", err)
	} else if err != nil {
		t.Fatalf("the command %s failed: %v\n%s", cmd, err, output.Bytes())
	}
	return out.Bytes()
}

// checkSameFile checks that the downloaded file got has the same content as the film.
func checkSameFile(t *testing.T, got string, f film) {
	t.Helper()
	want, err := os.ReadFile(f.path)
	if err != nil {
		t.Fatal(err)
	}
	if b, err := os.ReadFile(got); err != nil || !bytes.Equal(b, want) {
		t.Errorf("download of %s: got %d of %d bytes, or wrong bytes (%v)", f.name, len(b), len(want), err)
	}
}
