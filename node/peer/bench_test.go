package peer_test

import (
	"context"
	"fmt"
	"net"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
)

// loopback returns two nodes that are connected by real TCP. The second node has the complete
// chunk ch.
func loopback(t testing.TB) (a, b *testNode, ch *teleplay.Chunk, address string) {
	nodes := new(cluster)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address = ln.Addr().String()
	dial := func(o *peer.Options) {
		o.Dial = func(ctx context.Context, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		}
	}
	a, b = nodes.add(t, "alpha", dial), nodes.addAt(t, "bravo", ln)
	ch = chunk(id(2), mib)
	b.store(ch)
	return a, b, ch, address
}

// discardSink is a Sink that accepts all parts and forgets them.
type discardSink struct{}

func (discardSink) Missing() uint64 { return ^uint64(0) }
func (discardSink) Put(int, []byte) {}

// BenchmarkFetch measures how long it takes to transfer a complete chunk from one node to another.
func BenchmarkFetch(b *testing.B) {
	for _, readers := range []int{1, 8} {
		b.Run(fmt.Sprint("readers=", readers), func(b *testing.B) {
			a, _, ch, _ := loopback(b)
			b.SetBytes(mib)
			b.ReportAllocs()
			b.SetParallelism(readers)
			b.RunParallel(func(p *testing.PB) {
				for p.Next() {
					if err := a.Fetch(b.Context(), "bravo", wantOf(ch), discardSink{}, nil); err != nil {
						b.Error(err)
					}
				}
			})
		})
	}
}
