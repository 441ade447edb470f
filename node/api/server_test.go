package api_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"testing"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

// When the API shuts down, event streams end, and requests that wait for the confirmation of a
// login get a response. The stream of a file that makes no progress is closed after Options.Grace.
func TestShutdown(t *testing.T) {
	needs.RaceDetector(t)
	change, opened := openStalledStreams(func() *stalledStream { return &stalledStream{first: make([]byte, 10)} })
	srv := newTestServer(t, change)
	polls := watchPolls(srv)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10_000})
	events := openEvents(srv, token, "")
	events.next()
	c := apitest.Decode[apitest.LoginCode](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "x"}}))
	held := make(chan int, 1)
	go func() {
		held <- srv.Do(apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": *c.DeviceCode, "wait": 25}}).StatusCode
	}()
	<-polls // wait until the server has received the request that asks whether the login code is confirmed
	playing := srv.Raw(apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token})
	s := <-opened
	idle, err := net.Dial("tcp", srv.Addr)
	check.OK(t, err)
	defer idle.Close()

	check.OK(t, srv.Stop())
	if e := events.untilEnd(); len(e) > 0 {
		t.Error("an event stream was still open after the API had shut down, want that the shutdown ends it")
	}
	if status := <-held; status != 202 {
		t.Errorf("a request that waited for the confirmation of a login got status %d, want 202", status)
	}
	if _, err := io.ReadAll(playing.Body); err == nil {
		t.Error("a client read its stream to the end without an error, want an error, because the shutdown has cut off the stream")
	}
	_ = playing.Body.Close()
	<-s.closed
	if _, err := net.Dial("tcp", srv.Addr); err == nil {
		t.Error("the API accepted a new connection after its shutdown, want a closed port")
	}
}

// When the API shuts down, the stream of a file can still finish within Options.Grace.
func TestShutdownLetsStreamsFinish(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *apitest.Options) { o.Grace = wait.Limit })
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 20 << 20})
	a := srv.Raw(apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token})
	_, err := io.ReadFull(a.Body, make([]byte, 1000))
	check.OK(t, err)
	stopped := make(chan error, 1)
	go func() { stopped <- srv.Stop() }()
	n, err := io.Copy(io.Discard, a.Body)
	if err != nil || n != f.Size-1000 {
		t.Errorf("during the shutdown, the client got %d bytes and the error %v, want the rest of the file", n, err)
	}
	_ = a.Body.Close()
	check.OK(t, <-stopped)
}

func TestFailingListener(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	check.OK(t, err)
	_ = ln.Close()
	server := api.New(api.Options{SharedOptions: api.SharedOptions{JWTSecret: apitest.Secret, WebBase: "http://films.test"}})
	if err := server.Run(t.Context(), failingListener{ln}); err == nil {
		t.Error("API.Run returned no error for a listener that cannot accept connections, want an error")
	}
}

type failingListener struct{ net.Listener }

func (failingListener) Accept() (net.Conn, error) { return nil, fmt.Errorf("broken") }

// watchPolls returns a channel that gets the context of a query about a login code.
func watchPolls(srv *apitest.Server) <-chan context.Context {
	polls := make(chan context.Context, 1)
	dbtest.Before(srv.T, srv.DB, "read login code", func(ctx context.Context) error {
		select {
		case polls <- ctx:
		default:
		}
		return nil
	})
	return polls
}
