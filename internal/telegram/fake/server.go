package fake

import (
	"context"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/crypto"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Server is a fake Telegram server for tests: data centres that share one world of users, bots,
// messages and files, and the control API.
type Server struct {
	opt       Options
	log       *slog.Logger
	rsa       *rsa.PrivateKey
	world     *world
	methods   map[uint32]handler
	typeNames map[uint32]string // for the id of each TL type, the name of the type followed by # and the id
	// ackAfter returns how long an RPC call may run before the server sends an acknowledgment
	// without a response.
	ackAfter func() time.Duration
	limits   *limiter
	faults   *faultList
	settings atomic.Pointer[settings]

	keyring      *keyring
	clock        *clock
	cipher       crypto.Cipher
	frames       framePool
	network      *network
	dcs          map[int]*dataCentre // the data centres by their ids; this map never changes
	stats        *stats
	calls        *callLog
	sessionLog   *sessionLog
	disconnected disconnectedSessions
	connections  atomic.Int64 // number of client connections that the server has accepted so far
	dialed       atomic.Int64 // how many connections without a socket Server.Dial has tried to open so far
	startTime    int64        // time of the server's start; it makes the unique_id of new_session_created different after a restart

	wg     sync.WaitGroup
	saving sync.Mutex // mutex that is held while the file of auth keys is written

	ready           chan struct{}
	mu              sync.Mutex
	conns           map[*conn]bool // the open client connections; nil = the server is stopping
	addrs           []dcEndpoint
	memoryListeners map[string]*memoryListener // for each address of a DC, the listener for connections without a socket
	control         string
}

// New creates a fake Telegram server. New itself opens no port and reads no file; Run does.
func New(o Options) (*Server, error) {
	o = o.withDefaults()
	for i, dc := range o.DCs {
		if dc < 1 || dc > 999 || slices.Contains(o.DCs[:i], dc) {
			return nil, teleplay.Fail(teleplay.ErrInvalid, "", "the ids of the DCs must be different numbers from 1 to 999")
		}
	}
	if o.ReferenceTTL < 0 {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "the lifetime of a file reference must be positive")
	}
	if o.Bots < 1 || o.Users < 1 {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "the server needs at least one bot and one user")
	}
	if host, _, err := net.SplitHostPort(o.Control); err != nil || !isLoopback(host) {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "",
			fmt.Sprintf("the control API has no login, so its address must be a loopback address, not %q", o.Control))
	}
	if err := errors.Join(o.Network.Check(), o.Limits.check()); err != nil {
		return nil, err
	}
	s := newWithoutWorld(o)
	s.world = newWorld(s.opt, s)
	s.methods = s.world.methods()
	// ackAfter must not need the world's mutex, because a call that holds this mutex may be the
	// reason why a response is late.
	s.world.db.settings.watch(func(v settings) { s.settings.Store(&v) })
	s.ackAfter = func() time.Duration { return time.Duration(s.settings.Load().AckAfter) }
	return s, nil
}

// newWithoutWorld creates a server without users, bots, messages and files.
func newWithoutWorld(o Options) *Server {
	dcs := map[int]*dataCentre{}
	for _, id := range o.DCs {
		dcs[id] = new(dataCentre)
	}
	k := newClock(o.Now)
	// Statistics, limits and faults use the true time, not the clock that clients see and that the
	// control API can change.
	st, limits, list := newStats(o.Now), newLimiter(o), &faultList{now: o.Now}
	o.Now = k.now
	return &Server{
		opt: o, dcs: dcs, log: o.Log, rsa: rsaKey(o.Seed), typeNames: tg.TypesMap(), keyring: newKeyring(o),
		clock: k, cipher: crypto.NewServerCipher(o.Rand), network: newNetwork(o.Network),
		stats: st, calls: newCallLog(), sessionLog: newSessionLog(), limits: limits, faults: list,
		ready: make(chan struct{}), conns: map[*conn]bool{}, memoryListeners: map[string]*memoryListener{},
	}
}

// Run opens the ports and serves clients until ctx ends. It returns an error if it cannot open a
// port or use the data directory. It may be called only once.
func (s *Server) Run(ctx context.Context) (err error) {
	if err := s.world.open(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.world.close()) }()
	if err := s.loadKeys(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	list, listeners, err := s.opt.listen(ctx)
	if err != nil {
		return err
	}
	control, shut := "", func() {}
	if !s.opt.Memory {
		if control, shut, err = s.serveControl(ctx); err != nil {
			for _, l := range listeners {
				_ = l.Close()
			}
			return err
		}
	}
	s.begin(ctx, list, listeners, control)
	<-ctx.Done()
	s.end()
	shut()
	s.wg.Wait()
	return nil
}

