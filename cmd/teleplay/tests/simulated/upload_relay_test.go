package simulated_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// badRelay is a network that flips bits in both directions, also in headers, cuts connections, and repeats requests.
type badRelay struct {
	*http.Transport

	mu                   sync.Mutex
	random               *rand.Rand
	earlier              []func() // each repeats one of the last requests
	flips, cuts, repeats int
}

func newBadRelay(to *http.Transport, seed uint64) *badRelay {
	r := &badRelay{random: rand.New(rand.NewPCG(seed, 0))}
	r.Transport = &http.Transport{DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := to.DialContext(ctx, network, address)
		return relayedConn{conn, r}, err
	}}
	return r
}

// RoundTrip sometimes sends this request or an earlier one once more, and drops that response.
func (r *badRelay) RoundTrip(req *http.Request) (*http.Response, error) {
	var body []byte
	if req.Body != nil {
		var err error
		if body, err = io.ReadAll(req.Body); err != nil {
			return nil, err
		}
	}
	send := func(ctx context.Context) (*http.Response, error) {
		copied := req.Clone(ctx)
		if len(body) > 0 {
			copied.Body = io.NopCloser(bytes.NewReader(body))
		}
		return r.Transport.RoundTrip(copied)
	}
	repeat := func() {}
	r.mu.Lock()
	r.earlier = append(r.earlier[max(0, len(r.earlier)-20):], func() {
		ctx, cancel := context.WithTimeout(context.Background(), wait.Limit)
		defer cancel()
		if res, err := send(ctx); err == nil {
			res.Body.Close()
		}
	})
	if r.random.IntN(8) == 0 {
		repeat, r.repeats = r.earlier[max(len(r.earlier)-1-r.random.IntN(2)*r.random.IntN(20), 0)], r.repeats+1
	}
	r.mu.Unlock()
	repeat()
	return send(req.Context())
}

// damage may flip a bit of b, and reports whether the connection is cut.
func (r *badRelay) damage(b []byte) (cut bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch n := r.random.IntN(100); {
	case len(b) > 0 && n < 3:
		b[r.random.IntN(len(b))] ^= 1 << r.random.IntN(8)
		r.flips++
	case n == 3:
		r.cuts++
		return true
	}
	return false
}

type relayedConn struct {
	net.Conn
	relay *badRelay
}

func (c relayedConn) Write(b []byte) (int, error) {
	if b = slices.Clone(b); c.relay.damage(b) {
		n, _ := c.Conn.Write(b[:len(b)/2])
		c.Close()
		return n, io.ErrClosedPipe
	}
	return c.Conn.Write(b)
}

func (c relayedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.relay.damage(b[:n]) {
		c.Close()
		return n / 2, io.ErrUnexpectedEOF
	}
	return n, err
}

// TestFilesArriveExactBehindABadRelay sends 200 files. "make soak" does that with 20 seeds.
func TestFilesArriveExactBehindABadRelay(t *testing.T) {
	seeds := uint64(1)
	if needs.LongVariant() {
		seeds = 20
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			withCollection(t, func(c *collection) {
				originals, relay := map[string][]byte{}, newBadRelay(c.transport, seed)
				defer relay.CloseIdleConnections()
				for i := range 200 {
					name, size := fmt.Sprintf("%03d.zip", i), 1+relay.random.IntN(40_000)
					if i%20 == 0 {
						size += 1 << 20
					}
					originals[name] = c.write(name, size)
				}
				c.network = relay
				status, output := c.execute(c.t.Context(), "")
				for _, f := range c.list() {
					if want, first := originals[f.Name]; !first || !bytes.Equal(c.stream(f), want) {
						t.Errorf("%s has other bytes than its original, or is in the library twice", f.Name)
					}
					delete(originals, f.Name)
				}
				for name := range originals {
					if status == 0 || !strings.Contains(output, c.path(name)) {
						t.Errorf("%s has not arrived, but the command does not fail or does not name it", name)
					}
				}
				t.Logf("%d flips, %d cuts and %d repeats: status %d, %d files exact, %d named",
					relay.flips, relay.cuts, relay.repeats, status, 200-len(originals), len(originals))
				t.Log(output[strings.LastIndex(output, "\n\n")+1:])
				if t.Failed() || min(relay.flips, relay.cuts, relay.repeats) < 5 {
					t.Errorf("the command has printed:\n%s", output)
				}
			})
		})
	}
}
