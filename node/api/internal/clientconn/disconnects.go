package clientconn

import (
	"context"
	"maps"
	"net"
	"slices"
	"sync"
	"time"
)

// DisconnectCheckInterval is how often the API checks whether clients that wait for data have
// disconnected.
const DisconnectCheckInterval = 200 * time.Millisecond

// Disconnects calls a function when the client of a request has disconnected. fasthttp itself does
// not notice a disconnected client while a handler waits or while a response has no data to send.
// The check works only on Linux. The zero value is ready.
type Disconnects struct {
	mu   sync.Mutex
	open map[net.Conn]func() // the callbacks
}

// Watch calls callback once if the other end closes c before remove is called.
func (w *Disconnects) Watch(c net.Conn, callback func()) (remove func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.open == nil {
		w.open = map[net.Conn]func(){}
	}
	w.open[c] = callback
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.open, c)
	}
}

// Watched returns the connections that have a callback.
func (w *Disconnects) Watched() []net.Conn {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Collect(maps.Keys(w.open))
}

// Run checks every 200 ms which clients have disconnected, and calls their callbacks,
// until ctx ends.
func (w *Disconnects) Run(ctx context.Context) {
	tick := time.NewTicker(DisconnectCheckInterval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			for _, callback := range w.takeDisconnected() {
				callback()
			}
		case <-ctx.Done():
			return
		}
	}
}

func (w *Disconnects) takeDisconnected() (list []func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for c, callback := range w.open {
		if HasDisconnected(c) {
			list = append(list, callback)
			delete(w.open, c)
		}
	}
	return list
}
