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

	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// A client behind nginx gets the events about new files at once, although nginx forwards its
// request with HTTP/1.0.
func TestEventsBehindNginx(t *testing.T) {
	needs.NoRaceDetector(t)
	defer func() { nodeRole = apitest.SingleNode }()
	for _, nodeRole = range []string{apitest.SingleNode, apitest.FollowerNode} {
		t.Run(nodeRole, func(t *testing.T) {
			srv := newTestServer(t)
			f := openEvents(srv.BehindNginx(), srv.Login(srv.Ada).AccessToken, "")
			f.next()
			for range 3 {
				file := srv.Add(srv.Ada, teleplay.File{Size: 10})
				f.want("file", fmt.Sprintf(`"added","id":%d`, file.ID))
			}
			check.OK(t, srv.Stop())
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
	srv := newTestServer(t, (&apitest.MemoryConverter{Before: func(_ context.Context, r convert.Request) error {
		if r.Number == 1 {
			<-rest
		}
		return nil
	}}).Use)
	a := srv.BehindNginx().Raw(apitest.GetWith(srv.Login(srv.Ada).AccessToken, "%sstream.mp4", convertedPath(srv.NewObject(srv.Ada, "file"))))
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
	srv := newTestServer(t, func(o *apitest.Options) {
		o.WebBase, o.TrustedProxies = "https://films.test", []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	})
	token, f, proxy := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Size: 10}), srv.BehindNginx()
	file := fmt.Sprintf("/api/files/%d", f.ID)
	for _, c := range []apitest.Call{
		{Method: "GET", Path: file + "/playlist.m3u8"},
		{Method: "GET", Path: "/api/folders/0/playlist.m3u8"},
		{Method: "POST", Path: file + "/ticket", Body: map[string]any{"purpose": "cast"}},
	} {
		c.Token = token
		a := proxy.Raw(c)
		body, err := io.ReadAll(a.Body)
		check.OK(t, errors.Join(err, a.Body.Close()))
		if !strings.Contains(string(body), "https://films.test/api/stream/") || strings.Contains(string(body), "http://") {
			t.Errorf("the URLs from %s do not lead to nginx: %s", c.Path, body)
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
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Open = func(string, teleplay.File, teleplay.Range) api.Stream {
			return &fastStream{stalledStream{first: []byte{0}, closed: make(chan struct{})}, size, written}
		}
	})
	api.SetPauseAfter(srv.API, 200*time.Millisecond)
	f := srv.Add(srv.Ada, teleplay.File{Size: size})
	c, err := net.Dial("tcp", srv.BehindNginx().Addr)
	check.OK(t, err)
	defer c.Close()
	fmt.Fprintf(c, "GET /api/stream/%d HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n\r\n", f.ID, srv.Login(srv.Ada).AccessToken)
	if n := <-written; n > size/4 {
		t.Errorf("%d MB were sent to a client that reads nothing", n>>20)
	}
}
