package peer

import (
	"cmp"
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configures a Wire. Certificate, Trusted and Find are required. All functions must be safe
// for concurrent use.
type Options struct {
	// Certificate identifies this node. It is self-signed and has an Ed25519 key.
	Certificate tls.Certificate
	// Trusted reports whether the node with this key may send requests to this node. The
	// fingerprint is the SHA-256 of the node's public key.
	Trusted func(fingerprint [32]byte) bool
	// Find returns a node's address (host:port) and the fingerprint that the node must present
	// there. ok is false if the node is not a member.
	Find func(node string) (address string, fingerprint [32]byte, ok bool)
	// NodeID returns the id of the node with this key, for Want.Asker. nil = the id is unknown.
	NodeID func(fingerprint [32]byte) string
	// IsFar reports whether a node is at another site. nil = none is.
	IsFar func(node string) bool

	// GetChunk returns a chunk that another node has requested. If the chunk is not complete yet,
	// GetChunk returns a PendingChunk instead, from which the parts can be read as they arrive. To
	// load the chunk, GetChunk must not wait for a third node's download. The error is ErrNotFound if the
	// chunk does not exist, or if Want.Peek is set and this node does not have the chunk. Nodes
	// that serve chunks need this function.
	GetChunk func(teleplay.Want) (*teleplay.Chunk, PendingChunk, error)
	// OwnsChunk reports whether this node is the owner or successor of the chunk. It is only used
	// for Stats and a response header. nil = this node owns all chunks.
	OwnsChunk func(teleplay.ChunkID) bool
	// Posts gives the addresses that this node sends with its requests for chunks, and gets those that other nodes
	// send. It may be nil.
	Posts postBook
	// Gate keeps nodes with different protocols or libraries apart. nil = this node works with all nodes.
	Gate gate

	// RingAndEpoch returns the hash of this node's ring and the highest leader epoch that this node
	// knows. If the function is not set, both count as 0.
	RingAndEpoch func() (ring, epoch uint64)
	// ComparePeer receives the ring hash and leader epoch of a node that has sent a request or
	// response, with the fingerprint of its key. nil = they are ignored.
	ComparePeer func(fingerprint [32]byte, ring, epoch uint64)

	// Calls returns the handler for a call from another node, or nil. The call
	// with the name pulse only tests the connection and needs no handler.
	Calls func(name string) CallHandler
	// Streams returns the handler for a call of Wire.Stream, or nil.
	Streams func(name string) StreamHandler
	// Guests answers machines that are no members yet, and must itself check who they are. nil = they cannot connect.
	Guests CallHandler
	// API handles clients' requests that other nodes forward. The header Tp-Client contains what
	// the other node has passed to Forward as client. nil = forwarded requests are refused.
	API fasthttp.RequestHandler
	// OtherProtocolAPI replaces API for a node with another protocol, which passes the answer on to its client.
	OtherProtocolAPI fasthttp.RequestHandler

	// Grace is how long running responses to other nodes may take to finish after Run's context has
	// ended. The default is 30 s.
	Grace time.Duration
	// Dial opens a connection to another node. nil = TCP.
	Dial func(ctx context.Context, address string) (net.Conn, error)
	// Log receives the log lines of the Wire. nil = it logs nothing.
	Log *slog.Logger
}

// PendingChunk is a chunk that another node has requested and that this node is still loading.
type PendingChunk interface {
	// Arrived returns the parts of the chunk that can be read: bit i stands for part i. more is
	// closed when more parts have arrived or the load has ended. If err is set, it says why nobody
	// should wait for the missing parts.
	Arrived() (parts uint64, more <-chan struct{}, err error)
	// Chunk returns the memory for the chunk's bytes and checksums. Only parts that have arrived
	// may be read.
	Chunk() *teleplay.Chunk
	// Cached reports whether the chunk needs no download.
	Cached() bool
	// Progress returns a number that grows whenever this node gets bytes of any chunk from Telegram.
	Progress() int64
	// Leave must be called once, when the chunk is no longer needed. A load that has already
	// requested data continues.
	Leave()
}

// New returns a Wire. It opens no connection.
func New(o Options) *Wire {
	if o.RingAndEpoch == nil {
		o.RingAndEpoch = func() (uint64, uint64) { return 0, 0 }
	}
	if o.ComparePeer == nil {
		o.ComparePeer = func([32]byte, uint64, uint64) {}
	}
	if o.NodeID == nil {
		o.NodeID = func([32]byte) string { return "" }
	}
	if o.OwnsChunk == nil {
		o.OwnsChunk = func(teleplay.ChunkID) bool { return true }
	}
	if o.Calls == nil {
		o.Calls = func(string) CallHandler { return nil }
	}
	if o.Streams == nil {
		o.Streams = func(string) StreamHandler { return nil }
	}
	o.Grace = cmp.Or(o.Grace, 30*time.Second)
	if o.Dial == nil {
		var d net.Dialer
		o.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			return d.DialContext(ctx, "tcp", address)
		}
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	w := &Wire{o: o, peers: map[string]*peer{}, pending: map[extentKey]*request{}}
	w.bodies.New = func() any { return new(responseBody) }
	w.buffers.New = func() any { return new(receiveBuffer) }
	w.ctx, w.cancel = context.WithCancel(context.Background())
	w.limiter.perPeer = map[[32]byte]int{}
	return w
}
