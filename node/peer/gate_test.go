package peer_test

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
)

// testGate is the gate of one node in a pair.
type testGate struct {
	protocol, partner int // partner is what gossip says about the other node's protocol
	library           int64
	excluded          bool
}

func (g testGate) Protocol() int         { return g.protocol }
func (g testGate) ProtocolOf(string) int { return g.partner }
func (g testGate) Library() int64        { return g.library }
func (g testGate) IsExcluded() bool      { return g.excluded }

// noGate stands for a node with the protocol 0, which checks none.
var noGate testGate

func (g testGate) setOptions(o *peer.Options) {
	if g != noGate {
		o.Gate = g
	}
	echo := func(_ context.Context, _ [32]byte, body []byte) ([]byte, error) { return body, nil }
	o.Calls = byName(map[string]peer.CallHandler{"status": echo, "drain": echo, "removed": echo, "setup": echo, "keep": echo})
	convert := func(context.Context, []byte) io.ReadCloser { return io.NopCloser(strings.NewReader("fragment")) }
	o.Streams = byName(map[string]peer.StreamHandler{"convert": convert})
	o.API = func(*fasthttp.RequestCtx) {}
	o.OtherProtocolAPI = func(rc *fasthttp.RequestCtx) { rc.SetStatusCode(fasthttp.StatusServiceUnavailable) }
}

func TestNodesWorkOnlyWithTheirProtocolAndLibrary(t *testing.T) {
	one := testGate{1, 1, -1001, false}
	for name, c := range map[string]struct {
		sender, receiver testGate
		works, setsUp    bool
		client           int // the status for a forwarded request; 0 = it is not sent
	}{
		"the same":                {one, one, true, true, 200},
		"no library yet":          {testGate{1, 1, 0, false}, one, true, true, 200},
		"another library":         {one, testGate{1, 1, -1002, false}, false, true, 421},
		"an excluded sender":      {testGate{1, 1, -1001, true}, one, false, true, 0},
		"an excluded receiver":    {one, testGate{1, 1, -1001, true}, false, true, 421},
		"a sender without a gate": {noGate, testGate{1, 0, -1001, false}, false, false, 503},
		"a receiver without one":  {testGate{1, 0, -1001, false}, noGate, false, false, 0},
		"outdated gossip":         {one, testGate{2, 1, -1001, false}, false, false, 503},
	} {
		withFakeClock(t, func(t *testing.T) {
			var nodes cluster
			a, b := nodes.add(t, "alpha", c.sender.setOptions), nodes.add(t, "bravo", c.receiver.setOptions)
			ch := chunk(teleplay.ChunkID{Message: 7}, part)
			b.store(ch)
			want := func(what string, works bool, err error) {
				if works != (err == nil) || (err != nil && !errors.Is(err, teleplay.ErrUnavailable)) {
					t.Errorf("%s: %s has the error %v", name, what, err)
				}
			}
			want("a chunk", c.works, a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil))
			stream, err := a.Stream(t.Context(), "bravo", "convert", []byte("job"))
			if want("a stream", c.works, err); err == nil {
				stream.Close()
			}
			for call, works := range map[string]bool{"keep": c.works, "setup": c.setsUp, "status": true, "pulse": true, "drain": true, "removed": true} {
				_, err := a.Call(t.Context(), "bravo", call, nil)
				want(call, works, err)
			}
			var req fasthttp.Request
			var resp fasthttp.Response
			req.SetRequestURI("http://node/api/files")
			req.Header.Set("Tp-Protocol", "1") // a client cannot choose it
			err = a.Forward(t.Context(), "bravo", "client", &req, &resp)
			if want("a client's request", c.client != 0, err); err == nil && resp.StatusCode() != c.client {
				t.Errorf("%s: a client's request has the status %d, want %d", name, resp.StatusCode(), c.client)
			}
			_ = resp.CloseBodyStream()
		})
	}
}
