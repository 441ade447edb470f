package certificatetest

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// Authority is Pebble, behind a proxy that counts the orders and can fail. Pebble reads the TXT records of a DuckDNS.
type Authority struct {
	URL     string         // of the directory
	Roots   *x509.CertPool // for connections to URL
	Orders  atomic.Int32
	Down    atomic.Bool // true = requests get no answer
	Limited atomic.Bool // true = orders are refused as too many
	Busy    atomic.Bool // true = orders are refused as the real service does under load

	dns      *DuckDNS
	rootFile string         // has Roots
	issuing  *x509.CertPool // for the certificates that it makes
}

// StartAuthority starts an authority whose certificates have this lifetime.
func StartAuthority(t *testing.T, d *DuckDNS, lifetime time.Duration) *Authority {
	needs.Program(t, "pebble")
	dir, port := t.TempDir(), freeport.For(t)
	acme, management := fmt.Sprint("127.0.0.1:", port), fmt.Sprint("127.0.0.1:", port+1)
	a := &Authority{Roots: x509.NewCertPool(), dns: d, issuing: x509.NewCertPool()}
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "https", Host: acme})
	front := httptest.NewTLSServer(a.before(proxy))
	t.Cleanup(front.Close)
	proxy.Transport, a.URL = front.Client().Transport, front.URL+"/dir"
	a.Roots.AddCert(front.Certificate())

	write := func(name string, content []byte) string {
		check.OK(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
		return filepath.Join(dir, name)
	}
	a.rootFile = write("cert.pem", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: front.Certificate().Raw}))
	key := check.Must(x509.MarshalPKCS8PrivateKey(front.TLS.Certificates[0].PrivateKey))(t)
	config := check.Must(json.Marshal(map[string]any{"pebble": map[string]any{
		"listenAddress": acme, "managementListenAddress": management, "certificateValidityPeriod": int(lifetime.Seconds()),
		"certificate": a.rootFile, "privateKey": write("key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})),
	}}))(t)
	runPebble(t, "-config", write("pebble.json", config), "-dnsserver", d.nameServer)
	wait.Until(t, "Pebble answers", func() bool {
		return get(front.Client(), "https://"+acme+"/dir") != nil && a.issuing.AppendCertsFromPEM(get(front.Client(), "https://"+management+"/roots/0"))
	})
	return a
}

func runPebble(t *testing.T, args ...string) {
	var log bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "pebble", args...)
	cmd.Env = []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_AUTHZREUSE=0", "PEBBLE_WFE_NONCEREJECT=0"} // nothing depends on chance
	cmd.Stdout, cmd.Stderr = &log, &log
	check.OK(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("log of Pebble:\n%s", &log)
		}
	})
}

// get returns nil after an error.
func get(client *http.Client, url string) []byte {
	resp, err := client.Get(url)
	if err != nil {
		return nil
	}
	defer resp.Body.Close()
	body, _ := io.ReadAll(resp.Body)
	return body
}

func (a *Authority) before(pebble http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		isOrder := r.URL.Path == "/order-plz"
		if isOrder {
			a.Orders.Add(1)
		}
		switch {
		case a.Down.Load():
			panic(http.ErrAbortHandler)
		case isOrder && a.Limited.Load():
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(http.StatusTooManyRequests)
			fmt.Fprint(w, `{"type": "urn:ietf:params:acme:error:rateLimited", "detail": "too many certificates (5) already issued", "status": 429}`)
		case isOrder && a.Busy.Load():
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(http.StatusServiceUnavailable)
			fmt.Fprint(w, `{"type": "urn:ietf:params:acme:error:rateLimited", "detail": "Service busy; retry later."}`)
		default:
			pebble.ServeHTTP(w, r)
		}
	}
}

// NodeSettings lets a node's process use both services. Its requests to any address that is no loopback address fail the test.
func (a *Authority) NodeSettings(t *testing.T) []string {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("the node has tried to call %s", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	t.Cleanup(proxy.Close)
	return []string{
		"ACME_URL=" + a.URL, "DUCKDNS_URL=" + a.dns.URL, "SSL_CERT_FILE=" + a.rootFile,
		"HTTPS_PROXY=" + proxy.URL, "HTTP_PROXY=" + proxy.URL, "NO_PROXY=localhost",
	}
}

// Transport returns a transport that trusts only this authority, and finds names at DuckDNS. It connects only to loopback addresses.
func (a *Authority) Transport() *http.Transport {
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		host, port, _ := net.SplitHostPort(address)
		if net.ParseIP(host) == nil {
			host = a.dns.Records(host).Address
		}
		if !net.ParseIP(host).IsLoopback() {
			return nil, fmt.Errorf("%s leads to %q, which is no loopback address", address, host)
		}
		return new(net.Dialer).DialContext(ctx, network, net.JoinHostPort(host, port))
	}
	return &http.Transport{DialContext: dial, TLSClientConfig: &tls.Config{RootCAs: a.issuing}, DisableKeepAlives: true}
}
