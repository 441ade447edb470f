package fake_test

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// judges has the Telegram clients of other projects that test the fake Telegram. Each runs a
// script, which must print want as its last line.
var judges = []struct {
	name, venv, script string
	dcs                []int
	want               string
}{
	{"Telethon", "telethon", "telethon_check.py", []int{2, 4}, "38 passed, 0 failed, 0 skipped"},
	{"TDLib at home", "tdlib", "tdlib_check.py", []int{1, 4}, "13 passed, 0 failed, 0 skipped"},
	{"TDLib from another DC", "tdlib", "tdlib_check.py", []int{2, 1}, "13 passed, 0 failed, 0 skipped"},
	{"PyroTGFork", "pyrotgfork", "pyrogram_check.py", []int{2, 4}, "35 passed, 0 failed, 0 skipped"},
	{"Kurigram", "kurigram", "pyrogram_check.py", []int{2, 4}, "35 passed, 0 failed, 0 skipped"},
}

// TestHonesty runs the Telegram clients of other projects against the fake Telegram. "make deps" installs them.
func TestHonesty(t *testing.T) {
	needs.Program(t, "Python")
	needs.NoRaceDetector(t)
	var port443 sync.Mutex // only one run of TDLib can use this port at a time
	for _, j := range judges {
		t.Run(j.name, func(t *testing.T) {
			t.Parallel()
			python, err := filepath.Abs(filepath.Join("../../../.venv", j.venv, "bin/python"))
			if err != nil {
				t.Fatal(err)
			}
			if _, err := os.Stat(python); err != nil {
				t.Fatalf("the Python of this Telegram client is not installed (%v): run make deps", err)
			}
			if j.venv == "tdlib" {
				port443.Lock()
				t.Cleanup(port443.Unlock)
				dialable(t)
			}
			s, _ := serve(t, fake.Options{DCs: j.dcs})
			dir := t.TempDir()
			ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
			defer cancel()
			script, err := filepath.Abs(filepath.Join("honesty", j.script))
			if err != nil {
				t.Fatal(err)
			}
			c := exec.CommandContext(ctx, python, "-B", script, configuration(t, s, j.dcs, dir))
			c.Dir = dir
			c.Env = append(os.Environ(), "TMPDIR="+dir)
			out, err := c.CombinedOutput()
			t.Logf("%s", out)
			lines := strings.Split(strings.TrimSpace(string(out)), "\n")
			if last := lines[len(lines)-1]; err != nil || last != j.want {
				t.Errorf("the script of this Telegram client ended with error %v and the last line %q, want %q", err, last, j.want)
			}
		})
	}
}

// dialable checks that the test may listen on port 443, because TDLib's first connection always goes
// to this port. If the test may not, dialable skips it, or fails it in CI.
func dialable(t *testing.T) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.1.1:443")
	if err != nil {
		needs.MissingRight(t, "TDLib connects to port 443 first: to open this port, run the test as root or set sysctl net.ipv4.ip_unprivileged_port_start=443")
	}
	_ = l.Close()
}

// furtherHooks has the requests to the control API that pyrogram_check.py makes, besides those in
// honesty/example.json.
var furtherHooks = map[string]struct{ method, path, body string }{
	"user_writes":      {"POST", "", `{"text":"{text}"}`},
	"user_sends_photo": {"POST", "", `{"media":{"kind":"photo","source":{"seed":3,"size":1},"width":640,"height":480},"text":"a photo"}`},
	"user_sends_album": {"POST", "",
		`{"album":[{"media":{"kind":"video","source":{"seed":4,"size":5000}}},{"media":{"kind":"video","source":{"seed":5,"size":5000}}}]}`},
	"user_edits":   {"PATCH", "/{message_id}", `{"text":"{text}"}`},
	"user_deletes": {"DELETE", "/{message_id}", `{}`},
}

// configuration writes the file with the settings by which the scripts of the Telegram clients find
// and use the fake Telegram s. It returns the path of the file.
func configuration(t *testing.T, s *fake.Server, list []int, dir string) string {
	t.Helper()
	b, err := os.ReadFile("honesty/example.json")
	if err != nil {
		t.Fatal(err)
	}
	var c map[string]any
	if err := json.Unmarshal([]byte(strings.ReplaceAll(string(b), "127.0.0.1:24429", s.ControlAddr())), &c); err != nil {
		t.Fatal(err)
	}
	addrs := map[string][]any{}
	for _, dc := range list {
		host, p, err := net.SplitHostPort(s.Addr(dc))
		if err != nil {
			t.Fatal(err)
		}
		port, _ := strconv.Atoi(p)
		addrs[strconv.Itoa(dc)] = []any{host, port}
	}
	var info struct {
		Bots  []struct{ Token string }
		Users []struct{ ID int64 }
	}
	fetch(t, s, "/v1/info", &info)
	key := filepath.Join(dir, "telegram.pem")
	if err := os.WriteFile(key, s.PublicKeyPEM(), 0o600); err != nil {
		t.Fatal(err)
	}
	c["public_key"], c["home_dc"], c["dcs"] = key, list[0], addrs
	c["bots"], c["user"], c["channel"] = []string{info.Bots[0].Token, info.Bots[1].Token}, info.Users[0].ID, -1001700000001
	c["home_file"], c["far_file"] = postFilm(t, s, 1, 3158073, list[0]), postFilm(t, s, 2, 3200049, list[1])
	for name, h := range furtherHooks {
		c["hooks"].(map[string]any)[name] = map[string]any{
			"method": h.method, "url": "http://" + s.ControlAddr() + "/v1/users/{user}/chats/{bot}/messages" + h.path, "body": json.RawMessage(h.body),
		}
	}
	out, err := json.Marshal(c)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "fake.json")
	if err := os.WriteFile(path, out, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// postFilm posts a synthetic film to the channel. It returns the id of the message, and the size
// and SHA-256 of the film, for the configuration of the scripts.
func postFilm(t *testing.T, s *fake.Server, seed uint32, size int64, dc int) map[string]any {
	t.Helper()
	p := &port{t, "http://" + s.ControlAddr()}
	post := p.want("POST", "/v1/channels/1700000001/messages", fmt.Sprintf(`{"items":[{"media":{"kind":"video",
		"source":{"seed":%d,"size":%d},"file_name":"film.mp4","mime_type":"video/mp4","duration":60,"width":640,"height":360,
		"thumb":{"seed":%d},"dc":%d},"text":"a film"}]}`, seed, size, seed, dc), 201, `{"messages":"*"}`)
	h := sha256.New()
	part := make([]byte, 1<<16)
	for o := int64(0); o < size; o += int64(len(part)) {
		part = part[:min(int64(len(part)), size-o)]
		for i := range part {
			part[i] = formula(seed, o+int64(i))
		}
		h.Write(part)
	}
	return map[string]any{"message": field[json.Number](t, post, "messages", 0, "id"), "size": size, "sha256": hex.EncodeToString(h.Sum(nil))}
}
