package peer

import (
	"context"
	"sync"
	"time"
)

const maintainInterval = time.Second

// maintainPeers probes nodes that did not respond, so that no player's request is needed to test
// them. It also closes connections to other nodes that were idle for long.
func (w *Wire) maintainPeers(ctx context.Context) {
	tick := time.NewTicker(maintainInterval)
	defer tick.Stop()
	var probes sync.WaitGroup
	defer probes.Wait()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		for _, p := range w.knownPeers() {
			if p.maintain() {
				probes.Go(func() { p.probe(ctx) })
			}
		}
	}
}

// maintain closes connections to the other node that were idle for long. It returns true if that
// node has stopped responding and it is time to test whether it responds again.
func (p *peer) maintain() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	now, fresh := time.Now(), 0
	for _, c := range p.idle {
		if now.Sub(c.idleSince) < idleConnTime {
			fresh++
		}
	}
	p.closeIdle(fresh)
	if !p.breaker.probeDue(now) {
		return false
	}
	p.breaker.nextProbe = now.Add(probeInterval) // only one probe of the node may run at a time
	return true
}

// probe sends a ping to the other node and records whether that node responds.
func (p *peer) probe(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, 2*dialTimeout)
	defer cancel()
	if _, err := p.call(ctx, pingCall, nil); err == nil {
		p.responded()
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.breaker.probeDone(time.Now(), false)
}
