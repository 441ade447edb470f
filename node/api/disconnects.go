package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// disconnects tells handlers when their clients have disconnected.
type disconnects struct {
	clientconn.Disconnects
	access *access.Checker
}

// watch calls callback once if the client of the request disconnects before remove is called. For a
// request that another node has forwarded, it watches the connection to that node.
func (w *disconnects) watch(q *request, callback func()) (remove func()) {
	return w.Watch(q.Conn(), callback)
}

// onDisconnect does what watch does, and disconnects the client when its user is no longer allowed. The
// end of the login session does not close the connection: an event stream must report it first.
func (w *disconnects) onDisconnect(q *request, callback func()) (remove func()) {
	unwatch, unwatchUser := w.watch(q, callback), w.access.WatchUser(q.viewer.User, q.disconnector())
	return func() { unwatch(); unwatchUser() }
}

// disconnector returns a function that closes the connection of the request, also after the handler has
// returned. On Linux, Run then calls the callback of the request.
func (q *request) disconnector() func() {
	c := q.Conn()
	return func() { _ = c.Close() }
}

// untilDisconnect returns a context that ends with ctx or when the client of the request
// disconnects. The caller must call the returned function at the end.
func (w *disconnects) untilDisconnect(ctx context.Context, q *request) (context.Context, func()) {
	ctx, cancel := context.WithCancel(ctx)
	remove := w.onDisconnect(q, cancel)
	return ctx, func() {
		remove()
		cancel()
	}
}
