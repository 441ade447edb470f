package peer_test

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp"
	"github.com/valyala/fasthttp/fasthttputil"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// corruptResponses puts a proxy between two nodes. The proxy has the keys of both nodes and changes
// the bodies of responses. HTTP and TLS stay valid.
func corruptResponses(t testing.TB, nodes *cluster, client, server *testNode, change func([]byte) []byte) {
	nodes.mu.Lock()
	defer nodes.mu.Unlock()
	nodes.wrapConn = func(real net.Conn) net.Conn {
		pipe := fasthttputil.NewPipeConns()
		go func() {
			in := tls.Server(pipe.Conn2(), &tls.Config{Certificates: []tls.Certificate{server.cert}, SessionTicketsDisabled: true})
			out := tls.Client(real, &tls.Config{Certificates: []tls.Certificate{client.cert}, InsecureSkipVerify: true})
			defer in.Close()
			defer out.Close()
			var q fasthttp.Request
			var a fasthttp.Response
			from, to := bufio.NewReader(in), bufio.NewReader(out)
			for {
				w, back := bufio.NewWriter(out), bufio.NewWriter(in)
				if q.Read(from) != nil || q.Write(w) != nil || w.Flush() != nil || a.Read(to) != nil {
					return
				}
				a.SetBody(change(bytes.Clone(a.Body())))
				if a.Write(back) != nil || back.Flush() != nil {
					return
				}
			}
		}()
		return pipe.Conn1()
	}
}

// errorCode returns the code of a teleplay.Error, or "".
func errorCode(err error) string {
	var e *teleplay.Error
	if !errors.As(err, &e) {
		return ""
	}
	return e.Code
}

// TestCorruptResponses changes the response with a chunk in many ways. No wrong byte may reach the
// Sink, and each change must count as wrong data of the other node.
func TestCorruptResponses(t *testing.T) {
	const parts = 12
	const whole = 8 + parts*8 + parts*part + 8 + 12
	// at returns the offset of part i of the chunk in the response body.
	at := func(i int) int { return 8 + parts*8 + i*part }
	rnd := rand.New(rand.NewPCG(1, 2))
	flip := func(i int) func([]byte) []byte {
		bit := byte(1) << rnd.IntN(8)
		return func(b []byte) []byte { b[i] ^= bit; return b }
	}
	swap := func(b []byte, i, j, n int) []byte {
		old := bytes.Clone(b[i : i+n])
		copy(b[i:i+n], b[j:j+n])
		copy(b[j:j+n], old)
		return b
	}
	cases := map[string]func([]byte) []byte{
		"bit in the first part":                   flip(at(0)),
		"bit in the last part":                    flip(at(parts) - 1),
		"bit in the checksum of a part":           flip(8 + 5*8 + 3),
		"bit in the checksum of the chunk":        flip(whole - 5),
		"other chunk length":                      flip(whole - 1),
		"last byte missing":                       func(b []byte) []byte { return b[:len(b)-1] },
		"end frame missing":                       func(b []byte) []byte { return b[:len(b)-20] },
		"cut in a part":                           func(b []byte) []byte { return b[:at(9)+100] },
		"cut in a frame header":                   func(b []byte) []byte { return b[:5] },
		"empty body":                              func([]byte) []byte { return nil },
		"additional bytes":                        func(b []byte) []byte { return append(b, b[:9]...) },
		"two parts exchanged":                     func(b []byte) []byte { return swap(b, at(3), at(7), part) },
		"two parts and their checksums exchanged": func(b []byte) []byte { return swap(swap(b, at(3), at(7), part), 8+3*8, 8+7*8, 8) },
		"other part number":                       func(b []byte) []byte { b[2]++; return b },
		"other slot":                              func(b []byte) []byte { b[1]++; return b },
		"other frame kind":                        func(b []byte) []byte { b[0] = 9; return b },
		"only ones":                               func(b []byte) []byte { return bytes.Repeat([]byte{0xff}, len(b)) },
	}
	for range 30 {
		i := rnd.IntN(whole)
		cases[fmt.Sprint("bit in byte ", i)] = flip(i)
	}
	for name, change := range cases {
		t.Run(name, func(t *testing.T) {
			withFakeClock(t, func(t *testing.T) {
				nodes, a, b := twoNodes(t)
				ch := chunk(id(2), parts*part)
				b.store(ch)
				corruptResponses(t, nodes, a, b, change)
				s := newSink(t, ch) // the Sink fails the test at the first wrong byte of the chunk
				if err := a.Fetch(t.Context(), "bravo", wantOf(ch), s, nil); errorCode(err) != "wrong" && name != "additional bytes" {
					t.Errorf("Fetch returned %v, want an error with the code \"wrong\"", err)
				}
				synctest.Wait()
				if got := a.Stats().Peers[0].WrongResponses; got != 1 {
					t.Errorf("%d responses counted as wrong, want 1", got)
				}
			})
		})
	}
}

// TestWrongChunk makes a node answer with an earlier response, which is valid but contains another
// chunk. After the third such response the node must get no requests for a minute.
func TestWrongChunk(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t)
		old, ch := chunk(id(1), mib), chunk(id(5), mib)
		b.store(old, ch)
		var first []byte
		corruptResponses(t, nodes, a, b, func(now []byte) []byte {
			if first == nil {
				first = now
			}
			return first
		})
		if err := a.Fetch(t.Context(), "bravo", wantOf(old), newSink(t, old), nil); err != nil {
			t.Fatal(err)
		}
		for i := range 3 {
			if !a.Ready("bravo") {
				t.Errorf("the node gets no requests after %d wrong responses, but this may happen only after 3", i)
			}
			s := newSink(t, ch)
			if err := a.Fetch(t.Context(), "bravo", wantOf(ch), s, nil); errorCode(err) != "wrong" || len(s.order) != 0 {
				t.Errorf("for a response with the wrong chunk, Fetch returned %v and accepted the parts %v, want an error with the code \"wrong\" and no parts",
					err, s.order)
			}
		}
		if l := a.Stats().Peers[0]; l.WrongResponses != 3 || l.Blocks != 1 {
			t.Errorf("the other node has the statistics %+v, want WrongResponses 3 and Blocks 1", l)
		}
		dials := nodes.dials
		if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); errorCode(err) != "unreachable" || a.Ready("bravo") || nodes.dials != dials {
			t.Errorf("after three wrong responses Fetch returned %v, want an error with the code \"unreachable\" and no new connection to the node", err)
		}
		nodes.wrapConn = nil
		time.Sleep(61 * time.Second)
		if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil || !a.Ready("bravo") {
			t.Errorf("a minute later the node must get requests again, but Fetch returned %v", err)
		}
	})
}

// respondWith replaces a node by a server that has the same key and sends these bytes as response
// to each request.
func respondWith(t testing.TB, nodes *cluster, b *testNode, response string) {
	nodes.mu.Lock()
	defer nodes.mu.Unlock()
	nodes.wrapConn = func(real net.Conn) net.Conn {
		real.Close()
		pipe := fasthttputil.NewPipeConns()
		go func() {
			c := tls.Server(pipe.Conn2(), &tls.Config{Certificates: []tls.Certificate{b.cert}, SessionTicketsDisabled: true})
			defer c.Close()
			var q fasthttp.Request
			if q.Read(bufio.NewReader(c)) == nil {
				_, _ = c.Write([]byte(response))
			}
		}()
		return pipe.Conn1()
	}
}
