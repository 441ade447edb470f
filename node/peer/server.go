package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/valyala/fasthttp"
	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/config/system"
)

const (
	// readTimeout limits the TLS handshake and the time to receive a request from another node.
	// idleTimeout limits the wait for the next request on a connection. It is longer than
	// idleConnTime, so that the node that sends requests closes an idle connection first.
	readTimeout = 10 * time.Second
	idleTimeout = 2 * idleConnTime
	// headerBufferSize is enough for a client's headers of up to 16 KiB and those that nodes add to
	// a forwarded request.
	headerBufferSize = 20 << 10
	// workerIdleTime is how long a goroutine that serves other nodes waits for the next connection
	// before it ends.
	workerIdleTime = time.Second
	// acceptRetry is how long this node waits before it accepts connections of other nodes again
	// when the process had no file descriptor or memory for one.
	acceptRetry = 100 * time.Millisecond
)

// Run answers requests of other nodes on ln, and probes nodes that do not respond, until ctx ends.
// Then it closes ln. Running responses get Options.Grace to finish, but this node's own requests to
// other nodes are cancelled at once. So the caller should stop all streams to players before it
// ends ctx. Run returns when all its goroutines have ended.
func (w *Wire) Run(ctx context.Context, ln net.Listener) error {
	in := &listener{Listener: ln, wire: w, tls: w.serverTLS(), open: map[*deadlineConn]bool{}}
	server := &fasthttp.Server{
		Handler:               w.serve,
		ReadTimeout:           readTimeout,
		IdleTimeout:           idleTimeout,
		MaxIdleWorkerDuration: workerIdleTime,
		ReadBufferSize:        headerBufferSize,
		StreamRequestBody:     true, // for the pieces of uploads; each handler limits its body
		MaxRequestBodySize:    1,    // fasthttp reads only so many bytes before it calls the handler
		NoDefaultServerHeader: true,
		NoDefaultContentType:  true,
		NoDefaultDate:         true,
		CloseOnShutdown:       true,
		SecureErrorLogMessage: true,
		Logger:                debugLogger{w.o.Log},

		DisablePreParseMultipartForm: true, // fasthttp would store a form of any size in files
	}
	group, inner := errgroup.WithContext(ctx)
	group.Go(func() error {
		if err := server.Serve(in); err != nil {
			return fmt.Errorf("serve requests of other nodes: %w", err)
		}
		return nil
	})
	group.Go(func() error {
		w.maintainPeers(inner)
		return nil
	})
	group.Go(func() error {
		<-inner.Done()
		w.stopRequests()
		grace, cancel := context.WithTimeout(context.Background(), w.o.Grace)
		defer cancel()
		err := server.ShutdownWithContext(grace)
		if errors.Is(err, context.DeadlineExceeded) {
			err = nil
		}
		_ = in.Close() // fasthttp does not close the listener if the server was shut down before Serve was called
		in.closeConns()
		return err
	})
	err := group.Wait()
	in.closeConns() // a connection may have been accepted after the first call of closeConns
	in.conns.Wait()
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// listener accepts TLS connections of other nodes and keeps a list of the open ones.
type listener struct {
	net.Listener
	wire *Wire
	tls  *tls.Config

	mu    sync.Mutex
	open  map[*deadlineConn]bool
	conns sync.WaitGroup // counts the open connections, so that Run can wait for them
}

// Accept waits and tries again when the process has no file descriptor or memory for another
// connection. If Accept returned that error, fasthttp would stop the server.
func (l *listener) Accept() (net.Conn, error) {
	for {
		raw, err := l.Listener.Accept()
		if err == nil {
			return &serverConn{Conn: tls.Server(l.track(raw), l.tls)}, nil
		}
		if !system.IsOutOfResources(err) {
			return nil, err
		}
		l.wire.o.Log.Warn("no file descriptor or memory is free for another node's connection, retrying",
			slog.Any("err", err), slog.Duration("retry_in", acceptRetry))
		<-time.After(acceptRetry)
	}
}

// track adds a connection from another node to the list of open ones until it is closed.
func (l *listener) track(raw net.Conn) *deadlineConn {
	c := &deadlineConn{Conn: raw}
	c.onClose = func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.open, c)
		l.conns.Done()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open[c] = true
	l.conns.Add(1)
	return c
}

// closeConns closes all open connections from other nodes.
func (l *listener) closeConns() {
	l.mu.Lock()
	open := slices.Collect(maps.Keys(l.open))
	l.mu.Unlock()
	for _, c := range open {
		_ = c.Close()
	}
}

// debugLogger writes the log lines of fasthttp's server at level debug.
type debugLogger struct{ log *slog.Logger }

func (l debugLogger) Printf(format string, args ...any) {
	l.log.Debug("the HTTP server for other nodes has reported an error", slog.String("err", strings.TrimSpace(fmt.Sprintf(format, args...))))
}
