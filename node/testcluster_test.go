package node_test

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"math/big"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp/fasthttputil"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/peer"
)

// testCluster has several nodes that are connected by the real protocol between nodes. Each node
// has its own source instead of Telegram. The nodes own the extents in turn; the successor is the
// next node.
type testCluster struct {
	nodes []*testNode

	mu    sync.Mutex
	speed map[string]int // for each node, the bandwidth of the connections to it in bytes per second; 0 = unlimited
}

// testNode is one node of a testCluster.
type testNode struct {
	*node.Engine
	name    string
	cluster *node.ClusterSource
	peers   *peer.Wire
	source  *source
	ln      *fasthttputil.InmemoryListener
	key     [32]byte
	served  atomic.Int64 // number of chunks that other nodes have requested from this node
	pinned  func([]node.Offer)
}

// newTestCluster creates a testCluster of n nodes. The source of each node delivers a chunk after
// 100 ms. The functions in change may change each node before it starts.
func newTestCluster(t *testing.T, n int, change ...func(*testNode)) *testCluster {
	c := &testCluster{speed: map[string]int{}}
	find := func(name string) (string, [32]byte, bool) {
		if h := c.node(name); h != nil {
			return name, h.key, true
		}
		return "", [32]byte{}, false
	}
	for i := range n {
		h := &testNode{name: fmt.Sprint("node ", i), ln: fasthttputil.NewInmemoryListener(), source: new(source)}
		h.source.fetch = func(ctx context.Context, c call) error {
			time.Sleep(100 * time.Millisecond)
			c.putAll()
			return nil
		}
		public, private, err := ed25519.GenerateKey(rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		template := x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().AddDate(9, 0, 0)}
		der, err := x509.CreateCertificate(rand.Reader, &template, &template, public, private)
		if err != nil {
			t.Fatal(err)
		}
		h.key = sha256.Sum256(public)
		h.peers = peer.New(peer.Options{
			Certificate: tls.Certificate{Certificate: [][]byte{der}, PrivateKey: private},
			Trusted:     func([32]byte) bool { return true }, Find: find, Grace: time.Second,
			NodeID: func(key [32]byte) string {
				return c.nodes[slices.IndexFunc(c.nodes, func(h *testNode) bool { return h.key == key })].name
			},
			Dial: func(_ context.Context, address string) (net.Conn, error) {
				conn, err := c.node(address).ln.Dial()
				return slowConn{conn, c, address}, err
			},
			GetChunk: func(w teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) {
				h.served.Add(1)
				ch, pending, err := h.ChunkForPeer(w)
				if pending == nil {
					return ch, nil, err
				}
				return nil, pending, nil
			},
		})
		h.cluster = &node.ClusterSource{
			Self: h.name, Peers: h.peers, TelegramSource: h.source, Offer: func(ctx context.Context, name string, list []node.Offer) int {
				other := c.node(name)
				return other.FetchOffers(ctx, h.name, other.peers, list)
			}, Owners: func(id teleplay.ChunkID) node.Owners {
				at := int(id.Index) / 4
				return node.Owners{Owner: c.nodes[at%n].name, Successor: c.nodes[(at+1)%n].name}
			},
		}
		for _, f := range change {
			f(h)
		}
		h.Engine = engine(t, h.cluster, func(o *node.Options) {
			o.ReadAhead = 6
			o.Pinned = func(list []node.Offer) {
				if h.pinned != nil {
					h.pinned(list)
				}
			}
		})
		c.nodes = append(c.nodes, h)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var all sync.WaitGroup
	for _, h := range c.nodes {
		all.Go(func() {
			if err := h.peers.Run(ctx, h.ln); err != nil {
				t.Error(err)
			}
		})
	}
	t.Cleanup(func() {
		cancel()
		all.Wait()
		time.Sleep(2 * time.Second) // a goroutine of fasthttp ends up to 1 s after its server
	})
	return c
}

func (s *testCluster) node(name string) *testNode {
	for _, h := range s.nodes {
		if h.name == name {
			return h
		}
	}
	return nil
}

// holds returns whether a node has this chunk of a file completely in memory.
func (s *testCluster) holds(name string, id teleplay.ChunkID, f teleplay.File) bool {
	ch, _, _ := s.node(name).ChunkForPeer(teleplay.Want{ID: id, Size: id.Length(f.Size), Peek: true})
	return ch != nil
}

func (s *testCluster) limitRate(name string, rate int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.speed[name] = rate
}

// slowConn is a connection to a node, with the bandwidth that testCluster.speed has for this node.
type slowConn struct {
	net.Conn
	cluster *testCluster
	node    string
}

func (l slowConn) Read(b []byte) (int, error) {
	n, err := l.Conn.Read(b)
	l.cluster.mu.Lock()
	rate := l.cluster.speed[l.node]
	l.cluster.mu.Unlock()
	if rate > 0 {
		time.Sleep(time.Duration(n) * time.Second / time.Duration(rate))
	}
	return n, err
}

// TestOwnerAsksNoThirdNode: a node that another node asks for a chunk never asks a third node, even
// if it believes that other nodes own the chunk.
func TestOwnerAsksNoThirdNode(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := newTestCluster(t, 3, func(h *testNode) {
			h.cluster.Owners = func(teleplay.ChunkID) node.Owners {
				return map[string]node.Owners{
					"node 0": {Owner: "node 1", Successor: "node 2"},
					"node 1": {Owner: "node 2", Successor: "node 0"},
					"node 2": {Owner: "node 0", Successor: "node 1"},
				}[h.name]
			}
		})
		check(t, s.nodes[0].Engine, file(8*mib), whole(file(8*mib)))
		if n := s.nodes[2].served.Load() + s.nodes[0].served.Load(); n > 0 {
			t.Errorf("the node that was asked has requested %d chunks from other nodes", n)
		}
		s.nodes[1].source.checkFetchedOnce(t, 8)
	})
}

