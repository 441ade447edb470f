// Package certificates gives a node HTTPS in a home network. It points a name at DuckDNS to the node's address, gets a certificate
// for that name from Let's Encrypt, renews it, and opens the port for HTTPS. The authority only reads a DNS record, so
// no port must be open to the internet. Each step may fail and is tried again; none stops the node.
package certificates

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// checkInterval is the longest time until the service notices a new address, or that the machine has slept.
	checkInterval = time.Minute
	portRetry     = 5 * time.Second
	// pointInterval is how long the name may stay wrong after somebody else has changed it, for example a router.
	pointInterval = 3 * time.Hour

	firstPointRetry, lastPointRetry = 10 * time.Second, 10 * time.Minute
	// Let's Encrypt allows five failed checks of a name in an hour. These pauses lead to four; a restart adds one.
	firstOrderRetry, lastOrderRetry = 5 * time.Minute, 6 * time.Hour
	rateLimitRetry                  = 3 * time.Hour
)

// Options configure a Service. Only Authority and Roots may be empty.
type Options struct {
	DuckDNS   DuckDNS
	Origin    string                       // where browsers open the node, like https://example.duckdns.org:8443
	Address   func() netip.Addr            // of this machine at home; invalid = unknown
	OpenPort  func() (net.Listener, error) // its error is a sentence that says what to do
	Dir       string                       // for the account and the certificates
	Authority string                       // the URL of an ACME directory; "" = Let's Encrypt
	Roots     *x509.CertPool               // that the authority's own certificate may have; nil = those of the system
	Log       *slog.Logger
}

// Service keeps the name, the certificate and the port of one node working.
type Service struct {
	o         Options
	name      pointer
	authority issuer

	mu    sync.Mutex
	state state
}

// pointer is DuckDNS, or its stand-in in tests with their own clock.
type pointer interface {
	Point(context.Context, netip.Addr) error
}

// issuer is authority, or such a stand-in.
type issuer interface {
	load(context.Context) (*tls.Certificate, error)
	order(context.Context) (c *tls.Certificate, pem []byte, err error)
	save(ctx context.Context, pem []byte) error
}

// New returns a service that does nothing until Run and Listen are called.
func New(o Options) *Service { return &Service{o: o, name: o.DuckDNS, authority: newAuthority(o)} }

func (s *Service) current() state {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state
}

func (s *Service) change(f func(*state)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.state)
}

// Listen opens the port for HTTPS, and waits while that fails. It returns nil when ctx ends first. The caller closes the listener.
func (s *Service) Listen(ctx context.Context) (net.Listener, *tls.Config) {
	for ; ctx.Err() == nil; sleep.For(ctx, portRetry) {
		ln, err := s.o.OpenPort()
		if err != nil && s.current().portError == nil {
			s.o.Log.Warn("cannot open the port for HTTPS, retrying", "err", err)
		}
		s.change(func(st *state) { st.listening, st.portError = err == nil, err })
		if err == nil {
			return ln, &tls.Config{GetCertificate: s.certificate}
		}
	}
	return nil, nil
}

// certificate also returns an expired one, because a browser then tells the reason.
func (s *Service) certificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	if c := s.current().certificate; c != nil {
		return c, nil
	}
	return nil, errors.New("this node has no certificate yet")
}

// Run points the name at this machine and renews the certificate until ctx ends.
func (s *Service) Run(ctx context.Context) {
	if c, err := s.authority.load(ctx); err == nil {
		s.change(func(st *state) { st.certificate = c })
	} else if !errors.Is(err, fs.ErrNotExist) {
		s.o.Log.Warn("the saved HTTPS certificate cannot be used, ordering a new one", "err", err)
	}
	for ctx.Err() == nil {
		s.point(ctx)
		st := s.current()
		next := st.pointing.retryAt
		if st.pointing.err == nil { // otherwise an order would fail too, and count against the authority's limits
			s.renew(ctx)
			s.save(ctx)
			next = s.current().nextOrder()
		}
		sleep.For(ctx, min(time.Until(next), checkInterval))
	}
}

// TryAgain shortens the pauses after failures, because somebody has removed their cause. An order still waits for the shortest pause.
func (s *Service) TryAgain() {
	s.change(func(st *state) {
		st.pointing.retryAt = time.Time{}
		if o := &st.ordering; o.err != nil {
			o.retryAt, o.pause = o.retryAt.Add(firstOrderRetry-o.pause), firstOrderRetry
		}
	})
}

func (s *Service) point(ctx context.Context) {
	st, address := s.current(), s.o.Address()
	isCurrent := st.pointing.err == nil && address.IsValid() && address == st.address && time.Since(st.pointed) < pointInterval
	if isCurrent || time.Now().Before(st.pointing.retryAt) {
		return
	}
	err := s.name.Point(ctx, address)
	switch {
	case ctx.Err() != nil:
	case err != nil:
		pause := sleep.NextBackoff(st.pointing.pause, firstPointRetry, lastPointRetry)
		s.o.Log.Warn("cannot point the name for HTTPS at this machine, retrying", "retry_in", pause, "err", err)
		s.change(func(st *state) { st.pointing = attempt{err, pause, time.Now().Add(pause)} })
	default:
		if address != st.address || st.pointing.err != nil {
			s.o.Log.Info("the name for HTTPS points at this machine", "name", s.o.DuckDNS.Name, "address", address)
		}
		s.change(func(st *state) { st.address, st.pointed, st.pointing = address, time.Now(), attempt{} })
	}
}

func (s *Service) renew(ctx context.Context) {
	st := s.current()
	if ctx.Err() != nil || time.Now().Before(st.nextOrder()) {
		return
	}
	s.change(func(st *state) { st.busy = true })
	defer s.change(func(st *state) { st.busy = false })
	c, pem, err := s.authority.order(ctx)
	if err == nil {
		s.o.Log.Info("this node has a new HTTPS certificate", "name", s.o.DuckDNS.Name, "expires", c.Leaf.NotAfter)
		// With a wrong clock, each new certificate would seem old, and the orders would soon reach the authority's limit.
		s.change(func(st *state) {
			st.certificate, st.unsaved, st.ordering = c, pem, attempt{retryAt: time.Now().Add(lifetime(c) / 10)}
		})
	} else if ctx.Err() == nil {
		pause := sleep.NextBackoff(st.ordering.pause, firstOrderRetry, lastOrderRetry)
		if errors.Is(err, errRateLimit) {
			pause = max(pause, rateLimitRetry)
		}
		s.o.Log.Warn("cannot get an HTTPS certificate, retrying", "retry_in", pause, "err", err)
		s.change(func(st *state) { st.ordering = attempt{err, pause, time.Now().Add(pause)} })
	}
}

// save writes a new certificate to the disk. Until that works, the node serves it from memory.
func (s *Service) save(ctx context.Context) {
	pem := s.current().unsaved
	if pem == nil {
		return
	}
	err := s.authority.save(ctx, pem)
	s.change(func(st *state) {
		st.saveError = err
		if err == nil {
			st.unsaved = nil
		}
	})
}
