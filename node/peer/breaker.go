package peer

import (
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// After failureLimit requests to another node have failed within failureWindow, the node gets
	// only requests with Want.Last, and a probe every probeInterval, until it answers one of them.
	failureLimit  = 3
	failureWindow = 5 * time.Second
	probeInterval = 5 * time.Second
	// After another node has sent wrongLimit responses with wrong data within wrongWindow, it gets
	// no requests for blockTime. Correct bytes at the wrong position or of another chunk are wrong
	// data, too.
	wrongLimit  = 3
	wrongWindow = 10 * time.Minute
	blockTime   = time.Minute
	// refusedWait is how long another node gets no requests after a connection has failed because
	// one of the two nodes did not know the other's key yet. Meanwhile gossip can bring the key.
	refusedWait = 250 * time.Millisecond
)

// breaker decides whether another node may get requests. The zero value allows them. peer.mu guards
// it.
type breaker struct {
	failures  [failureLimit]time.Time // times of the last failed requests to the other node, the oldest first
	wrong     [wrongLimit]time.Time   // times of the last responses with wrong data, the oldest first
	open      bool                    // whether the node gets no requests until it answers a probe
	nextProbe time.Time               // when to probe the node next; only used while open is set
	// Before blockedUntil the other node gets no requests, because it has sent wrong data or because one node did not
	// know the other's key.
	blockedUntil time.Time
}

// addEvent adds the time now to a list of times and drops the oldest one. It returns true if the
// list is full and none of its times is older than d.
func addEvent(list []time.Time, now time.Time, d time.Duration) bool {
	copy(list, list[1:])
	list[len(list)-1] = now
	return !list[0].IsZero() && now.Sub(list[0]) <= d
}

// countFailure records a failed request to the other node. It returns true if the node gets no
// requests from now on because of this failure.
func (b *breaker) countFailure(now time.Time) bool {
	if !addEvent(b.failures[:], now, failureWindow) || b.open {
		return false
	}
	b.open, b.nextProbe = true, now.Add(probeInterval)
	return true
}

// countWrong records that the other node has sent wrong data. It returns true if the node gets no
// requests for blockTime because of that.
func (b *breaker) countWrong(now time.Time) bool {
	if !addEvent(b.wrong[:], now, wrongWindow) {
		return false
	}
	b.wrong = [wrongLimit]time.Time{}
	b.blockedUntil = now.Add(blockTime)
	return true
}

// block stops requests to the other node for at least the time d.
func (b *breaker) block(now time.Time, d time.Duration) {
	b.blockedUntil = teleplay.Later(b.blockedUntil, now.Add(d))
}

// probeDone records whether the other node has answered a probe.
func (b *breaker) probeDone(now time.Time, ok bool) {
	if ok {
		b.open, b.failures = false, [failureLimit]time.Time{}
	} else {
		b.nextProbe = now.Add(probeInterval)
	}
}

// ready reports whether the other node may get requests.
func (b *breaker) ready(now time.Time) bool { return !b.open && !now.Before(b.blockedUntil) }

// probeDue reports whether it is time to probe again another node that did not respond.
func (b *breaker) probeDue(now time.Time) bool { return b.open && !now.Before(b.nextProbe) }

func (p *peer) ready() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.breaker.ready(time.Now())
}

// blocked reports whether the other node has sent wrong data, or one node did not know the other's key.
func (p *peer) blocked() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Now().Before(p.breaker.blockedUntil)
}

// responded records that the other node has answered a probe, or a request with Want.Last.
func (p *peer) responded() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.breaker.open {
		p.breaker.probeDone(time.Now(), true)
		p.wire.o.Log.Info("another node responds again", slog.String("peer", p.node))
	}
}

// Ready reports whether this node should send requests to another node now: that node is a member
// of the cluster, it responds, and it is not blocked because of wrong data or an unknown key.
func (w *Wire) Ready(node string) bool {
	p, err := w.peer(node)
	return err == nil && p.ready()
}

// countFailure records that the other node did not respond, or responded too late.
func (p *peer) countFailure() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.breaker.countFailure(time.Now()) {
		p.closeIdle(0)
		p.wire.o.Log.Warn("another node does not respond, sending it no requests until it answers a probe", slog.String("peer", p.node))
	}
}

// countWrong records that the other node has sent wrong data.
func (p *peer) countWrong() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.wrongResponses++
	if p.breaker.countWrong(time.Now()) {
		p.blocks++
		p.closeIdle(0)
		p.wire.o.Log.Error("another node sends wrong data, sending it no requests for a minute; its memory or disk may be damaged", slog.String("peer", p.node))
	}
}