// TestNodeWithoutTelegramIsSkipped: if the bots of a node cannot download from Telegram, the other
// nodes ask it only for chunks that it already has, and it gets its own missing chunks from the
// other nodes.
func TestNodeWithoutTelegramIsSkipped(t *testing.T) {
	needs.RaceDetector(t)
	for _, offline := range []string{"node 0", "node 1"} {
		synctest.Test(t, func(t *testing.T) {
			online := true
			s := newTestCluster(t, 3, func(h *testNode) { h.cluster.CanFetch = func(name string) bool { return online || name != offline } })
			here, f, old := s.nodes[0], file(12*mib), teleplay.File{Message: 8, Size: 12 * mib}
			play(t, s.nodes[1].Engine, old, 100*mib)
			synctest.Wait()
			online = false
			// The source blocks, as if Telegram had told the bots to wait.
			s.node(offline).source.fetch = func(ctx context.Context, _ call) error {
				<-ctx.Done()
				return ctx.Err()
			}
			began := time.Now()
			play(t, here.Engine, old, 100*mib)
			play(t, here.Engine, f, 100*mib)
			if took := time.Since(began); took > 5*time.Second {
				t.Errorf("while the bots of %s cannot download, two films of 12 chunks took %v, want at most 5 s", offline, took)
			}
			if n := len(s.node(offline).source.all()); n > 4 {
				t.Errorf("%s, whose bots cannot download, has asked Telegram for %d chunks, want only the 4 from before", offline, n)
			}
			fetched := 0
			for _, h := range s.nodes {
				for id, n := range h.source.fetchCounts() {
					if fetched++; n > 1 {
						t.Errorf("while the bots of %s cannot download, chunk %v was fetched from Telegram %d times, want once", offline, id, n)
					}
				}
			}
			if fetched != 12+12 {
				t.Errorf("while the bots of %s cannot download, %d chunks were fetched from Telegram, want 24", offline, fetched)
			}
		})
	}
}
