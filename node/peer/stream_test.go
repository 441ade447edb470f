package peer_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
)

// repeatAfter answers the streamed call "repeat" after a time, with its body repeated.
func repeatAfter(d time.Duration, times int, gaveUp *atomic.Int32) func(*peer.Options) {
	return func(o *peer.Options) {
		o.Streams = byName(map[string]peer.StreamHandler{"repeat": func(ctx context.Context, body []byte) io.ReadCloser {
			select {
			case <-time.After(d):
			case <-ctx.Done():
				gaveUp.Add(1)
			}
			return io.NopCloser(struct{ io.Reader }{bytes.NewReader(bytes.Repeat(body, times))})
		}})
	}
}

func TestStreamMayBeSlowAndLarge(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		const times = 5 * mib / 4 // more than a call may have
		nodes, a, _ := twoNodes(t, repeatAfter(time.Minute, times, new(atomic.Int32)))
		for range 2 {
			stream, err := a.Stream(t.Context(), "bravo", "repeat", []byte{0, 1, 2, 3})
			if err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Minute) // the client has paused
			b, err := io.ReadAll(stream)
			if stream.Close(); err != nil || !bytes.Equal(b, bytes.Repeat([]byte{0, 1, 2, 3}, times)) {
				t.Errorf("got %d bytes and the error %v", len(b), err)
			}
		}
		if nodes.dials != 1 {
			t.Errorf("two calls used %d connections, want 1", nodes.dials)
		}
		if _, err := a.Stream(t.Context(), "bravo", "unknown", []byte("1")); !errors.Is(err, teleplay.ErrUnavailable) {
			t.Errorf("a call without a handler returned %v, want ErrUnavailable", err)
		}
	})
}

func TestHandlerOfAStreamLearnsThatTheCallerHasGivenUp(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		var gaveUp atomic.Int32
		_, a, _ := twoNodes(t, repeatAfter(time.Hour, 1, &gaveUp))
		ctx, cancel := context.WithTimeout(t.Context(), 1100*time.Millisecond)
		defer cancel()
		if _, err := a.Stream(ctx, "bravo", "repeat", []byte("1")); !errors.Is(err, context.Canceled) && !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v, want the error of the context", err)
		}
		if time.Sleep(time.Second); gaveUp.Load() != 1 {
			t.Error("the handler still works a second later")
		}
	})
}

// frozenConn drops what arrives after a time, as if the other node had frozen.
type frozenConn struct {
	net.Conn
	from time.Time
}

func (c frozenConn) Read(p []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(p); err != nil || time.Now().Before(c.from) {
			return n, err
		}
	}
}

func TestStreamFromAFrozenNodeFails(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		nodes, a, _ := twoNodes(t, repeatAfter(time.Hour, 1, new(atomic.Int32)))
		frozen := time.Now().Add(time.Minute)
		nodes.wrapConn = func(c net.Conn) net.Conn { return frozenConn{c, frozen} }
		_, err := a.Stream(t.Context(), "bravo", "repeat", []byte("1"))
		if took := time.Since(frozen); errorCode(err) != "unreachable" || took < 4*time.Second || took > 5*time.Second {
			t.Errorf("got %v %v after the node froze, want \"unreachable\" after 5 s", err, took)
		}
	})
}
