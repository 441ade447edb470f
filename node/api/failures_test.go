package api_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

// logBuffer stores log lines. A test can read them while the API writes more.
type logBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (j *logBuffer) Write(p []byte) (int, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.b.Write(p)
}

func (j *logBuffer) String() string {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.b.String()
}

// logTo returns an option that makes the API write all its log lines to j.
func logTo(j *logBuffer) func(*apitest.Options) {
	return func(o *apitest.Options) {
		o.Log = slog.New(slog.NewTextHandler(j, &slog.HandlerOptions{Level: slog.LevelDebug}))
	}
}

// The log contains neither tokens nor cookies of requests, not even of invalid requests.
func TestLogContainsNoSecrets(t *testing.T) {
	var j logBuffer
	srv := newTestServer(t, logTo(&j))
	for _, raw := range []string{
		"GET /api/files?token=HUSH HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer HUSH\r\nCookie: tp=HUSH\r\nno colon\r\n\r\n",
		"GET /api/files?token=HUSH HTTP/1.1\r\nAuthorization: Bearer HUSH\r\n\r\n",
		"GET /HUSH?token=HUSH HTTP/9\r\nHost: x\r\n\r\n",
		"POST /api/auth/refresh HTTP/1.1\r\nHost: x\r\nCookie: tpr=HUSH\r\nContent-Length: -5\r\n\r\n",
		"GET /api/stream/1?token=HUSH HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer HUSH\r\nConnection: close\r\n\r\n",
	} {
		c, err := net.Dial("tcp", srv.Addr)
		check.OK(t, err)
		_, err = io.WriteString(c, raw)
		check.OK(t, err)
		_, _ = io.Copy(io.Discard, c)
		_ = c.Close()
	}
	check.OK(t, srv.Stop())
	if text := j.String(); strings.Contains(text, "HUSH") || !strings.Contains(text, "level=DEBUG") {
		t.Errorf("the log contains a secret, or no line at debug level:\n%s", text)
	}
}

// A shutdown waits for a hanging handler at most for Options.Grace.
func TestShutdownWithHangingHandler(t *testing.T) {
	needs.RaceDetector(t)
	started := make(chan context.Context, 1)
	srv := newTestServer(t, func(o *apitest.Options) { o.Grace = 100 * time.Millisecond })
	dbtest.Before(t, srv.DB, "read file", func(ctx context.Context) error {
		started <- ctx
		<-ctx.Done()
		return ctx.Err()
	})
	token := srv.Login(srv.Ada).AccessToken
	answered := make(chan struct{})
	go func() {
		defer close(answered)
		req, err := http.NewRequestWithContext(t.Context(), "GET", "http://"+srv.Addr+"/api/files/5", nil)
		if err != nil {
			return
		}
		req.Header.Set("Authorization", "Bearer "+token)
		if res, err := srv.Client.Do(req); err == nil {
			_ = res.Body.Close()
		}
	}()
	request := <-started
	check.OK(t, srv.Stop())
	<-request.Done()
	if !errors.Is(request.Err(), context.Canceled) {
		t.Errorf("the handler ended with %v, want that the shutdown cancels it", request.Err())
	}
	<-answered
}

// If the handler of a stream panics, only this request fails. The stream no longer counts towards
// the user's limit of open streams.
func TestPanicReleasesStreamSlot(t *testing.T) {
	for name, open := range map[string]func() api.Stream{
		"open":  func() api.Stream { panic("open") },
		"ready": func() api.Stream { return panickingStream{} },
	} {
		t.Run(name, func(t *testing.T) {
			srv := newTestServer(t, func(o *apitest.Options) {
				o.Limits.Streams = 1
				o.Open = func(string, teleplay.File, teleplay.Range) api.Stream { return open() }
			})
			token := srv.Login(srv.Ada).AccessToken
			f := srv.Add(srv.Ada, teleplay.File{Size: 10})
			for range 3 {
				srv.WantError(500, "internal", apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token})
			}
		})
	}
}

type panickingStream struct{ api.Stream }

func (panickingStream) Ready(context.Context) error { panic("ready") }
func (panickingStream) Close() error                { return nil }

// While the catalog is unavailable, a token refresh waits. If the client disconnects or the node
// shuts down meanwhile, the refresh ends without a response, because old apps would log out at an
// error.
func TestRefreshWithoutCatalogIsNotAnswered(t *testing.T) {
	for name, end := range map[string]func(*apitest.Server, net.Conn){
		"client disconnects": func(_ *apitest.Server, c net.Conn) { _ = c.Close() },
		"node shuts down": func(srv *apitest.Server, c net.Conn) {
			check.OK(srv.T, srv.Stop())
			check.OK(srv.T, c.SetReadDeadline(time.Now().Add(wait.Limit)))
			if b, err := io.ReadAll(c); len(b) > 0 || isTimeout(err) {
				srv.T.Errorf("the token refresh got a response during the shutdown, or its connection stayed open: %q (error: %v)", b, err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			var j logBuffer
			srv := newTestServer(t, logTo(&j))
			dbtest.Fail(t, srv.DB, "read login session", dbtest.ErrDown)
			body := fmt.Sprintf(`{"refresh_token":%q}`, srv.Login(srv.Ada).RefreshToken)
			c, err := net.Dial("tcp", srv.Addr)
			check.OK(t, err)
			defer c.Close()
			_, err = fmt.Fprintf(c, "POST /api/auth/refresh HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s", len(body), body)
			check.OK(t, err)
			check.OK(t, c.SetReadDeadline(time.Now().Add(700*time.Millisecond)))
			if n, err := c.Read(make([]byte, 1)); n > 0 || !isTimeout(err) {
				t.Fatalf("while the catalog is unavailable, the token refresh did not wait: got %d bytes (error: %v)", n, err)
			}
			end(srv, c)
			wait.Until(t, "the token refresh ends", func() bool { return strings.Contains(j.String(), "token refresh failed, closing") })
		})
	}
}

func isTimeout(err error) bool {
	var e net.Error
	return errors.As(err, &e) && e.Timeout()
}
