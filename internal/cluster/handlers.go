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

// handlers is the registry of handlers for the requests of other nodes. The parts of a node register theirs while the node starts.
type handlers struct {
	byName sync.Map                    // each value is a peer.CallHandler, a peer.StreamHandler, a chunkHandler or an *api.API
	leader atomic.Pointer[LeaderCalls] // nil = this node does not lead
}

// These are the keys in handlers.byName for requests for chunks and for forwarded client requests, which are not Calls.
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

// SetLeading marks this node as the leader and activates the handlers in calls, until end is called.
func (c *Cluster) SetLeading(calls LeaderCalls) (end func()) {
	c.handlers.leader.Store(&calls)
	return func() { c.handlers.leader.Store(nil) }
}

// Leads reports whether this node is the leader. The method Leader relies on gossip, so it may disagree for a moment.
func (c *Cluster) Leads() bool { return c.handlers.leader.Load() != nil }

var errEarlierGeneration = teleplay.Fail(teleplay.ErrConflict, "not_leader", "The library has a later generation than the one that the caller leads.")

// callHandler returns the handler for an incoming call. The handler rejects calls from a stale leader (one of an earlier
// generation), which could otherwise release kept chunks or remove this node.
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
			// The node is still starting, because the API's handler is registered last.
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
