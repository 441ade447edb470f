// Package peer connects the nodes of a cluster: HTTP/1.1 over TLS, where both sides are identified
// by their keys. The nodes learn the keys by gossip.
//
// How a request for a chunk works:
//
//  1. Package node calls Wire.Fetch for a chunk that another node must store. Chunks of the same
//     extent that are needed at the same time share a request (fetch.go, fetch_batching.go).
//  2. The request uses an idle connection, or a new one to the node with the expected key
//     (client_connections.go, tls.go). A node that has repeatedly failed gets no requests
//     (breaker.go).
//  3. The other node refuses the request if it already has too many (request_limits.go). Otherwise
//     it looks for each chunk and starts to load those that it lacks. It does not wait for a third
//     node's download: it takes missing chunks from a node that has them, or downloads them with its
//     own bots. So two nodes with different rings cannot wait for each other.
//  4. The response headers are sent at once. They say whether all requested chunks are complete. The
//     parts follow in frames as they arrive (response.go, frame.go).
//  5. Each part is checked against the checksum that was made when the part came from Telegram, and
//     only then put into the caller's Sink (receive.go). Wrong data is counted against the node that
//     has sent it.
//  6. The time until the headers or the first part arrive decides when the next response counts as
//     late (late_response.go).
//
// The same connections carry clients' requests to the leader (forward.go) and all other calls
// between nodes (call.go, stream.go).
package peer

import (
	"context"
	"sync"
	"sync/atomic"
)

// Wire sends requests to other nodes and answers theirs. Create it with New and call Run once.
// All methods are safe for concurrent use.
type Wire struct {
	o         Options
	limiter   limiter
	bodies    sync.Pool       // values of type *responseBody that can be reused
	buffers   sync.Pool       // values of type *receiveBuffer that can be reused
	ctx       context.Context // context of all requests to other nodes
	cancel    context.CancelFunc
	requests  sync.WaitGroup
	otherRing atomic.Int64
	notOwned  atomic.Int64
	loops     atomic.Int64

	mu      sync.Mutex
	stopped bool // whether no new requests may be sent to other nodes
	peers   map[string]*peer
	// pending has the requests for chunks that are not sent yet, so that fetches of other chunks
	// can join them.
	pending map[extentKey]*request
}

// stopRequests cancels all requests to other nodes, waits until they have ended, and closes the
// idle connections.
func (w *Wire) stopRequests() {
	w.mu.Lock()
	w.stopped = true
	w.mu.Unlock()
	w.cancel()
	w.requests.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range w.peers {
		p.mu.Lock()
		p.closeIdle(0)
		p.mu.Unlock()
	}
}

// Requests and responses between nodes have these headers. Numbers are decimal, except the ring's
// hash.
const (
	headerRing     = "Tp-Ring"     // in requests and responses: hash of the sender's ring, in hex
	headerEpoch    = "Tp-Epoch"    // in requests and responses: highest leader epoch that the sender knows
	headerHop      = "Tp-Hop"      // in requests: always 1; nodes refuse other values
	headerProtocol = "Tp-Protocol" // in requests: the sender's teleplay.Protocol
	headerLibrary  = "Tp-Library"  // in requests: the first storage channel of the sender's library; 0 = it has none yet
	headerUrgency  = "Tp-Urgency"  // in requests for chunks: how urgent the chunks are, as a teleplay.Urgency
	headerLast     = "Tp-Last"     // in requests for chunks: 1 = teleplay.Want.Last is set
	headerDeadline = "Tp-Deadline" // in requests for chunks: how many milliseconds the sender waits for the chunks
	headerPost     = "Tp-Post"     // in requests for chunks: their post as a teleplay.Segment in JSON, if the sender knows an address for it
	headerDocument = "Tp-Document" // in requests for chunks without Tp-Post: the document of their post, if the sender knows it
	headerClient   = "Tp-Client"   // in forwarded client requests: information about the client, which only package api reads
	headerNode     = "Tp-Node"     // in forwarded client requests: the id of the sender; the receiver sets it for package api

	// headerState is in responses with chunks: hit (all requested chunks are complete) or filling (some are still being
	// loaded or cannot be sent).
	headerState = "Tp-State"
	// headerCached is in responses with the state filling. It has the chunks that need no download, bit i for chunk i
	// of the extent.
	headerCached = "Tp-Cached"

	headerNotOwned = "Tp-Wrong" // in responses with chunks: 1 = the node is neither owner nor successor of the chunks, but sends them nevertheless
	headerRetry    = "Tp-Retry" // in responses with an error: how many milliseconds to wait before the next try
	headerCode     = "Tp-Why"   // in responses with an error: the error code

	stateHit     = "hit"
	stateFilling = "filling"
)