// serveControl opens the port of the control API and serves it until shut is called.
func (s *Server) serveControl(ctx context.Context) (addr string, shut func(), err error) {
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.opt.Control)
	if err != nil {
		return "", nil, fmt.Errorf("listen on the control port: %w", err)
	}
	web := &http.Server{Handler: s.Handler(), ReadHeaderTimeout: 10 * time.Second, BaseContext: func(net.Listener) context.Context { return ctx }}
	s.wg.Go(func() {
		if err := web.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			s.log.Error("control API stopped unexpectedly", "err", err)
		}
	})
	return l.Addr().String(), func() {
		grace, done := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
		defer done()
		if web.Shutdown(grace) != nil {
			_ = web.Close()
		}
	}, nil
}

// begin starts to accept clients on the listeners of all DCs.
func (s *Server) begin(ctx context.Context, list []dcEndpoint, listeners []net.Listener, control string) {
	s.mu.Lock()
	s.startTime, s.addrs, s.control = s.opt.Now().UnixNano(), list, control
	s.mu.Unlock()
	s.stats.reset()
	for i, l := range listeners {
		s.registerListener(list[i].Addr, l)
		d := newDCListener(list[i], l)
		dc := s.dcs[d.DC]
		dc.mu.Lock()
		dc.listeners = append(dc.listeners, d)
		dc.mu.Unlock()
		s.wg.Go(func() { s.acceptLoop(ctx, dc, d) })
	}
	close(s.ready)
}

// end closes the DCs' ports and all client connections. The ctx that begin got must have ended.
func (s *Server) end() {
	for _, dc := range s.dcs {
		dc.end()
	}
	s.mu.Lock()
	open := s.conns
	s.conns = nil
	s.mu.Unlock()
	for c := range open {
		c.close("server")
	}
}

// accept accepts clients on one listener until the listener is closed. Each connection has its own
// goroutine, so a client that sends nothing delays no other.
func (s *Server) accept(ctx context.Context, l net.Listener, dc *dataCentre, d *dcListener) {
	for {
		raw, err := l.Accept()
		if err != nil {
			if errors.Is(err, net.ErrClosed) || ctx.Err() != nil {
				return
			}
			s.log.Warn("accepting a connection failed, retrying", "dc", d.DC, "err", err)
			select { // wait, because the usual cause is a lack of file descriptors
			case <-time.After(10 * time.Millisecond):
				continue
			case <-ctx.Done():
				return
			}
		}
		c := s.newConn(raw, d.dcEndpoint)
		s.mu.Lock()
		if s.conns == nil {
			s.mu.Unlock()
			_ = raw.Close()
			return
		}
		s.conns[c] = true
		s.stats.open()
		s.mu.Unlock()
		s.wg.Go(func() {
			c.serve(ctx)
			c.closeSocket(ctx)
			s.mu.Lock()
			delete(s.conns, c)
			s.mu.Unlock()
		})
		if !dc.isCurrent(d, l) {
			c.reset("fault")
		}
	}
}

func (s *Server) openConns() []*conn {
	s.mu.Lock()
	defer s.mu.Unlock()
	var list []*conn
	for c := range s.conns {
		if !c.isClosed() {
			list = append(list, c)
		}
	}
	return list
}

// Ready returns a channel that is closed when the server accepts connections.
func (s *Server) Ready() <-chan struct{} { return s.ready }

// ControlAddr returns host:port of the control API. It returns "" until the server is ready, and
// always with Options.Memory.
func (s *Server) ControlAddr() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.control
}

// PublicKey returns the RSA key that clients of the fake server must trust. The same Options.Seed
// gives the same key.
func (s *Server) PublicKey() *rsa.PublicKey { return &s.rsa.PublicKey }

// PublicKeyPEM returns the server's public RSA key in PKCS #1 PEM.
func (s *Server) PublicKeyPEM() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "RSA PUBLIC KEY", Bytes: x509.MarshalPKCS1PublicKey(&s.rsa.PublicKey)})
}
