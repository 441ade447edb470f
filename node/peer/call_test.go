package peer_test

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/peer"
)

// TestCalls checks the responses and errors of calls between nodes.
func TestCalls(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		var asked [32]byte
		_, a, _ := twoNodes(t, func(o *peer.Options) {
			o.Calls = byName(map[string]peer.CallHandler{
				"offer": func(_ context.Context, from [32]byte, body []byte) ([]byte, error) {
					asked = from
					return append([]byte("wanted: "), body...), nil
				},
				"setup": func(context.Context, [32]byte, []byte) ([]byte, error) {
					return nil, teleplay.Fail(teleplay.ErrConflict, "not_leader", "")
				},
				"large": func(context.Context, [32]byte, []byte) ([]byte, error) { return make([]byte, 5<<20), nil },
			})
		})
		if b, err := a.Call(t.Context(), "bravo", "offer", []byte("1000/3")); string(b) != "wanted: 1000/3" || err != nil || asked != a.key {
			t.Errorf("the call offer returned %q and the error %v, want \"wanted: 1000/3\" and no error, or its handler got the wrong key of the caller",
				b, err)
		}
		if b, err := a.Call(t.Context(), "bravo", "pulse", nil); len(b) != 0 || err != nil {
			t.Errorf("the call pulse returned %q and the error %v, want an empty response and no error", b, err)
		}
		if _, err := a.Call(t.Context(), "bravo", "setup", nil); !errors.Is(err, teleplay.ErrConflict) || errorCode(err) != "not_leader" {
			t.Errorf("a call to a node that is not the leader returned %v, want ErrConflict with the code \"not_leader\"", err)
		}
		if _, err := a.Call(t.Context(), "bravo", "unheard-of", nil); !errors.Is(err, teleplay.ErrUnavailable) {
			t.Errorf("a call that no handler answers returned %v, want ErrUnavailable", err)
		}
		if _, err := a.Call(t.Context(), "bravo", "large", nil); errorCode(err) != "wrong" {
			t.Errorf("a call with a response of 5 MiB returned %v, want an error with the code \"wrong\", because at most 4 MiB are allowed", err)
		}
		if _, err := a.Call(t.Context(), "nobody", "pulse", nil); errorCode(err) != "unreachable" {
			t.Errorf("a call to an unknown node returned %v, want an error with the code \"unreachable\"", err)
		}
	})
}

// TestCallsAfterARestart: only one call fails because of the idle connections to a node that has
// restarted.
func TestCallsAfterARestart(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		slow := func(o *peer.Options) {
			o.Calls = byName(map[string]peer.CallHandler{"slow": func(context.Context, [32]byte, []byte) ([]byte, error) {
				time.Sleep(time.Second)
				return nil, nil
			}})
		}
		nodes, a, b := twoNodes(t, slow)
		call := func() error { _, err := a.Call(t.Context(), "bravo", "slow", []byte("1")); return err }
		var calls sync.WaitGroup
		for range 4 {
			calls.Go(func() { call() })
		}
		calls.Wait()
		b.stop()
		again := nodes.add(t, "bravo", slow, func(o *peer.Options) { o.Certificate = b.cert })
		nodes.mu.Lock()
		again.key = b.key
		nodes.mu.Unlock()
		if first, second := call(), call(); errorCode(first) != "unanswered" || second != nil {
			t.Errorf("the two calls after the restart returned the errors %v and %v, want one only for the first", first, second)
		}
	})
}

// TestLoops checks that a node refuses a request whose header Tp-Hop is 2, because another node has
// passed it on. Invalid requests are refused, too.
func TestLoops(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		for _, c := range []struct{ request, want string }{
			{"GET /peer/v1/chunks/1000/0?want=1 HTTP/1.1\r\nTp-Hop: 2", "508"},
			{"GET /peer/v1/api/files HTTP/1.1\r\nTp-Hop: 2", "508"},
			{"GET /peer/v1/api/files HTTP/1.1\r\nTp-Hop: 1", "421"},
			{"GET /peer/v1/chunks/1000/0?want=1 HTTP/1.1\r\nTp-Urgency: 6", "400"},
			{"GET /peer/v1/chunks/1000/0 HTTP/1.1", "400"},
			{"POST /peer/v1/chunks/1000/0?want=1 HTTP/1.1", "501"},
			{"GET /api/files HTTP/1.1", "404"},
		} {
			raw, err := b.ln.Dial()
			if err != nil {
				t.Fatal(err)
			}
			conn := tls.Client(raw, &tls.Config{Certificates: []tls.Certificate{a.cert}, InsecureSkipVerify: true})
			fmt.Fprintf(conn, "%s\r\nHost: node\r\n\r\n", c.request)
			var r fasthttp.Response
			if err := r.Read(bufio.NewReader(conn)); err != nil || fmt.Sprint(r.StatusCode()) != c.want {
				t.Errorf("the request %s got the status %d and the error %v, want the status %s",
					strings.ReplaceAll(c.request, "\r\n", "; "), r.StatusCode(), err, c.want)
			}
			conn.Close()
		}
		if s := b.Stats(); s.Loops != 2 {
			t.Errorf("the node has the statistics %+v, want Loops 2", s)
		}
	})
}

// byName returns the handlers as peer.Options takes them.
func byName[Handler any](handlers map[string]Handler) func(string) Handler {
	return func(name string) Handler { return handlers[name] }
}
