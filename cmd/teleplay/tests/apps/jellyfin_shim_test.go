package apps_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testMpvShim lets jellyfin-mpv-shim play from the second minute on, and then opens the film in the web app.
func testMpvShim(f *proctest.Fixture) {
	for _, c := range []struct {
		name, title, file, method, format string
	}{
		{"direct", "Harbour", harbourFilm, "DirectPlay", "mp4"},
		{"converted", "Storm", stormFilm, "Transcode", "hls"},
	} {
		f.T.Run(c.name, func(t *testing.T) {
			f, file := fixtureIn(t, f), f.Files[demo.Fold(c.file)]
			remote := startRemoteControl(f)
			socket := remote.startShim(f, c.method == "Transcode")

			// An id is valid only for its device, so the test finds the film with the shim's login.
			app := newJellyfinApp(f, f.URL, "Remote control", quotedHeader)
			app.appToken = remote.waitConnected()
			film := app.want("/Items?recursive=true&includeItemTypes=Movie&searchTerm="+c.title, "Movie "+c.title)[0]
			const start = 60
			remote.send("Play", map[string]any{"PlayCommand": "PlayNow", "ItemIds": []string{film.ID}, "StartPositionTicks": start * ticksPerSecond})
			if got := remote.waitReport("Playing"); got.PlayMethod != c.method {
				t.Fatalf("the shim plays by %s", got.PlayMethod)
			}
			conn, err := net.Dial("unix", socket)
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			_ = conn.SetDeadline(time.Now().Add(wait.Limit))
			mpv := mpvControl{t: t, conn: conn, messages: json.NewDecoder(conn)}
			wait.Until(t, "mpv has played a second", func() bool {
				text, _ := mpv.do("expand-text", "${=time-pos:0}").(string)
				position, _ := strconv.ParseFloat(text, 64)
				return position > start+1 && mpv.do("expand-text", "${seeking}") == "no"
			})
			proctest.WantText(t, fmt.Sprint(mpv.do("expand-text", "${file-format}; width ${video-out-params/w}; sound at ${current-ao}")),
				c.format, "width 160", "sound at null")
			remote.send("Playstate", map[string]any{"Command": "Stop"})
			stopped := float64(remote.waitReport("Stopped").PositionTicks) / ticksPerSecond

			var progress struct{ Position float64 }
			f.Call(http.MethodGet, "/api/files/"+file+"/progress", nil, &progress)
			if stopped <= start || math.Abs(progress.Position-stopped) >= 1 { // the API has whole seconds
				t.Fatalf("the shim has stopped at %.2f s, and the library has %.2f s", stopped, progress.Position)
			}
			resumed := startInWebApp(f, file)
			t.Logf("the shim has stopped at %.2f s, and the web app resumes at %.2f s", stopped, resumed)
			if math.Abs(resumed-stopped) > 2 {
				t.Error("the web app resumes elsewhere")
			}
		})
	}
}

// startShim starts the shim, and returns the path of its mpv's socket.
func (r *remoteControl) startShim(f *proctest.Fixture, convert bool) (socket string) {
	t, dir := f.T, f.T.TempDir()
	socket = filepath.Join(dir, "mpv")
	settings, _ := json.Marshal(map[string]any{
		"mpv_ext": true, "mpv_ext_ipc": socket, "always_transcode": convert, "playback_timeout": wait.Limit.Seconds(),
		"check_updates": false, "notify_updates": false, "thumbnail_enable": false, "shader_pack_enable": false, "screenshot_dir": dir,
	})
	for name, content := range map[string]string{"conf.json": string(settings), "mpv.conf": "vo=null\nao=null\nytdl=no\nnetwork-timeout=0\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command(proctest.Root+"/.venv/mpv-shim/bin/python", "testdata/jellyfin/shim.py", "--config", dir, "--no-gui",
		"--server", r.url+"/jellyfin", "--username", "me", "--password", f.WatchPassword(), "clear") // with Python 3.11 it needs a command
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = &output, &output, &syscall.SysProcAttr{Setpgid: true}
	cmd.Env = append(os.Environ(), "no_proxy=*", "http_proxy=", "PYTHONUNBUFFERED=1", "HOME="+dir)
	if err := cmd.Start(); err != nil {
		t.Fatalf("%v (\"make deps\" installs the shim)", err)
	}
	go func() { _ = cmd.Wait(); close(r.ended) }()
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // also its mpv
		<-r.ended
		if t.Failed() {
			t.Logf("output of the shim:\n%s", &output)
		}
	})
	return socket
}

