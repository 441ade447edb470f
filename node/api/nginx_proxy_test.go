package api_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// proxyConf configures nginx as a proxy with the two headers that TelePlay needs, and with
// HTTP/1.0, which nginx before version 1.29.7 uses by default.
const proxyConf = `
daemon off;
master_process off;
error_log %[1]s/log;
pid %[1]s/pid;
events {}
http {
  access_log off;
  client_body_temp_path %[1]s;
  proxy_temp_path %[1]s;
  fastcgi_temp_path %[1]s;
  uwsgi_temp_path %[1]s;
  scgi_temp_path %[1]s;
  server {
    listen 127.0.0.1:%[2]d;
    location / {
      proxy_pass http://%[3]s;
      proxy_http_version 1.0;
      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
      proxy_set_header X-Forwarded-Proto $scheme;
    }
  }
}
`

// behindNginx starts nginx as a proxy in front of a test server. It returns a copy of the server
// whose requests go through nginx.
func (srv *testServer) behindNginx() *testServer {
	srv.t.Helper()
	v := *srv
	v.addr = strings.TrimPrefix(startProgram(srv.t, proxyConf, srv.addr, "nginx", "-c"), "http://")
	return &v
}

// A client behind nginx gets the events about new files at once, although nginx forwards its
// request with HTTP/1.0.
func TestEventsBehindNginx(t *testing.T) {
	needs.NoRaceDetector(t)
	defer func() { nodeRole = singleNode }()
	for _, nodeRole = range []string{singleNode, followerNode} {
		t.Run(nodeRole, func(t *testing.T) {
			srv := newTestServer(t)
			f := srv.behindNginx().openEvents(srv.login(srv.ada).AccessToken, "")
			f.next()
			for range 3 {
				file := srv.add(srv.ada, teleplay.File{Size: 10})
				f.want("file", fmt.Sprintf(`"added","id":%d`, file.ID))
			}
			must(t, srv.stop())
			if e := f.untilEnd(); len(e) > 0 {
				t.Errorf("after the node had stopped, the client got the event %+v", e)
			}
		})
	}
}

// nginx passes each fragment of a single stream on at once, although it asks with HTTP/1.0.
func TestSingleStreamBehindNginx(t *testing.T) {
	needs.NoRaceDetector(t)
	rest := make(chan struct{})
	srv := newTestServer(t, (&memoryConverter{before: func(_ context.Context, r convert.Request) error {
		if r.Number == 1 {
			<-rest
		}
		return nil
	}}).use)
	a := srv.behindNginx().raw(getWith(srv.login(srv.ada).AccessToken, "%sstream.mp4", convertedPath(srv.newObject(srv.ada, "file"))))
	defer a.Body.Close()
	lines := bufio.NewScanner(a.Body)
	for lines.Scan() && !strings.HasSuffix(lines.Text(), "segment 0") {
	}
	close(rest)
	var later []string
	for lines.Scan() {
		_, text, _ := strings.Cut(lines.Text(), "mdat")
		later = append(later, text)
	}
	if got := strings.Join(later, ", "); got != "segment 1, segment 2" || lines.Err() != nil || a.Header.Get("Stream-Start") != "0.000" {
		t.Errorf("after the first fragment came %q, %v; the headers are %v", got, lines.Err(), a.Header)
	}
}

// The URLs that a node returns for players lead to the nginx in front of the node and not to the
// node itself, although nginx by default sends the address of the node in the Host header.
func TestURLsBehindNginx(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := newTestServer(t, func(o *options) {
		o.WebBase, o.TrustedProxies = "https://films.test", []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	})
	token, f, proxy := srv.login(srv.ada).AccessToken, srv.add(srv.ada, teleplay.File{Size: 10}), srv.behindNginx()
	file := fmt.Sprintf("/api/files/%d", f.ID)
	for _, c := range []call{
		{method: "GET", path: file + "/playlist.m3u8"},
		{method: "GET", path: "/api/folders/0/playlist.m3u8"},
		{method: "POST", path: file + "/ticket", body: map[string]any{"purpose": "cast"}},
	} {
		c.token = token
		a := proxy.raw(c)
		body, err := io.ReadAll(a.Body)
		must(t, errors.Join(err, a.Body.Close()))
		if !strings.Contains(string(body), "https://films.test/api/stream/") || strings.Contains(string(body), "http://") {
			t.Errorf("the URLs from %s do not lead to nginx: %s", c.path, body)
		}
	}
}

// fastStream is the stream of a film that never waits for its source. When the client pauses or the
// film ends, the stream sends the number of written bytes to the channel written.
type fastStream struct {
	stalledStream
	size    int
	written chan int
}

func (f *fastStream) WriteTo(w io.Writer) (int64, error) {
	total, piece := 0, make([]byte, teleplay.ChunkSize)
	for total < f.size {
		n, err := w.Write(piece)
		total += n
		if err != nil {
			f.written <- total
			return int64(total), err
		}
	}
	f.written <- total
	return int64(total), nil
}

// nginx must not buffer the film of a paused client. Otherwise nginx would read the film at full
// speed, and each pause would cost as much traffic as the whole film.
func TestPausedClientBehindNginx(t *testing.T) {
	needs.NoRaceDetector(t)
	const size = 64 << 20
	written := make(chan int, 1)
	srv := newTestServer(t, func(o *options) {
		o.Open = func(string, teleplay.File, teleplay.Range) api.Stream {
			return &fastStream{stalledStream{first: []byte{0}, closed: make(chan struct{})}, size, written}
		}
	})
	api.SetPauseAfter(srv.api, 200*time.Millisecond)
	f := srv.add(srv.ada, teleplay.File{Size: size})
	c, err := net.Dial("tcp", srv.behindNginx().addr)
	must(t, err)
	defer c.Close()
	fmt.Fprintf(c, "GET /api/stream/%d HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n\r\n", f.ID, srv.login(srv.ada).AccessToken)
	if n := <-written; n > size/4 {
		t.Errorf("%d MB were sent to a client that reads nothing", n>>20)
	}
}
