package peer_test

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"math/big"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp/fasthttputil"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
)

const (
	mib  = teleplay.ChunkSize
	part = teleplay.PartSize
)

var errNotHere = teleplay.Fail(teleplay.ErrNotFound, "here", "It is not here.")

// id returns the id of chunk number index of file 1000.
func id(index int) teleplay.ChunkID { return teleplay.ChunkID{Message: 1000, Index: uint16(index)} }

// chunk returns a chunk whose bytes depend on its id. All its parts are different.
func chunk(id teleplay.ChunkID, size int) *teleplay.Chunk {
	ch := &teleplay.Chunk{ID: id, Bytes: make([]byte, size), Sums: make([]byte, teleplay.Parts(size)*sum.Size)}
	x := id.Uint64() | 1
	for i := range ch.Bytes {
		x = x*6364136223846793005 + 1442695040888963407
		ch.Bytes[i] = byte(x >> 56)
	}
	for i := range teleplay.Parts(size) {
		sum.Put(ch.Sums, id, i, ch.Bytes[i*part:min((i+1)*part, size)])
	}
	return ch
}

// checkingSink is a Sink that fails the test at the first wrong byte.
type checkingSink struct {
	t    testing.TB
	want *teleplay.Chunk

	mu      sync.Mutex
	missing uint64
	order   []int // the index of the first part in each run of parts, in the order in which the runs arrived
}

func newSink(t testing.TB, want *teleplay.Chunk) *checkingSink {
	return &checkingSink{t: t, want: want, missing: 1<<teleplay.Parts(len(want.Bytes)) - 1}
}

func (s *checkingSink) Missing() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.missing
}

func (s *checkingSink) Put(int, []byte) {
	s.t.Error("the Sink got parts of a chunk by Put, without checksums, want a call of PutProven")
}

func (s *checkingSink) PutProven(at int, b, sums []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := teleplay.Parts(len(b))
	if end := at*part + len(b); end > len(s.want.Bytes) || string(b) != string(s.want.Bytes[at*part:end]) ||
		string(sums) != string(s.want.Sums[at*sum.Size:(at+n)*sum.Size]) {
		s.t.Errorf("chunk %v: wrong bytes after the start of part %d", s.want.ID, at)
		return
	}
	s.missing &^= (1<<n - 1) << at
	s.order = append(s.order, at)
}

// partialChunk simulates a chunk that a node is still loading.
type partialChunk struct {
	ch *teleplay.Chunk

	mu       sync.Mutex
	arrived  uint64
	err      error
	more     chan struct{}
	releases int
}

func newPartialChunk(ch *teleplay.Chunk) *partialChunk {
	return &partialChunk{ch: ch, more: make(chan struct{})}
}

func (f *partialChunk) Arrived() (uint64, <-chan struct{}, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.arrived, f.more, f.err
}

func (f *partialChunk) Chunk() *teleplay.Chunk { return f.ch }

func (*partialChunk) Cached() bool    { return false }
func (*partialChunk) Progress() int64 { return 0 }

func (f *partialChunk) Leave() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.releases++
}

// arrive simulates that consecutive parts of the chunk arrive. The first of them has the number
// from, the last one the number to-1. If err is not nil, the load then fails with err.
func (f *partialChunk) arrive(from, to int, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.arrived |= (1<<(to-from) - 1) << from
	f.err = err
	close(f.more)
	f.more = make(chan struct{})
}

// testNode is a node in the test process.
type testNode struct {
	*peer.Wire
	name string
	cert tls.Certificate
	key  [32]byte
	ln   *fasthttputil.InmemoryListener
	stop func()

	mu       sync.Mutex
	chunks   map[teleplay.ChunkID]*teleplay.Chunk
	fillings map[teleplay.ChunkID]*partialChunk
	wants    []teleplay.Want
	delay    time.Duration
}

// setDelay makes the node wait for the time d before each response with a chunk.
func (m *testNode) setDelay(d time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.delay = d
}

func (m *testNode) share(w teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) {
	m.mu.Lock()
	thinks := m.delay
	m.mu.Unlock()
	time.Sleep(thinks)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.wants = append(m.wants, w)
	if f := m.fillings[w.ID]; f != nil {
		return nil, f, nil
	}
	if ch := m.chunks[w.ID]; ch != nil {
		return ch, nil, nil
	}
	return nil, nil, errNotHere
}

// store gives the node these chunks, complete and with checksums.
func (m *testNode) store(list ...*teleplay.Chunk) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, ch := range list {
		m.chunks[ch.ID] = ch
	}
}

