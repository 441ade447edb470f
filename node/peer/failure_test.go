package peer_test

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// silentConn is a connection that drops all received data while on is true.
type silentConn struct {
	net.Conn
	on *atomic.Bool
}

func (c silentConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	for c.on.Load() && err == nil {
		n, err = c.Conn.Read(b)
	}
	return n, err
}

// elapsed returns how long the function f takes.
func elapsed(f func()) time.Duration {
	start := time.Now()
	f()
	return time.Since(start)
}

// TestSilentNode checks what happens when another node stops responding. Its response counts as
// late after 150 ms, and the request fails after 5 s. After three failures the node gets no
// requests. When it responds again, a probe finds out, without a player's request.
func TestSilentNode(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t)
		var frozen atomic.Bool
		nodes.wrapConn = func(c net.Conn) net.Conn { return silentConn{c, &frozen} }
		ch := chunk(id(0), part)
		b.store(ch)
		fetch := func(late func()) error {
			return a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), late)
		}
		if err := fetch(nil); err != nil {
			t.Fatal(err)
		}
		synctest.Wait() // wait until the connection between the nodes is idle
		frozen.Store(true)
		start := time.Now()
		var lateAfter atomic.Int64
		took := elapsed(func() {
			if err := fetch(func() { lateAfter.Store(int64(time.Since(start))) }); errorCode(err) != "unreachable" {
				t.Error(err)
			}
		})
		if d := time.Duration(lateAfter.Load()); d != 150*time.Millisecond || took != 5*time.Second {
			t.Errorf("the response counted as late after %v and the request failed after %v, want 150 ms and 5 s", d, took)
		}
		for range 2 { // each request is canceled when it is late, as if another source had been faster
			ctx, cancel := context.WithCancel(t.Context())
			if err := a.Fetch(ctx, "bravo", wantOf(ch), newSink(t, ch), cancel); !errors.Is(err, context.Canceled) {
				t.Error(err)
			}
			synctest.Wait()
		}
		if a.Ready("bravo") {
			t.Error("after three failed requests, a node that does not respond still gets requests, want none")
		}
		if took := elapsed(func() { _ = fetch(nil) }); took != 0 {
			t.Errorf("a request waited %v for a node that must get no requests, want an error at once", took)
		}
		time.Sleep(time.Minute)
		if a.Ready("bravo") {
			t.Error("a node that still does not respond gets requests again after a minute, want none")
		}
		frozen.Store(false)
		asked := len(b.wanted())
		for start := time.Now(); !a.Ready("bravo"); time.Sleep(100 * time.Millisecond) {
			if time.Since(start) > 10*time.Second {
				t.Fatal("10 s after the silent node is back, it still gets no requests")
			}
		}
		if n := len(b.wanted()) - asked; n != 0 {
			t.Errorf("%d requests for chunks were sent to find out that the node is back, want none", n)
		}
		if err := fetch(nil); err != nil {
			t.Error(err)
		}
	})
}

// TestLate checks that a response counts as late after twice the time that the node usually needs,
// but after 150 ms at the earliest and 500 ms at the latest. If the node says at once that it still
// has to load the chunk, its response never counts as late, however long Telegram takes.
func TestLate(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		n := 0
		fetch := func(delay, loadTime time.Duration) (late bool) {
			b.setDelay(delay)
			ch := chunk(id(4*n), 1)
			n++
			if loadTime == 0 {
				b.store(ch)
			} else {
				f := b.startLoad(ch)
				time.AfterFunc(delay+loadTime, func() { f.arrive(0, 1, nil) })
			}
			var called atomic.Int32
			if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), func() { called.Add(1) }); err != nil {
				t.Error(err)
			}
			if called.Load() > 1 {
				t.Errorf("Fetch called late %d times, want at most once", called.Load())
			}
			return called.Load() == 1
		}
		for usual, limit := range map[time.Duration]time.Duration{
			0: 150 * time.Millisecond, 200 * time.Millisecond: 400 * time.Millisecond, time.Second: 500 * time.Millisecond,
		} {
			for _, loadTime := range []time.Duration{0, 4 * time.Second} {
				for range 40 {
					fetch(usual, 0)
				}
				if fetch(limit-time.Millisecond, loadTime) || !fetch(limit+time.Millisecond, loadTime) {
					t.Errorf("a node that usually responds after %v: its response must count as late after %v, and not earlier", usual, limit)
				}
			}
		}
	})
}

// TestExpectedTime checks the time that a chunk from another node is expected to take over a slow
// connection.
func TestExpectedTime(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t)
		if a.Expect("bravo") != 0 || a.Expect("nobody") != 0 {
			t.Error("Expect returned a time for a node that has got no requests yet, want 0")
		}
		nodes.wrapConn = func(c net.Conn) net.Conn { return slowConn{c} }
		for i := range 20 {
			ch := chunk(id(i), mib)
			b.store(ch)
			if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil {
				t.Error(err)
			}
		}
		if d := a.Expect("bravo"); d < 900*time.Millisecond || d > 1200*time.Millisecond {
			t.Errorf("over a connection of 1 MB/s, the expected time for a chunk is %v, want about 1 s", d)
		}
	})
}

// slowConn is a connection that delivers 1 MB per second.
type slowConn struct{ net.Conn }

func (c slowConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	time.Sleep(time.Duration(n) * time.Microsecond)
	return n, err
}

// closingConn is a connection that closes after a number of received bytes.
type closingConn struct {
	net.Conn
	left int
}

func (c *closingConn) Read(b []byte) (int, error) {
	if c.left == 0 {
		c.Conn.Close()
		return 0, io.EOF
	}
	n, err := c.Conn.Read(b[:min(len(b), c.left)])
	c.left -= n
	return n, err
}

