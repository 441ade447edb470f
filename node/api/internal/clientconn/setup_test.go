package clientconn_test

import (
	"crypto/tls"
	"net/http"
	"net/http/httptest"
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fileBytes computes n bytes, starting at offset, of the test file with this storage message.
func fileBytes(message int32, offset int64, n int) []byte {
	b := make([]byte, n)
	for i := range b {
		at := uint64(offset+int64(i)) + uint64(message)<<40
		at = (at ^ at>>13) * 0x9e3779b97f4a7c15
		b[i] = byte(at >> 56)
	}
	return b
}

// testCertificate returns a certificate for 127.0.0.1 and a client that trusts it.
func testCertificate(t *testing.T) (*tls.Config, *http.Client) {
	t.Helper()
	s := httptest.NewTLSServer(nil)
	t.Cleanup(s.Close)
	return &tls.Config{Certificates: s.TLS.Certificates}, s.Client()
}
