package peer_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/peer"
)

// TestForward checks that a client's request to a follower reaches the leader's API unchanged, and
// that the response comes back unchanged.
func TestForward(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		next := make(chan string)
		finish := sync.OnceFunc(func() { close(next) })
		defer finish()
		nodes, a, b := twoNodes(t, func(o *peer.Options) {
			o.API = func(rc *fasthttp.RequestCtx) {
				if string(rc.Path()) == "/api/events" {
					rc.Response.ImmediateHeaderFlush = true
					rc.SetBodyStreamWriter(func(w *bufio.Writer) {
						for s := range next {
							fmt.Fprint(w, s)
							w.Flush()
						}
					})
					return
				}
				rc.SetStatusCode(201)
				rc.Response.Header.Set("Etag", `"7"`)
				rc.Response.Header.SetBytesV("X-Client", rc.Request.Header.Peek("Tp-Client"))
				fmt.Fprintf(rc, "%s %s %s %s %s", rc.Method(), rc.RequestURI(), rc.Host(), rc.Request.Header.Peek("Authorization"), rc.PostBody())
			}
		})
		var q fasthttp.Request
		var r fasthttp.Response
		q.SetRequestURI("http://films.example/api/files/7?x=%2F&y")
		q.Header.SetMethod("PATCH")
		q.Header.Set("Authorization", "Bearer me")
		q.Header.Set("Tp-Client", "a false address")
		q.SetBodyString(`{"name":"x"}`)
		if err := a.Forward(t.Context(), "bravo", "192.0.2.7", &q, &r); err != nil {
			t.Fatal(err)
		}
		if got := string(r.Body()); r.StatusCode() != 201 || string(r.Header.Peek("Etag")) != `"7"` || string(r.Header.Peek("X-Client")) != "192.0.2.7" ||
			got != `PATCH /api/files/7?x=%2F&y films.example Bearer me {"name":"x"}` {
			t.Errorf("the forwarded request or its response has changed on the way: status %d, body %s, headers\n%s", r.StatusCode(), got, &r.Header)
		}
		if err := r.CloseBodyStream(); err != nil || a.Stats().Peers[0].IdleConns != 1 {
			t.Errorf("after a complete response, want no error and 1 idle connection: error %v, stats %+v", err, a.Stats())
		}

		q.Reset()
		r.Reset()
		q.SetRequestURI("/api/events")
		if err := a.Forward(t.Context(), "bravo", "192.0.2.7", &q, &r); err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{"one", "two"} { // each text must arrive before the next one is sent
			go func() { next <- want }()
			got := make([]byte, 3)
			if _, err := io.ReadFull(r.BodyStream(), got); err != nil || string(got) != want {
				t.Errorf("the stream of events returned the wrong text %q or the error %v", got, err)
			}
			time.Sleep(20 * time.Second)
		}
		if err := r.CloseBodyStream(); err != nil || a.Stats().Peers[0].IdleConns != 0 {
			t.Errorf("after an unfinished response, want no error and no idle connection: error %v, stats %+v", err, a.Stats())
		}
		finish()

		b.stop()
		q.Header.SetMethod("POST")
		if err := a.Forward(t.Context(), "bravo", "", &q, &r); errorCode(err) != "unreachable" {
			t.Errorf("Forward to a stopped node returned %v, want an error with the code \"unreachable\"", err)
		}
		respondWith(t, nodes, b, "")
		if err := a.Forward(t.Context(), "bravo", "", &q, &r); errorCode(err) != "unreachable" {
			t.Errorf("Forward to a node that closes the connection returned %v, want an error with the code \"unreachable\"", err)
		}
	})
}

