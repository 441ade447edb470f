package api

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/valyala/fasthttp"
	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/node/api/internal/clientconn"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

// ErrRestart is the cause with which the context of API.Run ends if the node starts again at once. Streams then end early,
// because no new one can begin meanwhile.
var ErrRestart = errors.New("the node restarts")

const (
	// idleTimeout is how long a connection may stay open after a response until the next request begins.
	idleTimeout = 120 * time.Second
	// workerIdleTimeout is how long a goroutine that has served a connection waits for the next
	// connection before it ends.
	workerIdleTimeout = time.Second
	// restartGrace replaces Options.Grace after ErrRestart.
	restartGrace = 2 * time.Second
)

// Run accepts connections from ln and handles their requests until ctx ends. Then it closes ln and
// ends all event streams. Other requests and streams may continue for Options.Grace, then their
// connections are closed. Run returns when all its goroutines have ended.
func (a *API) Run(ctx context.Context, ln net.Listener) error {
	tracker := clientconn.NewTracker(ln, a.o.TLS, a.o.Log)
	server := &fasthttp.Server{
		Handler:               a.handle,
		ErrorHandler:          a.writeUnreadableRequest,
		ReadTimeout:           httpbody.ReadTimeout,
		HeaderReceived:        httpbody.HidePiece,
		IdleTimeout:           idleTimeout,
		MaxIdleWorkerDuration: workerIdleTimeout,
		ReduceMemoryUsage:     true,
		ReadBufferSize:        maxHeader,
		MaxRequestBodySize:    httpbody.MaxRequest,
		NoDefaultServerHeader: true,
		NoDefaultContentType:  true,
		CloseOnShutdown:       true,
		SecureErrorLogMessage: true, // stops fasthttp from logging invalid requests, which may contain tokens
		ConnState:             tracker.SetState,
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
	group.Go(func() error { a.serveHTTPS(inner, server); return nil })
	group.Go(func() error {
		<-inner.Done()
		a.startDrain()
		wait := a.o.Grace
		if errors.Is(context.Cause(ctx), ErrRestart) {
			wait = restartGrace
		}
		grace, cancel := context.WithTimeout(context.Background(), wait)
		defer cancel()
		err := server.ShutdownWithContext(grace)
		if errors.Is(err, context.DeadlineExceeded) {
			err = nil
		}
		a.cutRequests()
		_ = tracker.Close() // fasthttp does not close the listener if its Shutdown was called before its Serve
		tracker.CloseAll()
		return err
	})
	err := group.Wait()
	// Close the connections again: the first CloseAll may have missed a connection that was
	// accepted while the listener closed.
	tracker.CloseAll()
	tracker.Wait()
	a.openSockets.Lock()
	defer a.openSockets.Unlock()
	stop()
	background.Wait()
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// serveHTTPS lets the server also accept connections on the port for automatic HTTPS. A failure there leaves the plain port working.
func (a *API) serveHTTPS(ctx context.Context, server *fasthttp.Server) {
	ln, config := a.o.HTTPS.Listen(ctx)
	if ln == nil {
		return
	}
	defer ln.Close()
	defer context.AfterFunc(a.whileRunning, func() { _ = ln.Close() })() // for a Serve that begins after the Shutdown
	if err := server.Serve(clientconn.NewListener(ln, config, a.o.Log)); err != nil && ctx.Err() == nil {
		a.o.Log.Error("the port for HTTPS has failed: restart this node", "err", err)
	}
}

// runBackground keeps the access lists up to date and watches for disconnected clients, until ctx
// ends.
func (a *API) runBackground(ctx context.Context) {
	var tasks sync.WaitGroup
	tasks.Go(func() { a.access.Run(ctx) })
	tasks.Go(func() { a.disconnects.Run(ctx) })
	tasks.Wait()
}

// debugLogger writes fasthttp's messages to the log at debug level, because most of them are about
// errors of clients.
type debugLogger struct{ log *slog.Logger }

func (q debugLogger) Printf(format string, args ...any) {
	q.log.Debug("HTTP server reported an error", slog.String("err", strings.TrimSpace(fmt.Sprintf(format, args...))))
}
