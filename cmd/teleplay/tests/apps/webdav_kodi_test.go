package apps_test

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestKodi lets Kodi list, play and seek by WebDAV, with the node's default limits. Its network has only the
// loopback device, so Kodi cannot reach its makers.
func TestKodi(t *testing.T) {
	needs.Soak(t)
	if !proctest.Isolated(t) {
		return
	}
	home := t.TempDir()
	film, subtitles := filepath.Join(home, "film.mkv"), filepath.Join(home, "film.srt")
	runProgram(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=160x90:rate=5:duration=1800", "-c:v", "mpeg4", "-q:v", "2", "-g", "10", film)
	writeKodiFile(t, subtitles, "1\n00:00:01,000 --> 00:29:00,000\nHello\n")
	f := proctest.NewFixture(t, "--bots=1")
	folder := addNamedFolder(f, "Films 100% + more", 0)
	addNamedFile(f, awkwardName+".mkv", folder, map[string]any{"path": film})
	addNamedFile(f, awkwardName+".en.srt", folder, map[string]any{"path": subtitles})
	slashed := addNamedFile(f, "Face/Off.mkv", folder, map[string]any{"path": film})
	addNamedFile(f, "Face/Off.de.srt", folder, map[string]any{"path": subtitles})
	root := fmt.Sprintf("dav://me:%s@127.0.0.1:%d/dav/", addWatchPassword(f), f.Port)
	f.Node.Stop()
	f.Node = proctest.StartProcess(t, f.Telegram.NodeSettings(f.Data, f.Port), "serve")
	proctest.WaitNode(t, f.Node, f.Port)

	k := startKodi(t, home, root)
	folders := k.list(root)
	if len(folders) != 1 || folders[0].Label != "Films 100% + more" {
		t.Fatalf("Kodi lists %+v in the root folder", folders)
	}
	films := k.list(folders[0].File)
	for name, language := range map[string]string{awkwardName + ".mkv": "eng", "Face_Off [id" + slashed + "].mkv": "ger"} {
		i := slices.IndexFunc(films, func(e kodiEntry) bool { return e.Label == name })
		if i < 0 {
			t.Fatalf("Kodi lists %+v, without %s", films, name)
		}
		k.call("Player.Open", map[string]any{"item": map[string]any{"file": films[i].File}}, nil)
		if p := k.playPast(1); len(p.Subtitles) != 1 || p.Subtitles[0].Language != language {
			t.Errorf("%s has the subtitles %+v, want %s", name, p.Subtitles, language)
		}
		if language == "eng" {
			k.call("Player.Seek", map[string]any{"playerid": 1, "value": map[string]any{"time": map[string]any{"minutes": 25}}}, nil)
			t.Logf("after the seek to 25:00, Kodi plays at %+v", k.playPast(25*60+3).Time)
		}
		k.call("Player.Stop", map[string]any{"playerid": 1}, nil)
		wait.Until(t, "Kodi has stopped", func() bool {
			var players []any
			return k.call("Player.GetActivePlayers", map[string]any{}, &players) && len(players) == 0
		})
	}
}

func writeKodiFile(t *testing.T, path, text string) {
	_ = os.MkdirAll(filepath.Dir(path), 0o700)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// kodi is a connection to Kodi's JSON-RPC port.
type kodi struct {
	t       *testing.T
	conn    net.Conn
	answers *json.Decoder
}

// startKodi starts Kodi with one source of videos.
func startKodi(t *testing.T, home, source string) kodi {
	writeKodiFile(t, filepath.Join(home, ".kodi/userdata/sources.xml"),
		`<sources><video><source><name>TelePlay</name><path pathversion="1">`+source+`</path></source></video></sources>`)
	// only the abstract socket, which belongs to the namespace
	startInBackground(t, exec.Command("Xvfb", ":0", "-screen", "0", "320x240x24", "-nolock", "-nolisten", "unix"))
	wait.Until(t, "Xvfb runs", func() bool {
		c, err := net.Dial("unix", "@/tmp/.X11-unix/X0")
		return err == nil && c.Close() == nil
	})
	t.Cleanup(func() {
		if log, _ := os.ReadFile(filepath.Join(home, ".kodi/temp/kodi.log")); t.Failed() {
			t.Logf("the end of Kodi's log:\n%s", log[max(0, len(log)-8000):])
		}
	})
	programs, _ := filepath.Glob("/usr/lib/*/kodi/kodi.bin") // the command kodi is a script, whose end would not end Kodi
	if len(programs) == 0 {
		t.Fatal(`Kodi is missing: "make kodi" installs it`)
	}
	cmd := exec.Command(programs[0], "--windowing=x11")
	cmd.Env = []string{"HOME=" + home, "DISPLAY=:0", "LANG=C.UTF-8", "PATH=" + os.Getenv("PATH")}
	startInBackground(t, cmd)
	k := kodi{t: t}
	wait.Until(t, "Kodi accepts commands", func() bool {
		conn, err := net.Dial("tcp", "127.0.0.1:9090")
		k.conn = conn
		return err == nil
	})
	t.Cleanup(func() { _ = k.conn.Close() })
	k.answers = json.NewDecoder(k.conn)
	return k
}

// call runs a command, and reports whether it has worked. A command without a result must work.
func (k kodi) call(method string, params, result any) bool {
	k.t.Helper()
	_ = k.conn.SetDeadline(time.Now().Add(wait.Limit))
	err := json.NewEncoder(k.conn).Encode(map[string]any{"jsonrpc": "2.0", "id": 1, "method": method, "params": params})
	var answer struct {
		ID            int // 0 = a notification
		Result, Error json.RawMessage
	}
	for err == nil && answer.ID == 0 {
		err = k.answers.Decode(&answer)
	}
	if err != nil || (result == nil && answer.Error != nil) {
		k.t.Fatalf("%s: %v %s", method, err, answer.Error)
	}
	return answer.Error == nil && (result == nil || json.Unmarshal(answer.Result, result) == nil)
}

type kodiEntry struct{ Label, File string }

func (k kodi) list(folder string) []kodiEntry {
	var out struct{ Files []kodiEntry }
	wait.Until(k.t, "Kodi lists "+folder[strings.Index(folder, "/dav/"):], func() bool {
		return k.call("Files.GetDirectory", map[string]any{"directory": folder}, &out)
	})
	return out.Files
}

type kodiPlayer struct {
	Time      struct{ Minutes, Seconds int }
	Subtitles []struct{ Language string }
}

// playPast waits until the player is past a second of the film.
func (k kodi) playPast(second int) (p kodiPlayer) {
	wait.Until(k.t, fmt.Sprint("Kodi plays past second ", second), func() bool {
		return k.call("Player.GetProperties", map[string]any{"playerid": 1, "properties": []string{"time", "subtitles"}}, &p) &&
			p.Time.Minutes*60+p.Time.Seconds > second
	})
	return p
}
