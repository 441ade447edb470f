package dial

import (
	"context"
	"net"
	"sync"
)

// dialCleanup closes the TCP connections of an attempt to connect when the context of the attempt
// ends. It is needed because some steps of the attempt do not stop with the context.
type dialCleanup struct {
	mu    sync.Mutex
	conns []net.Conn
	ended bool
	stop  func() bool
}

type dialCleanupKey struct{}

// newDialCleanup returns a context for an attempt to connect, and the cleanup for it. When ctx
// ends, the cleanup closes the TCP connections that functions from trackConns have opened with the
// returned context.
func newDialCleanup(ctx context.Context) (context.Context, *dialCleanup) {
	d := &dialCleanup{}
	d.stop = context.AfterFunc(ctx, func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.ended = true
		for _, c := range d.conns {
			_ = c.Close()
		}
	})
	return context.WithValue(ctx, dialCleanupKey{}, d), d
}

// keepOpen is called when an attempt to connect has succeeded. It stops the dialCleanup from
// closing the TCP connections of the attempt, and returns false if they are being closed already.
func (d *dialCleanup) keepOpen() bool { return d.stop() }

type dialFunc = func(ctx context.Context, network, address string) (net.Conn, error)

// trackConns returns a function that does the same as dial, and also adds each new TCP connection
// to the dialCleanup in its context.
func trackConns(dial dialFunc) dialFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := dial(ctx, network, address)
		d, ok := ctx.Value(dialCleanupKey{}).(*dialCleanup)
		if err != nil || !ok {
			return c, err
		}
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.ended {
			_ = c.Close()
			return nil, context.Cause(ctx)
		}
		d.conns = append(d.conns, c)
		return c, nil
	}
}