// startInWebApp plays a file in Chromium, and returns the second at which it has started.
func startInWebApp(f *proctest.Fixture, file string) float64 {
	f.T.Helper()
	res, err := httpcall.GetHeaders(f.T.Context(),
		fmt.Sprintf("%s/login?user=%d&bot=%d", strings.TrimSuffix(f.Control.Base, "/v1"), f.User, f.Bot), nil, wait.Limit)
	if err != nil {
		f.T.Fatal(err)
	}
	out := runClient(f.T, proctest.Root+"/web", "", "node", "-e", proctest.ReadRepoFile(f.T, "cmd/teleplay/tests/apps/testdata/jellyfin/resume.cjs"),
		res.Header.Get("Location"), f.URL+"/watch/"+file)
	second, err := strconv.ParseFloat(strings.TrimSpace(string(out)), 64)
	if err != nil {
		f.T.Fatal(err)
	}
	return second
}

// remoteControl is a proxy that passes everything on, and can add messages to the socket. The shim plays only on a
// command, and TelePlay sends none.
type remoteControl struct {
	t     *testing.T
	url   string
	ended chan struct{} // is closed when the shim has ended

	mu      sync.Mutex
	socket  *websocket.Conn // to the shim
	token   string
	ready   bool                      // the shim has asked whether it is connected
	reports map[string]playbackReport // the last accepted report of each kind
}

type playbackReport struct {
	PlayMethod    string
	PositionTicks int64
}

func startRemoteControl(f *proctest.Fixture) *remoteControl {
	r := &remoteControl{t: f.T, ended: make(chan struct{}), reports: map[string]playbackReport{}}
	node, _ := url.Parse(f.URL)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if websocket.IsWebSocketUpgrade(req) {
			r.relay(w, req, node.Host)
			return
		}
		body, _ := io.ReadAll(req.Body)
		req.Body = io.NopCloser(bytes.NewReader(body))
		proxy := httputil.NewSingleHostReverseProxy(node)
		proxy.ErrorLog = log.New(io.Discard, "", 0) // mpv abandons requests
		proxy.ModifyResponse = func(res *http.Response) error { r.note(req, body, res.StatusCode); return nil }
		proxy.ServeHTTP(w, req)
	}))
	f.T.Cleanup(server.Close)
	r.url = server.URL
	return r
}

func (r *remoteControl) note(req *http.Request, body []byte, status int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var report playbackReport
	switch {
	case status == http.StatusServiceUnavailable, status == http.StatusTooManyRequests:
	case status >= 400:
		r.t.Errorf("the shim's request %s %s has status %d", req.Method, req.URL.Path, status)
	case strings.HasSuffix(req.URL.Path, "/Sessions"):
		r.ready = true
	case strings.Contains(req.URL.Path, "/Sessions/Playing") && json.Unmarshal(body, &report) == nil:
		r.reports[filepath.Base(req.URL.Path)] = report
	}
}

func (r *remoteControl) relay(w http.ResponseWriter, req *http.Request, host string) {
	authorization := req.Header.Get("Authorization")
	node, _, err := new(websocket.Dialer).Dial("ws://"+host+req.RequestURI, http.Header{"Authorization": {authorization}})
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer node.Close()
	shim, err := new(websocket.Upgrader).Upgrade(w, req, nil)
	if err != nil {
		return
	}
	_, token, _ := strings.Cut(authorization, `Token="`)
	r.mu.Lock()
	r.socket, r.token = shim, strings.TrimSuffix(token, `"`)
	r.mu.Unlock()
	pass := func(from, to *websocket.Conn) {
		defer to.Close()
		for {
			kind, message, err := from.ReadMessage()
			if err != nil {
				return
			}
			r.mu.Lock()
			_ = to.WriteMessage(kind, message)
			r.mu.Unlock()
		}
	}
	var both sync.WaitGroup
	both.Go(func() { pass(node, shim) })
	pass(shim, node)
	both.Wait()
}

// wait calls ok with the lock, until it returns true.
func (r *remoteControl) wait(what string, ok func() bool) {
	r.t.Helper()
	wait.Until(r.t, what, func() bool {
		select {
		case <-r.ended:
			r.t.Fatal("the shim has ended")
		default:
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		return ok()
	})
}

// waitConnected returns the shim's token.
func (r *remoteControl) waitConnected() (token string) {
	r.t.Helper()
	r.wait("the shim is connected", func() bool {
		token = r.token
		return r.ready && token != ""
	})
	return token
}

func (r *remoteControl) send(kind string, data any) {
	r.t.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.socket.WriteJSON(map[string]any{"MessageType": kind, "Data": data}); err != nil {
		r.t.Fatal(err)
	}
}

func (r *remoteControl) waitReport(kind string) (report playbackReport) {
	r.t.Helper()
	r.wait("the shim reports "+kind, func() (ok bool) {
		report, ok = r.reports[kind]
		return ok
	})
	return report
}
