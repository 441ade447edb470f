package cluster

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/teleplay"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// handlers is the registry of handlers for requests from other nodes. Each component of a node registers its handlers while the node starts.
type handlers struct {
	byName sync.Map                    // each value is a peer.CallHandler, a peer.StreamHandler, a chunkHandler or an *api.API
	leader atomic.Pointer[LeaderCalls] // nil = this node does not lead
}

// These keys of handlers.byName are for the two kinds of requests that are not Calls: requests for chunks, and forwarded client requests.
const chunkRequests, clientRequests = "chunks", "api"

type chunkHandler func(teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error)

// registered returns the handler with this name, or nil.
func registered[Handler any](c *Cluster, name string) Handler {
	value, _ := c.handlers.byName.Load(name)
	h, _ := value.(Handler)
	return h
}

func (c *Cluster) register(name string, h peer.CallHandler)    { c.handlers.byName.Store(name, h) }
func (l LeaderCalls) register(name string, h peer.CallHandler) { l[name] = h }

// SetLeading marks this node as the leader and activates the given handlers. The returned function undoes both.
func (c *Cluster) SetLeading(calls LeaderCalls) (end func()) {
	c.handlers.leader.Store(&calls)
	return func() { c.handlers.leader.Store(nil) }
}

// Leads reports whether this node is the leader. Cluster.Leader can briefly give a different answer, because it relies on gossip.
func (c *Cluster) Leads() bool { return c.handlers.leader.Load() != nil }

var errEarlierGeneration = teleplay.Fail(teleplay.ErrConflict, "not_leader", "The library has a later generation than the one that the caller leads.")

// callHandler returns the handler for an incoming call. The handler rejects calls from a stale leader, whose database is from before the library's latest
// restore. Such a leader could otherwise make this node give up chunks that are kept at home, or remove this node from the cluster.
func (c *Cluster) callHandler(name string) peer.CallHandler {
	handle := registered[peer.CallHandler](c, name)
	if calls := c.handlers.leader.Load(); calls != nil && handle == nil {
		handle = (*calls)[name]
	}
	return func(ctx context.Context, from [32]byte, body []byte) ([]byte, error) {
		switch {
		case c.Ring.LeadsEarlierGeneration(ring.Fingerprint(from).ID()):
			return nil, errEarlierGeneration
		case handle != nil:
			return handle(ctx, from, body)
		case c.apiHandler() == nil:
			// The API's handler is registered last. It is still missing, so this node is still starting.
			return nil, ErrStarting
		}
		return nil, ErrNotLeading
	}
}

func (c *Cluster) streamHandler(name string) peer.StreamHandler {
	return registered[peer.StreamHandler](c, name)
}
func (c *Cluster) apiHandler() *api.API { return registered[*api.API](c, clientRequests) }

// shareChunk answers another node's request for a chunk. It returns ErrStarting until Chunks.Share has registered its handler.
func (c *Cluster) shareChunk(w teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) {
	if handle := registered[chunkHandler](c, chunkRequests); handle != nil {
		return handle(w)
	}
	return nil, nil, ErrStarting
}
