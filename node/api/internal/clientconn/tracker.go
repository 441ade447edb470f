package clientconn

import (
	"crypto/tls"
	"log/slog"
	"net"
	"sync"

	"github.com/valyala/fasthttp"
)

// Tracker is a listener that remembers all open connections, so that a shutdown can close them and
// wait until fasthttp has finished with them.
type Tracker struct {
	net.Listener

	mu     sync.Mutex
	open   map[net.Conn]bool
	closed sync.WaitGroup
}

// NewTracker returns the listener for fasthttp. If config is nil, its connections use no TLS.
func NewTracker(ln net.Listener, config *tls.Config, log *slog.Logger) *Tracker {
	return &Tracker{Listener: NewListener(ln, config, log), open: map[net.Conn]bool{}}
}

// NewListener returns a further listener for a server that reports all its connections to one Tracker.
func NewListener(ln net.Listener, config *tls.Config, log *slog.Logger) net.Listener {
	ln = listener{ln, log, new(turns), postponeBBR(ln)}
	if config != nil { // Conn must be below TLS, because a TLS write cannot be continued after a timeout
		ln = tls.NewListener(ln, config)
	}
	return requestListener{ln}
}

// SetState adds a new connection to the open ones or removes a closed one. fasthttp calls it when
// the state of a connection changes.
func (l *Tracker) SetState(c net.Conn, s fasthttp.ConnState) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch s {
	case fasthttp.StateNew:
		l.open[c] = true
		l.closed.Add(1)
	case fasthttp.StateClosed, fasthttp.StateHijacked:
		if l.open[c] {
			delete(l.open, c)
			l.closed.Done()
		}
	}
}

// CloseAll closes all open connections, also those that linger.
func (l *Tracker) CloseAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.open {
		if inner := Find(c); inner != nil && inner.lingers.Load() {
			_ = inner.Conn.Close()
		}
		_ = c.Close()
	}
}

// Wait returns when fasthttp has finished with all connections.
func (l *Tracker) Wait() { l.closed.Wait() }
