package api_test

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// stalledStream is the stream of a file that sends some bytes and then waits until it is closed.
type stalledStream struct {
	first  []byte
	ready  error
	closed chan struct{}
	once   sync.Once
}

func (s *stalledStream) Ready(ctx context.Context) error {
	if s.ready != nil || len(s.first) > 0 {
		return s.ready
	}
	select {
	case <-s.closed:
		return os.ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s *stalledStream) WriteTo(w io.Writer) (int64, error) {
	n, err := w.Write(s.first)
	if err != nil {
		return int64(n), err
	}
	<-s.closed
	return int64(n), os.ErrClosed
}

func (s *stalledStream) Read([]byte) (int, error) {
	return 0, errors.New("Read was called instead of WriteTo")
}
func (s *stalledStream) Close() error { s.once.Do(func() { close(s.closed) }); return nil }

// openStalledStreams returns an option for a test server. With this option, the server reads no
// files, but sends the bytes of the stalledStreams that s creates. The returned channel delivers
// each stream that the server has opened.
func openStalledStreams(s func() *stalledStream) (func(*apitest.Options), chan *stalledStream) {
	opened := make(chan *stalledStream, 16)
	return func(o *apitest.Options) {
		o.Open = func(string, teleplay.File, teleplay.Range) api.Stream {
			one := s()
			one.closed = make(chan struct{})
			opened <- one
			return one
		}
	}, opened
}

// disconnectMethods are the ways in which a client can disconnect.
var disconnectMethods = map[string]func(*net.TCPConn){
	"FIN": func(c *net.TCPConn) { _ = c.Close() },
	"RST": func(c *net.TCPConn) { _ = c.SetLinger(0); _ = c.Close() },
	"FIN after a pipelined request": func(c *net.TCPConn) {
		_, _ = io.WriteString(c, "GET /health HTTP/1.1\r\nHost: x\r\n\r\n")
		_ = c.Close()
	},
}

func TestDisconnectEndsStream(t *testing.T) {
	for when, first := range map[string][]byte{"before the first byte": nil, "in the middle of the file": make([]byte, 100)} {
		for method, disconnect := range disconnectMethods {
			t.Run(when+" with "+method, func(t *testing.T) {
				change, opened := openStalledStreams(func() *stalledStream { return &stalledStream{first: first} })
				srv := newTestServer(t, change)
				token := srv.Login(srv.Ada).AccessToken
				f := srv.Add(srv.Ada, teleplay.File{Size: 1 << 20})
				c, err := net.Dial("tcp", srv.Addr)
				check.OK(t, err)
				fmt.Fprintf(c, "GET /api/stream/%d HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n\r\n", f.ID, token)
				s := <-opened
				if first != nil {
					_, err := io.ReadFull(c, make([]byte, len(first)))
					check.OK(t, err)
				}
				disconnect(c.(*net.TCPConn))
				wait.For(t, "the end of the stream", s.closed)
			})
		}
	}
}

// While the server sends a file, it closes the connection only if the client accepts no data for 5
// minutes, because players are often paused.
func TestStreamsMayPause(t *testing.T) {
	change, opened := openStalledStreams(func() *stalledStream { return &stalledStream{first: make([]byte, 10)} })
	srv := newTestServer(t, change)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10_000})
	a := srv.Raw(apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: srv.Login(srv.Ada).AccessToken})
	defer a.Body.Close()
	<-opened
	if diff := cmp.Diff([]time.Duration{clientconn.StreamStall}, api.StallTimeouts(srv.API)); diff != "" {
		t.Errorf("wrong stall timeouts of the API (-want +got):\n%s", diff)
	}
}

// If a device disconnects while a node holds its login request, the request ends.
func TestDisconnectDuringCodeRequest(t *testing.T) {
	needs.RaceDetector(t)
	for name, start := range map[string]func(*apitest.Server, func(*apitest.Options)) *apitest.Server{
		"leader": func(srv *apitest.Server, change func(*apitest.Options)) *apitest.Server {
			return srv.AnotherNode(change)
		},
		"follower": (*apitest.Server).FollowerOverNetwork,
	} {
		t.Run(name, func(t *testing.T) {
			srv := start(newTestServer(t), func(*apitest.Options) {})
			polls := watchPolls(srv)
			c := apitest.Decode[apitest.LoginCode](t,
				srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "x"}}))
			conn, err := net.Dial("tcp", srv.Addr)
			check.OK(t, err)
			body, asked := fmt.Sprintf(`{"device_code":%q,"wait":25}`, *c.DeviceCode), time.Now()
			fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s", apitest.Verify, len(body), body)
			held := wait.For(t, "the request", polls)
			check.OK(t, conn.Close())
			wait.For(t, "the end of the request", held.Done())
			if time.Since(asked) >= 25*time.Second {
				t.Error("the request of a disconnected device was held for as long as it had asked")
			}
		})
	}
}

func TestStreamErrorsSetStatus(t *testing.T) {
	for _, row := range []struct {
		err    error
		status int
		code   string
	}{
		{teleplay.Fail(teleplay.ErrNotFound, "file_missing", "Gone."), 410, "file_missing"},
		{teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Busy.").After(7 * time.Second), 503, "upstream_busy"},
		{teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Slow."), 504, "upstream_timeout"},
		{context.DeadlineExceeded, 504, "upstream_timeout"},
		{errors.New("secret internals"), 500, "internal"},
	} {
		t.Run(row.code, func(t *testing.T) {
			change, opened := openStalledStreams(func() *stalledStream { return &stalledStream{ready: row.err} })
			srv := newTestServer(t, change)
			token := srv.Login(srv.Ada).AccessToken
			f := srv.Add(srv.Ada, teleplay.File{Size: 10})
			a := srv.WantError(row.status, row.code, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token})
			if row.status == 503 && a.Header.Get("Retry-After") != "7" {
				t.Errorf("Retry-After is %q, want 7", a.Header.Get("Retry-After"))
			}
			if bytes.Contains(a.Bytes, []byte("secret")) {
				t.Errorf("the response contains internal details: %s", a.Bytes)
			}
			if got := a.Header.Get("Content-Type"); got != "application/json" {
				t.Errorf("the Content-Type of an error is %q, want application/json", got)
			}
			<-(<-opened).closed
		})
	}
}

// shortStream is a stream that ends before it has sent all promised bytes.
type shortStream struct{ *bytes.Reader }

func (shortStream) Ready(context.Context) error { return nil }
func (shortStream) Close() error                { return nil }

func TestShortBodyClosesConnection(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Open = func(string, teleplay.File, teleplay.Range) api.Stream {
			return shortStream{bytes.NewReader(make([]byte, 5000))}
		}
	})
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10_000})
	c, err := net.Dial("tcp", srv.Addr)
	check.OK(t, err)
	defer c.Close()
	fmt.Fprintf(c, "GET /api/stream/%d HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n\r\n", f.ID, token)
	res, err := http.ReadResponse(bufio.NewReader(c), nil)
	check.OK(t, err)
	body, err := io.ReadAll(res.Body)
	if err != io.ErrUnexpectedEOF || len(body) > 5000 {
		t.Errorf("from a stream that ends too early, the client got %d bytes and the error %v, want an unexpected EOF", len(body), err)
	}
}
