package operation_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"math/big"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestServeHTTPS checks that a node with a certificate uses HTTPS on the port of its web app.
func TestServeHTTPS(t *testing.T) {
	f := newDoctorFixture(t)
	cert, key := writeCertificate(t, t.TempDir(), 1, time.Now())
	node := proctest.StartProcess(t, append(f.NodeSettings(f.dir, f.port), "TLS_CERT_FILE="+cert, "TLS_KEY_FILE="+key), "serve")
	trusted, err := os.ReadFile(cert)
	if err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(trusted)
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: "localhost"}}
	defer transport.CloseIdleConnections()
	wait.Until(t, "the node responds with HTTPS", func() bool {
		select {
		case <-node.Ended:
			t.Fatal("the node ended before it responded with HTTPS")
		default:
		}
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, fmt.Sprintf("https://127.0.0.1:%d/ready", f.port), nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Host = "localhost"
		a, err := (&http.Client{Transport: transport}).Do(req)
		if err != nil {
			return false
		}
		a.Body.Close()
		return a.StatusCode == http.StatusOK && a.Header.Get("Strict-Transport-Security") != ""
	})
}

// writeCertificate writes a certificate with this serial number and its private key to two files in
// dir. It sets the modification time of both files to changed.
func writeCertificate(t *testing.T, dir string, serial int64, changed time.Time) (cert, key string) {
	t.Helper()
	k, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := &x509.Certificate{SerialNumber: big.NewInt(serial), DNSNames: []string{"localhost"}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, c, c, &k.PublicKey, k)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := x509.MarshalPKCS8PrivateKey(k)
	if err != nil {
		t.Fatal(err)
	}
	cert, key = filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	for file, b := range map[string]*pem.Block{cert: {Type: "CERTIFICATE", Bytes: der}, key: {Type: "PRIVATE KEY", Bytes: secret}} {
		if err := os.WriteFile(file, pem.EncodeToMemory(b), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(file, changed, changed); err != nil {
			t.Fatal(err)
		}
	}
	return cert, key
}