// TestClosedConnection closes the connection in the middle of a response with a chunk. The parts
// that have arrived must be used, and this must not count as wrong data of the other node.
func TestClosedConnection(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		for _, filling := range []bool{false, true} {
			for _, after := range []int{0, 100, 1500, 3000, 20000, 300000, mib} {
				nodes, a, b := twoNodes(t)
				nodes.wrapConn = func(c net.Conn) net.Conn { return &closingConn{c, after} }
				ch := chunk(id(0), mib)
				if filling {
					b.startLoad(ch).arrive(0, 64, nil)
				}
				b.store(ch)
				s := newSink(t, ch)
				if err := a.Fetch(t.Context(), "bravo", wantOf(ch), s, nil); errorCode(err) != "unreachable" {
					t.Errorf("connection closed after %d bytes: Fetch returned %v, want an error with the code \"unreachable\"", after, err)
				}
				if after >= 300000 && len(s.order) == 0 {
					t.Errorf("connection closed after %d bytes: no part of the chunk was used", after)
				}
				if n := a.Stats().Peers[0].WrongResponses; n != 0 {
					t.Errorf("connection closed after %d bytes: this must not count as wrong data of the other node", after)
				}
				a.stop()
				b.stop()
			}
		}
	})
}

// TestRestartedNode checks that a request succeeds after the other node was restarted with a new
// key.
func TestRestartedNode(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t)
		ch := chunk(id(0), part)
		b.store(ch)
		if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil {
			t.Fatal(err)
		}
		b.stop()
		again := nodes.add(t, "bravo")
		again.store(ch)
		nodes.mu.Lock()
		nodes.trusted[b.key] = false
		nodes.mu.Unlock()
		if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil {
			t.Error(err)
		}
	})
}

// TestGarbage checks that a request to another node ends in time with an error, whatever bytes that
// node sends.
func TestGarbage(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		for _, garbage := range []string{
			"", "\x00", "HTTP/1.1 200 OK\r\n\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 99999999999999999999\r\n\r\n",
			"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n", "HTTP/1.1 101 No\r\n\r\n",
			"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
			"HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\n\x04\x00\x00\x00\x00\x00\x00\x00",
			"HTTP/1.1 429 Busy\r\nContent-Length: 9999999\r\n\r\n...",
			"SSH-2.0-OpenSSH\r\n",
		} {
			nodes, a, b := twoNodes(t)
			respondWith(t, nodes, b, garbage)
			ch := chunk(id(0), part)
			var err error
			took := elapsed(func() { err = a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil) })
			if !errors.Is(err, teleplay.ErrUnavailable) || took > 6*time.Second {
				t.Errorf("the other node responded with %q: Fetch returned %v after %v, want ErrUnavailable within 6 s", garbage, err, took)
			}
			a.stop()
			b.stop()
		}
	})
}

// TestCancelledFetch cancels one of two fetches of chunks that share a request. The cancelled fetch
// must return at once, and the other one must get its chunk. Then the other node stops loading the first one.
func TestCancelledFetch(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		one, two := chunk(id(0), mib), chunk(id(1), mib)
		f, g := b.startLoad(one), b.startLoad(two)
		ctx, cancel := context.WithCancel(t.Context())
		first, second := make(chan error, 1), make(chan error, 1)
		fetch := func(ctx context.Context, ch *teleplay.Chunk, done chan error) {
			w := wantOf(ch)
			w.Urgency = teleplay.ReadAhead
			done <- a.Fetch(ctx, "bravo", w, newSink(t, ch), nil)
		}
		go fetch(ctx, one, first)
		go fetch(t.Context(), two, second)
		time.Sleep(time.Second)
		cancel()
		if err := <-first; !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
		time.Sleep(time.Second)
		g.arrive(0, 64, nil)
		if err := <-second; err != nil {
			t.Errorf("the other fetch returned %v", err)
		}
		time.Sleep(5 * time.Second)
		if n := a.Stats().Peers[0].Requests; n != 1 {
			t.Errorf("%d requests were sent for two chunks of one extent, want 1", n)
		}
		synctest.Wait()
		if f.releases != 1 || g.releases != 1 || b.Stats().Serving != 0 {
			t.Errorf("the other node released the two chunks %d and %d times, want once each; stats %+v", f.releases, g.releases, b.Stats())
		}
	})
}

// TestPeekIsShort checks requests with Peek, which do not make the other node load a chunk. They
// count as late after 30 ms. Late ones do not count as failures of the node, which may simply be
// far away.
func TestPeekIsShort(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t)
		var frozen atomic.Bool
		nodes.wrapConn = func(c net.Conn) net.Conn { return silentConn{c, &frozen} }
		ch := chunk(id(0), part)
		b.store(ch)
		if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil {
			t.Fatal(err)
		}
		synctest.Wait() // wait until the connection between the nodes is idle
		frozen.Store(true)
		for range 5 {
			ctx, cancel := context.WithCancel(t.Context())
			w := wantOf(ch)
			w.Peek = true
			took := elapsed(func() {
				if err := a.Fetch(ctx, "bravo", w, newSink(t, ch), cancel); !errors.Is(err, context.Canceled) {
					t.Error(err)
				}
			})
			if took != 30*time.Millisecond {
				t.Errorf("the request with Peek counted as late after %v, want 30 ms", took)
			}
			synctest.Wait()
		}
		if !a.Ready("bravo") {
			t.Error("a node gets no more requests after several late responses to requests with Peek, want that it still gets some")
		}
		frozen.Store(false)
	})
}
