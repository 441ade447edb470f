package apps_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func ffprobe(t *testing.T, fix *playerFixture) {
	for _, f := range fix.films {
		probe := func(at string, options ...string) string {
			out := runProgram(t, "ffprobe",
				append(options, "-v", "error", "-of", "json", "-count_packets", "-show_format", "-show_streams", "-show_chapters", at)...)
			return strings.Replace(string(out), at, f.name, 1)
		}
		if got, want := probe(f.url, "-headers", fix.header+"\r\n"), probe(f.path); got != want {
			t.Errorf("ffprobe finds something else in %s than in the local file: got %s\nwant %s", f.name, got, want)
		}
	}
}

// ffmpegPlayer reads 0.3 seconds of each film at 50 positions, without decoding them. The encoded frames
// must be the same as in the local file.
func ffmpegPlayer(t *testing.T, fix *playerFixture) {
	const seeks = 50
	for _, f := range fix.films {
		frames := func(at string, options ...string) []byte {
			args := []string{"-nostdin", "-v", "error"}
			for i := range seeks {
				args = append(append(args, options...), "-ss", fmt.Sprintf("%d.3", i*17%59), "-t", "0.3", "-i", at)
			}
			for i := range seeks {
				args = append(args, "-map", strconv.Itoa(i))
			}
			return runProgram(t, "ffmpeg", append(args, "-c", "copy", "-f", "framemd5", "-")...)
		}
		got, want := frames(f.url, "-headers", fix.header+"\r\n"), frames(f.path)
		if n := bytes.Count(want, []byte("\n")); n < 10*seeks {
			t.Fatalf("ffmpeg has read only %[2]d frames of %[1]s", f.name, n)
		}
		if !bytes.Equal(got, want) {
			t.Errorf("%s: the frames differ from those of the local file", f.name)
		}
	}
}

// mpv seeks in each film. After each seek it must show the same picture as with the local file.
func mpv(t *testing.T, fix *playerFixture) {
	for _, f := range fix.films {
		got, want := mpvPictures(t, f.url, "--http-header-fields="+fix.header), mpvPictures(t, f.path)
		for i := range want {
			if got[i] != want[i] {
				t.Errorf("%s: after seek %d mpv shows %.40s, but with the local file %.40s", f.name, i, got[i], want[i])
			}
		}
	}
}

// mpvPictures seeks in a film with mpv and returns the position and the picture after each seek.
func mpvPictures(t *testing.T, film string, options ...string) (list []string) {
	t.Helper()
	m, picture := startMPV(t, film, options...), filepath.Join(t.TempDir(), "picture.jpg")
	defer m.conn.Write([]byte("quit\n"))
	for i := range 15 {
		m.do("seek", i*17%59, "absolute+exact")
		m.await(2 + i)
		m.do("screenshot-to-file", picture, "video")
		b, err := os.ReadFile(picture)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, fmt.Sprintf("%v s: %x", m.do("get_property", "time-pos"), b))
	}
	return list
}

// startMPV returns when mpv has shown the first picture of a film. It is paused, and ends with the test.
func startMPV(t *testing.T, film string, options ...string) *mpvControl {
	t.Helper()
	socket := filepath.Join(t.TempDir(), "mpv")
	cmd := exec.Command("mpv", append(options, "--no-config", "--vo=null", "--ao=null", "--idle", "--pause", "--input-ipc-server="+socket)...)
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_, _ = cmd.Process.Kill(), cmd.Wait()
		if t.Failed() {
			t.Logf("output of mpv:\n%s", output.Bytes())
		}
	})
	m := &mpvControl{t: t}
	wait.Until(t, "mpv accepts connections", func() (ok bool) {
		var err error
		m.conn, err = net.Dial("unix", socket)
		return err == nil
	})
	t.Cleanup(func() { _ = m.conn.Close() })
	_ = m.conn.SetDeadline(time.Now().Add(wait.Limit))
	m.messages = json.NewDecoder(m.conn)
	m.do("loadfile", film)
	m.await(1)
	return m
}

// mpvControl sends commands to a running mpv with mpv's JSON IPC protocol.
type mpvControl struct {
	t        *testing.T
	conn     net.Conn
	messages *json.Decoder
	shown    int // how often mpv has shown the first picture after a start or a seek
}

// next returns the next message from mpv. Only the response to a command has a value in the field
// Error.
func (m *mpvControl) next() (answer struct {
	Event, Error string
	Data         any
}) {
	m.t.Helper()
	if err := m.messages.Decode(&answer); err != nil {
		m.t.Fatal(err)
	}
	if answer.Event == "playback-restart" {
		m.shown++
	}
	return answer
}

func (m *mpvControl) do(command ...any) any {
	m.t.Helper()
	if err := json.NewEncoder(m.conn).Encode(map[string]any{"command": command}); err != nil {
		m.t.Fatal(err)
	}
	for {
		if a := m.next(); a.Error == "success" {
			return a.Data
		} else if a.Error != "" {
			m.t.Fatalf("mpv refused the command %v: %s", command, a.Error)
		}
	}
}

// await waits until mpv has shown the first picture after this total number of starts and seeks.
func (m *mpvControl) await(shown int) {
	m.t.Helper()
	for m.shown < shown {
		m.next()
	}
}

// vlc plays three seconds of each film from 40 s on, and must get the same data as from the local
// file.
func vlc(t *testing.T, fix *playerFixture) {
	for _, f := range fix.films {
		got, want := vlcPlays(t, f.proxyURL, 40), vlcPlays(t, f.path, 40)
		if len(want) < 100_000 || !bytes.Equal(got, want) {
			t.Errorf("%s: the player got %d bytes from the node and %d bytes from the local file, or wrong bytes", f.name, len(got), len(want))
		}
	}
}

// vlcPlays returns the pictures of three seconds of a film. VLC refuses to run as root, so root runs it as another user.
func vlcPlays(t *testing.T, film string, second int) []byte {
	var credential *syscall.Credential
	if os.Getuid() == 0 {
		credential = &syscall.Credential{Uid: 65534, Gid: 65534}
	}
	return runProgramAs(t, credential, "cvlc", "-q", fmt.Sprint("--start-time=", second), "--run-time=3",
		"--no-sout-audio", "--sout=#std{access=file,mux=dummy,dst=-}", film, "vlc://quit")
}

// gstreamer plays each film and must get the same data as from the local file.
func gstreamer(t *testing.T, fix *playerFixture) {
	for _, f := range fix.films {
		demux := map[string]string{".mp4": "qtdemux", ".mkv": "matroskademux"}[filepath.Ext(f.name)]
		play := func(source, at string) []byte {
			return runProgram(t, "gst-launch-1.0", "-q", source, "location="+at, "!", demux, "name=film", "film.video_0", "!", "fdsink", "fd=1")
		}
		got, want := play("souphttpsrc", f.proxyURL), play("filesrc", f.path)
		if len(want) < 5_000_000 || !bytes.Equal(got, want) {
			t.Errorf("%s: the player got %d bytes from the node and %d bytes from the local file, or wrong bytes", f.name, len(got), len(want))
		}
	}
}
