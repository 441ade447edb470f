package peer

import (
	"cmp"
	"slices"
	"time"
)

// Stats contains the state of the connections between this node and the others, and counters since
// New.
type Stats struct {
	Serving int // number of requests for chunks from other nodes that this node is answering now
	// Free is how many more requests for chunks this node could answer now. The last 16 of them
	// must be for chunks that a player waits for or needs next.
	Free      int
	OtherRing int64 // number of received requests from nodes whose ring differs from this node's ring
	// NotOwned is the number of received requests for chunks that this node does not have to store.
	// They were answered nevertheless.
	NotOwned int64
	Loops    int64 // number of refused requests whose header Tp-Hop was not 1; no node should send them
	Peers    []PeerStats
}

// PeerStats describes another node as this node sees it.
type PeerStats struct {
	Node         string
	Ready        bool // whether this node may send requests to the other node now
	Unresponsive bool // whether the other node did not respond and gets no requests until it answers a probe
	// Before BlockedUntil, the other node gets no requests, because it sent wrong data or because
	// one of the two nodes did not know the other's key.
	BlockedUntil time.Time
	HitTime      time.Duration // how long the first part of a chunk took to arrive, if the node had the chunk: 95 % took this time or less
	// LoadTime is how long the first part of a chunk took to arrive, if the node had to load the
	// chunk first: 95 % took this time or less.
	LoadTime       time.Duration
	Rate           float64 // the other node's average speed when it last sent chunks, in bytes per second; 0 = unknown
	Requests       int64   // number of requests for chunks to the other node, including those that have failed
	WrongResponses int64   // number of the other node's responses that contained wrong data
	Blocks         int64   // how often the other node was sent no requests for a while because it had sent wrong data
	IdleConns      int
}

// Stats returns the current figures. Peers is sorted by the ids of the nodes.
func (w *Wire) Stats() Stats {
	free := w.limiter.free()
	s := Stats{Serving: maxRequests - free, Free: free, OtherRing: w.otherRing.Load(), NotOwned: w.notOwned.Load(), Loops: w.loops.Load()}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range w.peers {
		p.mu.Lock()
		s.Peers = append(s.Peers, PeerStats{
			Node:           p.node,
			Ready:          p.breaker.ready(time.Now()),
			Unresponsive:   p.breaker.open,
			BlockedUntil:   p.breaker.blockedUntil,
			HitTime:        p.latency.hit.percentile95(),
			LoadTime:       p.latency.loading.percentile95(),
			Rate:           p.latency.bytesPerSecond(),
			Requests:       p.requests,
			WrongResponses: p.wrongResponses,
			Blocks:         p.blocks,
			IdleConns:      len(p.idle),
		})
		p.mu.Unlock()
	}
	slices.SortFunc(s.Peers, func(a, b PeerStats) int { return cmp.Compare(a.Node, b.Node) })
	return s
}
