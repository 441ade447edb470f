package peer

import (
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxRequests is how many requests for chunks this node answers at the same time, and
	// maxPerPeer how many of them may come from one node. urgentReserve of the maxRequests are
	// reserved for chunks that a player waits for or needs next.
	maxRequests, maxPerPeer, urgentReserve = 64, 16, 16
	// maxFills is how many requests with the urgency Fill this node answers in addition. They can
	// take minutes, so they must not use the places of viewers.
	maxFills = 32
	// maxSpares is how many urgent requests for cached chunks this node answers in addition, when the
	// other places are taken. Those may all wait for Telegram.
	maxSpares = 16
)

var errBusy = teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node already answers too many requests for chunks.").After(100 * time.Millisecond)

// limiter limits the requests for chunks from other nodes. A request above the limit is refused at
// once, because the other node gets the chunk faster elsewhere than by waiting.
type limiter struct {
	mu     sync.Mutex
	fills  int // number of requests with the urgency Fill that this node is answering; the other fields do not count them
	spares int // number of requests in the places of maxSpares; the other fields do not count them
	active int // number of requests for chunks from all other nodes that this node is answering
	// perPeer says for each other node how many of its requests for chunks this node is answering. The map's key is the
	// fingerprint of the node's key.
	perPeer map[[32]byte]int
}

// acquire returns false if a request for chunks must be refused. from is the fingerprint of the key
// of the node that sent the request. If acquire returns true, release must be called when the
// request ends.
func (l *limiter) acquire(from [32]byte, u teleplay.Urgency) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if u == teleplay.Fill {
		if l.fills >= maxFills {
			return false
		}
		l.fills++
		return true
	}
	limit := maxRequests
	if u > teleplay.FirstWindow {
		limit -= urgentReserve
	}
	if l.active >= limit || l.perPeer[from] >= maxPerPeer {
		return false
	}
	l.active++
	l.perPeer[from]++
	return true
}

func (l *limiter) release(from [32]byte, u teleplay.Urgency) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if u == teleplay.Fill {
		l.fills--
		return
	}
	l.active--
	if l.perPeer[from]--; l.perPeer[from] == 0 {
		delete(l.perPeer, from)
	}
}

// acquireSpare is acquire for a request that acquire has refused. If it returns true, the request may only get cached
// chunks, and releaseSpare must be called when it ends.
func (l *limiter) acquireSpare(u teleplay.Urgency) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if u > teleplay.FirstWindow || l.spares >= maxSpares {
		return false
	}
	l.spares++
	return true
}

func (l *limiter) releaseSpare() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.spares--
}

// free returns how many more requests for chunks this node can accept now. The last urgentReserve
// of them must be for chunks that a player waits for or needs next.
func (l *limiter) free() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maxRequests - l.active
}
