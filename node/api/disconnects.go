package api

import (
	"context"
	"net"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
)

// disconnectCheckInterval is how often the API checks whether clients that wait for data have
// disconnected.
const disconnectCheckInterval = 200 * time.Millisecond

// disconnects calls a function when the client of a request has disconnected. fasthttp itself does
// not notice a disconnected client while a handler waits or while a response has no data to send.
// The check works only on Linux.
type disconnects struct {
	mu   sync.Mutex
	open map[net.Conn]openRequest
}

// openRequest is a request during which the API checks whether its client has disconnected.
type openRequest struct {
	user     teleplay.User
	share    int32
	callback func()
}

// onDisconnect calls callback once if the client of the request disconnects before remove is
// called. For a request that another node has forwarded, it watches the connection to that node.
func (w *disconnects) onDisconnect(q *request, callback func()) (remove func()) {
	c := q.Conn()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.open[c] = openRequest{q.user, q.share, callback}
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.open, c)
	}
}

// watchDisconnects checks every 200 ms which clients have disconnected, and calls their callbacks,
// until ctx ends.
func (w *disconnects) watchDisconnects(ctx context.Context) {
	tick := time.NewTicker(disconnectCheckInterval)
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

func (w *disconnects) takeDisconnected() (list []func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for c, r := range w.open {
		if hasDisconnected(c) {
			list = append(list, r.callback)
			delete(w.open, c)
		}
	}
	return list
}

// disconnectRefused closes the connection of each watched request whose user is no longer allowed, or
// whose share has ended. On Linux, watchDisconnects then calls the callback of the request.
func (a *API) disconnectRefused() {
	a.disconnects.mu.Lock()
	var list []net.Conn
	for c, r := range a.open {
		if a.hasLostAccess(r.user) || a.hasShareEnded(r.share) {
			list = append(list, c)
		}
	}
	a.disconnects.mu.Unlock()
	for _, c := range list { // the connections are closed without the lock, because closing a TLS connection may wait for the client
		_ = c.Close()
	}
}

// untilDisconnect returns a context that ends with ctx or when the client of the request
// disconnects. The caller must call the returned function at the end.
func (a *API) untilDisconnect(ctx context.Context, q *request) (context.Context, func()) {
	ctx, cancel := context.WithCancel(ctx)
	remove := a.onDisconnect(q, cancel)
	return ctx, func() {
		remove()
		cancel()
	}
}
