package api

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/valyala/fasthttp"
	"golang.org/x/sync/errgroup"
)

const (
	// readTimeout is how long a request may take to arrive completely. idleTimeout is how long a
	// connection may stay open after a response until the next request begins.
	readTimeout = 10 * time.Second
	idleTimeout = 120 * time.Second
	// workerIdleTimeout is how long a goroutine that has served a connection waits for the next
	// connection before it ends.
	workerIdleTimeout = time.Second
)

// Run accepts connections from ln and handles their requests until ctx ends. Then it closes ln and
// ends all event streams. Other requests and streams may continue for Options.Grace, then their
// connections are closed. Run returns when all its goroutines have ended.
func (a *API) Run(ctx context.Context, ln net.Listener) error {
	tracker := &connTracker{Listener: listener{ln, a.o.Log}, open: map[net.Conn]bool{}}
	if a.o.TLS != nil { // deadlineConn must be below TLS, because a TLS write cannot be continued after a timeout
		tracker.Listener = tls.NewListener(tracker.Listener, a.o.TLS)
	}
	tracker.Listener = requestListener{tracker.Listener}
	server := &fasthttp.Server{
		Handler:               a.handle,
		ErrorHandler:          a.writeUnreadableRequest,
		ReadTimeout:           readTimeout,
		HeaderReceived:        hidePiece,
		IdleTimeout:           idleTimeout,
		MaxIdleWorkerDuration: workerIdleTimeout,
		ReduceMemoryUsage:     true,
		ReadBufferSize:        maxHeader,
		MaxRequestBodySize:    maxRequestBody,
		NoDefaultServerHeader: true,
		NoDefaultContentType:  true,
		CloseOnShutdown:       true,
		SecureErrorLogMessage: true, // stops fasthttp from logging invalid requests, which may contain tokens
		ConnState:             tracker.setState,
		Logger:                debugLogger{a.o.Log},
	}
	group, inner := errgroup.WithContext(ctx)
	work, stop := context.WithCancel(context.Background())
	defer stop()
	a.access.Load(ctx)
	var background sync.WaitGroup
	background.Go(func() { a.runBackground(work) })
	group.Go(func() error {
		if err := server.Serve(tracker); err != nil {
			return fmt.Errorf("serve HTTP: %w", err)
		}
		return nil
	})
	group.Go(func() error {
		<-inner.Done()
		a.startDrain()
		grace, cancel := context.WithTimeout(context.Background(), a.o.Grace)
		defer cancel()
		err := server.ShutdownWithContext(grace)
		if errors.Is(err, context.DeadlineExceeded) {
			err = nil
		}
		a.cutRequests()
		_ = tracker.Close() // fasthttp does not close the listener if its Shutdown was called before its Serve
		tracker.closeAll()
		return err
	})
	err := group.Wait()
	// Close the connections again: the first closeAll may have missed a connection that was
	// accepted while the listener closed.
	tracker.closeAll()
	tracker.wait()
	a.openSockets.Lock()
	defer a.openSockets.Unlock()
	stop()
	background.Wait()
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// runBackground keeps the access lists up to date and watches for disconnected clients, until ctx
// ends.
func (a *API) runBackground(ctx context.Context) {
	var tasks sync.WaitGroup
	tasks.Go(func() { a.access.Run(ctx) })
	tasks.Go(func() { a.disconnects.run(ctx) })
	tasks.Wait()
}

// connTracker is a listener that remembers all open connections, so that Run can close them and
// wait until fasthttp has finished with them.
type connTracker struct {
	net.Listener

	mu     sync.Mutex
	open   map[net.Conn]bool
	closed sync.WaitGroup
}

// setState adds a new connection to the open ones or removes a closed one. fasthttp calls it when
// the state of a connection changes.
func (l *connTracker) setState(c net.Conn, s fasthttp.ConnState) {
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

func (l *connTracker) closeAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.open {
		if inner := deadlineConnIn(c); inner != nil && inner.lingers.Load() {
			_ = inner.Conn.Close()
		}
		_ = c.Close()
	}
}

func (l *connTracker) wait() { l.closed.Wait() }

// debugLogger writes fasthttp's messages to the log at debug level, because most of them are about
// errors of clients.
type debugLogger struct{ log *slog.Logger }

func (q debugLogger) Printf(format string, args ...any) {
	q.log.Debug("HTTP server reported an error", slog.String("err", strings.TrimSpace(fmt.Sprintf(format, args...))))
}