// startLoad makes the node load a chunk. Its parts arrive when the test calls partialChunk.arrive.
func (m *testNode) startLoad(ch *teleplay.Chunk) *partialChunk {
	m.mu.Lock()
	defer m.mu.Unlock()
	f := newPartialChunk(ch)
	m.fillings[ch.ID] = f
	return f
}

// wanted returns all requests for chunks that the node has received.
func (m *testNode) wanted() []teleplay.Want {
	m.mu.Lock()
	defer m.mu.Unlock()
	return append([]teleplay.Want(nil), m.wants...)
}

// cluster contains nodes that trust each other.
type cluster struct {
	mu      sync.Mutex
	members map[string]*testNode
	trusted map[[32]byte]bool
	dials   int
	// wrapConn replaces each new connection between nodes by another one; nil = no change.
	wrapConn func(net.Conn) net.Conn
}

func (nodes *cluster) find(node string) (string, [32]byte, bool) {
	nodes.mu.Lock()
	defer nodes.mu.Unlock()
	m := nodes.members[node]
	if m == nil {
		return "", [32]byte{}, false
	}
	return node, m.key, true
}

func (nodes *cluster) dial(_ context.Context, address string) (net.Conn, error) {
	nodes.mu.Lock()
	nodes.dials++
	m, through := nodes.members[address], nodes.wrapConn
	nodes.mu.Unlock()
	if m == nil {
		return nil, errors.New("no node of the test has this address")
	}
	c, err := m.ln.Dial()
	if err == nil && through != nil {
		c = through(c)
	}
	return c, err
}

func (nodes *cluster) trust(f [32]byte) bool {
	nodes.mu.Lock()
	defer nodes.mu.Unlock()
	return nodes.trusted[f]
}

// identity returns a new self-signed certificate and the fingerprint of its key.
func identity(t testing.TB) (tls.Certificate, [32]byte) {
	t.Helper()
	public, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)}
	der, err := x509.CreateCertificate(rand.Reader, &template, &template, public, key)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, sha256.Sum256(public)
}

// add starts a node that listens in memory.
func (nodes *cluster) add(t testing.TB, name string, change ...func(*peer.Options)) *testNode {
	return nodes.addAt(t, name, fasthttputil.NewInmemoryListener(), change...)
}

// addAt starts a node that listens on ln.
func (nodes *cluster) addAt(t testing.TB, name string, ln net.Listener, change ...func(*peer.Options)) *testNode {
	t.Helper()
	cert, key := identity(t)
	m := &testNode{
		name: name, cert: cert, key: key,
		chunks: map[teleplay.ChunkID]*teleplay.Chunk{}, fillings: map[teleplay.ChunkID]*partialChunk{},
	}
	o := peer.Options{Certificate: cert, Trusted: nodes.trust, Find: nodes.find, Dial: nodes.dial, GetChunk: m.share, Grace: time.Second}
	for _, f := range change {
		f(&o)
	}
	m.Wire = peer.New(o)
	m.ln, _ = ln.(*fasthttputil.InmemoryListener)
	nodes.mu.Lock()
	if nodes.members == nil {
		nodes.members, nodes.trusted = map[string]*testNode{}, map[[32]byte]bool{}
	}
	nodes.members[name], nodes.trusted[key] = m, true
	nodes.mu.Unlock()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := m.Run(ctx, ln); err != nil {
			t.Errorf("Run of node %s returned the error %v", name, err)
		}
	}()
	m.stop = sync.OnceFunc(func() {
		cancel()
		<-done
	})
	t.Cleanup(m.stop)
	return m
}

// twoNodes returns two running nodes. Tests send requests from a to b.
func twoNodes(t testing.TB, change ...func(*peer.Options)) (nodes *cluster, a, b *testNode) {
	nodes = new(cluster)
	return nodes, nodes.add(t, "alpha", change...), nodes.add(t, "bravo", change...)
}

// wantOf returns the request of a player that waits for the first byte of the chunk.
func wantOf(ch *teleplay.Chunk) teleplay.Want { return teleplay.Want{ID: ch.ID, Size: len(ch.Bytes)} }

// withFakeClock runs a test with a fake clock. At the end it waits 2 s, because some goroutines of
// fasthttp end only a second after the server.
func withFakeClock(t *testing.T, f func(*testing.T)) {
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(2 * time.Second) })
		f(t)
	})
}
