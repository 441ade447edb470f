package certificates

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptrace"
	"path"
	"strings"
	"sync"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3/acme"
	"go.uber.org/zap"
)

// failure is an error in whole sentences for the administrator.
type failure struct {
	text  string
	cause error // may be nil
}

func (f failure) Error() string { return f.text }
func (f failure) Unwrap() error { return f.cause }

var errRateLimit = errors.New("the authority limits the orders")

// authority orders and stores the certificates of one name. It uses only certmagic's issuer, which has the account and the protocol.
// certmagic's own renewals run in a global queue that cannot be stopped, and it stores a key and its certificate one after the other.
type authority struct {
	name    string
	issuer  *certmagic.ACMEIssuer
	storage storage
}

// storage needs no lock files, because only one process uses a data directory.
type storage struct{ *certmagic.FileStorage }

func (storage) Lock(context.Context, string) error   { return nil }
func (storage) Unlock(context.Context, string) error { return nil }

func newAuthority(o Options) authority {
	files, url := storage{&certmagic.FileStorage{Path: o.Dir}}, cmp.Or(o.Authority, certmagic.LetsEncryptProductionCA)
	issuer := certmagic.NewACMEIssuer(&certmagic.Config{Storage: files, Logger: zap.NewNop()}, certmagic.ACMEIssuer{
		CA: url, TestCA: url, TrustedRoots: o.Roots, Agreed: true, DNS01Solver: solver{o.DuckDNS}, Logger: zap.NewNop(),
	})
	return authority{o.DuckDNS.Name, issuer, files}
}

// file names the authority, so that a certificate from a test does not stay in use with the real one.
func (a authority) file() string {
	return path.Join(certmagic.StorageKeys.Safe(a.issuer.IssuerKey()), a.name+".pem")
}

func (a authority) load(ctx context.Context) (*tls.Certificate, error) {
	pem, err := a.storage.Load(ctx, a.file())
	if err != nil {
		return nil, err
	}
	return a.parse(pem)
}

func (a authority) save(ctx context.Context, pem []byte) error {
	if err := a.storage.Store(ctx, a.file(), pem); err != nil {
		return failure{fmt.Sprintf("The certificate cannot be saved (%v). Check that the disk has free space.", err), err}
	}
	return nil
}

func (a authority) parse(pem []byte) (*tls.Certificate, error) {
	c, err := tls.X509KeyPair(pem, pem)
	if err != nil {
		return nil, err
	}
	return &c, c.Leaf.VerifyHostname(a.name)
}

// order makes one attempt. It returns a new key and its certificate, also as the content of their file.
func (a authority) order(ctx context.Context) (c *tls.Certificate, pem []byte, err error) {
	if pem, err = a.issue(ctx); err == nil {
		c, err = a.parse(pem)
	}
	if err != nil {
		return nil, nil, explain(err, a.storage.Path)
	}
	return c, pem, nil
}

func (a authority) issue(ctx context.Context) ([]byte, error) {
	key, err := certmagic.StandardKeyGenerator{KeyType: certmagic.P256}.GenerateKey()
	if err != nil {
		return nil, err
	}
	der, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: []string{a.name}}, key)
	if err != nil {
		return nil, err
	}
	request, err := x509.ParseCertificateRequest(der)
	if err != nil {
		return nil, err
	}
	ctx, closeConnections := withOwnConnections(ctx)
	defer closeConnections()
	// For a first attempt, certmagic starts a global rate limiter that never ends. A later one goes to TestCA, which is the same authority.
	issued, err := a.issuer.Issue(context.WithValue(ctx, certmagic.AttemptsCtxKey, new(1)), request)
	if err != nil {
		return nil, err
	}
	pem, err := certmagic.PEMEncodePrivateKey(key)
	return append(pem, issued.Certificate...), err
}

// withOwnConnections returns a function that closes the connections of all requests with the context. certmagic would keep them open.
func withOwnConnections(ctx context.Context) (_ context.Context, closeAll func()) {
	var used sync.Map
	trace := &httptrace.ClientTrace{GotConn: func(c httptrace.GotConnInfo) { used.Store(c.Conn, true) }}
	return httptrace.WithClientTrace(ctx, trace), func() {
		for c := range used.Range {
			_ = c.(net.Conn).Close()
		}
	}
}

// explain says why an order has failed, and what to do.
func explain(err error, dir string) error {
	if dns, ok := errors.AsType[dnsError](err); ok {
		return dns
	}
	if problem, ok := errors.AsType[acme.Problem](err); ok {
		detail := strings.TrimSuffix(problem.Detail, ".")
		if problem.Status == http.StatusServiceUnavailable || strings.HasPrefix(detail, "Service busy") { // its type is that of a rate limit
			return failure{"Let's Encrypt is busy or under maintenance. If this continues, look at letsencrypt.status.io.", err}
		}
		switch problem.Type {
		case acme.ProblemTypeRateLimited:
			return failure{fmt.Sprintf("Let's Encrypt has had too many orders (%s). Wait, or use another name.", detail), errRateLimit}
		case acme.ProblemTypeDNS, acme.ProblemTypeUnauthorized, acme.ProblemTypeCAA:
			return failure{fmt.Sprintf("Let's Encrypt could not check the name at DuckDNS (%s). This is often temporary. "+
				"Make sure that no other machine uses this name.", detail), err}
		}
		return failure{fmt.Sprintf("Let's Encrypt refuses the order (%s). If this continues, look at letsencrypt.status.io.", detail), err}
	}
	if network, ok := errors.AsType[net.Error](err); ok {
		return failure{fmt.Sprintf("Let's Encrypt cannot be reached (%v). Check this machine's clock and its connection to the internet.", network), err}
	}
	// certmagic passes on the errors of its files only as text.
	return failure{fmt.Sprintf("The order has failed (%.300s). Check that the disk has free space. If this continues, delete the folder %s.", err, dir), err}
}