// TestForwardStaysInTheAPI checks that a client's request that is forwarded to the leader always
// reaches the API, whatever its path is, and never a call between nodes.
func TestForwardStaysInTheAPI(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, _ := twoNodes(t, func(o *peer.Options) {
			o.API = func(rc *fasthttp.RequestCtx) {
				rc.SetStatusCode(401)
				_, _ = rc.Write(rc.RequestURI())
			}
			o.Calls = byName(map[string]peer.CallHandler{"setup": func(context.Context, [32]byte, []byte) ([]byte, error) {
				return []byte("JWT_SECRET"), nil
			}})
		})
		for _, path := range []string{
			"/api/files/..%2f..%2fsetup", "/api/files/%2e%2e/%2e%2e/setup", "/api/../setup", "/api/x/../../setup?a=b",
			"/api//../../setup", "/api/..%2fchunks%2f1000%2f0?want=1", "/api/..%5csetup", "/api/files/../../../v1/setup",
			"/setup", "/dav/../setup", "/chunks/1000/0?want=1", "/client/setup", "/",
		} {
			var q fasthttp.Request
			var r fasthttp.Response
			q.Header.SetRequestURI(path)
			q.Header.SetHost("films.example")
			if err := a.Forward(t.Context(), "bravo", "192.0.2.7", &q, &r); err != nil {
				t.Errorf("the request with the path %s could not be forwarded: %v", path, err)
			} else if r.StatusCode() != 401 || string(r.Body()) != path {
				t.Errorf("path %s got status %d and body %q, want it to reach the API unchanged", path, r.StatusCode(), r.Body())
			}
			_ = r.CloseBodyStream()
		}
	})
}

// TestUnanswered checks that a client's request that changes something is sent to the leader only
// once. If the response is lost, the error has the code "unanswered".
func TestUnanswered(t *testing.T) {
	testUnanswered(t, func(h *fasthttp.RequestHeader) { h.SetMethod("POST") })
	testUnanswered(t, func(h *fasthttp.RequestHeader) { h.Set("Tp-Writes", "1") }) // a GET that changes something
}

func testUnanswered(t *testing.T, makeWrite func(*fasthttp.RequestHeader)) {
	withFakeClock(t, func(t *testing.T) {
		calls := 0
		_, a, b := twoNodes(t, func(o *peer.Options) {
			o.API = func(rc *fasthttp.RequestCtx) {
				if calls++; calls > 1 {
					_ = rc.Conn().Close()
				}
			}
		})
		var q fasthttp.Request
		var r fasthttp.Response
		q.SetRequestURI("/api/files")
		makeWrite(&q.Header)
		if err := a.Forward(t.Context(), "bravo", "", &q, &r); err != nil {
			t.Fatal(err)
		}
		_ = r.Body()
		_ = r.CloseBodyStream()
		synctest.Wait()
		if err := a.Forward(t.Context(), "bravo", "", &q, &r); errorCode(err) != "unanswered" || calls != 2 {
			t.Errorf("Forward returned %v, want an error with the code \"unanswered\"; the leader has got %d requests in all, want 2", err, calls)
		}
		_ = b
	})
}

// TestForwardSlowConnection checks that a client's request waits long enough for a slow new
// connection to the leader. A request for a chunk would give up earlier.
func TestForwardSlowConnection(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		nodes, _, _ := twoNodes(t, func(o *peer.Options) { o.API = func(rc *fasthttp.RequestCtx) { rc.SetStatusCode(204) } })
		far := nodes.add(t, "charlie", func(o *peer.Options) {
			dial := o.Dial
			o.Dial = func(ctx context.Context, address string) (net.Conn, error) {
				select {
				case <-time.After(600 * time.Millisecond):
					return dial(ctx, address)
				case <-ctx.Done():
					return nil, ctx.Err()
				}
			}
		})
		var q fasthttp.Request
		var r fasthttp.Response
		q.SetRequestURI("/api/files")
		if err := far.Forward(t.Context(), "bravo", "", &q, &r); err != nil || r.StatusCode() != 204 {
			t.Errorf("the distant leader's response has status %d, error %v", r.StatusCode(), err)
		}
		_ = r.CloseBodyStream()
	})
}

// TestForwardOutlastsAHeldRequest: the leader may take 40 s, for example for subtitles during a flood wait.
func TestForwardOutlastsAHeldRequest(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, _ := twoNodes(t, func(o *peer.Options) { o.API = func(*fasthttp.RequestCtx) { time.Sleep(40 * time.Second) } })
		var q fasthttp.Request
		var r fasthttp.Response
		q.SetRequestURI("/api/files/1/tracks")
		if err := a.Forward(t.Context(), "bravo", "", &q, &r); err != nil {
			t.Error(err)
		}
		_ = r.CloseBodyStream()
	})
}
