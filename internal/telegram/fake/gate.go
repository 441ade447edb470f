package fake

import (
	"sync"
	"time"
)

// gate stops the bytes of a connection or of a whole DC: goroutines that wait for the gate are
// blocked while it is shut. The zero value is open.
type gate struct {
	mu      sync.Mutex
	until   time.Time
	changed chan struct{}
}

// forever stands for "until further notice", for example for a gate that is shut without a
// duration. It is 100 years.
const forever = 100 * 365 * 24 * time.Hour

// shut stops the bytes of the gate's connection or DC for the duration d, starting now. A duration
// that was set before no longer counts.
func (g *gate) shut(d time.Duration) { g.set(time.Now().Add(d)) }

func (g *gate) open() { g.set(time.Time{}) }

func (g *gate) set(until time.Time) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.until = until
	if g.changed != nil {
		close(g.changed)
		g.changed = nil
	}
}

// remaining returns how long the gate still stops the bytes of its connection or DC, and a channel
// that is closed when this time is changed. 0 means that the bytes can flow.
func (g *gate) remaining() (time.Duration, <-chan struct{}) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.until.IsZero() {
		return 0, nil
	}
	d := time.Until(g.until)
	if d <= 0 {
		g.until = time.Time{}
		return 0, nil
	}
	if g.changed == nil {
		g.changed = make(chan struct{})
	}
	return d, g.changed
}

// waitForGates waits until bytes can flow over a connection, because neither the gate of the
// connection nor that of its DC is shut. It returns false if stop is closed before that.
func waitForGates(stop <-chan struct{}, gates ...*gate) bool {
	for i := 0; i < len(gates); {
		d, changed := gates[i].remaining()
		if d == 0 {
			i++
			continue
		}
		over := time.NewTimer(d)
		select {
		case <-over.C:
		case <-changed:
		case <-stop:
			over.Stop()
			return false
		}
		over.Stop()
		i = 0 // a gate may have been shut during the wait, so check all gates again
	}
	return true
}
