package api_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// testCertificate returns a certificate for 127.0.0.1 and a client that trusts it.
func testCertificate(t *testing.T) (*tls.Config, *http.Client) {
	t.Helper()
	s := httptest.NewTLSServer(nil)
	t.Cleanup(s.Close)
	return &tls.Config{Certificates: s.TLS.Certificates}, s.Client()
}

// If a client uses HTTPS, it gets the right bytes of a film, the API knows that the client uses
// HTTPS, and the stream has the usual write timeout.
func TestHTTPS(t *testing.T) {
	config, client := testCertificate(t)
	plain := newTestServer(t)
	srv := plain.AnotherNode(func(o *apitest.Options) { o.TLS = config })
	f := srv.Add(srv.Ada, teleplay.File{Size: 5 << 20})
	req, err := http.NewRequestWithContext(t.Context(), "GET", fmt.Sprintf("https://%s/api/stream/%d", srv.Addr, f.ID), nil)
	check.OK(t, err)
	req.Header.Set("Authorization", "Bearer "+plain.Login(srv.Ada).AccessToken)
	req.Host = "films.test"
	a, err := client.Do(req)
	check.OK(t, err)
	defer a.Body.Close()
	if diff := cmp.Diff([]time.Duration{clientconn.StreamStall}, api.StallTimeouts(srv.API)); diff != "" {
		t.Errorf("wrong stall timeouts of the API (-want +got):\n%s", diff)
	}
	got, err := io.ReadAll(a.Body)
	check.OK(t, err)
	if a.StatusCode != 200 || !bytes.Equal(got, apitest.FileBytes(f.Message, 0, int(f.Size))) {
		t.Errorf("the response for the film has status %d and %d bytes, of which some may be wrong, want status 200 and all bytes", a.StatusCode, len(got))
	}
	if a.Header.Get("Strict-Transport-Security") == "" {
		t.Error("a response over HTTPS has no header Strict-Transport-Security, want one")
	}
}

func TestDisconnectOverTLS(t *testing.T) {
	config, client := testCertificate(t)
	change, opened := openStalledStreams(func() *stalledStream { return &stalledStream{first: make([]byte, 100)} })
	plain := newTestServer(t)
	srv := plain.AnotherNode(change, func(o *apitest.Options) { o.TLS = config })
	f := srv.Add(srv.Ada, teleplay.File{Size: 1 << 20})
	c, err := tls.Dial("tcp", srv.Addr, client.Transport.(*http.Transport).TLSClientConfig)
	check.OK(t, err)
	fmt.Fprintf(c, "GET /api/stream/%d HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n\r\n", f.ID, plain.Login(srv.Ada).AccessToken)
	s := <-opened
	_, err = io.ReadFull(c, make([]byte, 100))
	check.OK(t, err)
	check.OK(t, c.Close())
	wait.For(t, "the end of the stream", s.closed)
}

// secondPort is automatic HTTPS with an origin that has no port number.
type secondPort struct {
	api.NoHTTPS
	ln     net.Listener
	config *tls.Config
}

func (p secondPort) Listen(context.Context) (net.Listener, *tls.Config) { return p.ln, p.config }
func (secondPort) Origins() []string                                    { return []string{"https://films.duckdns.org"} }

// With HSTS, browsers would refuse the plain port of the same name.
func TestAutomaticHTTPSOnPort443SendsNoHSTS(t *testing.T) {
	config, client := testCertificate(t)
	ln := check.Must(net.Listen("tcp", "127.0.0.1:0"))(t)
	newTestServer(t).AnotherNode(func(o *apitest.Options) { o.HTTPS = secondPort{ln: ln, config: config} })
	for host, want := range map[string]bool{"films.duckdns.org": false, "films.test": true} {
		req := check.Must(http.NewRequestWithContext(t.Context(), "GET", fmt.Sprintf("https://%s/health", ln.Addr()), nil))(t)
		req.Host = host
		a := check.Must(client.Do(req))(t)
		a.Body.Close()
		check.Equal(t, []any{a.StatusCode, a.Header.Get("Strict-Transport-Security") != ""}, []any{200, want})
	}
}
