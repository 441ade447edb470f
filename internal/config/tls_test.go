package config

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"log/slog"
	"math/big"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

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

// TestCertificateRenewal checks that a node uses a renewed certificate without a restart. While
// only one of its two files is new, the node must still use the old certificate.
func TestCertificateRenewal(t *testing.T) {
	dir, began := t.TempDir(), time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	cert, key := writeCertificate(t, dir, 1, began)
	c := &certificate{cert: cert, key: key, log: slog.New(slog.DiscardHandler)}
	serial := func() int64 {
		t.Helper()
		pair, err := c.get(nil)
		if err != nil {
			t.Fatal(err)
		}
		return pair.Leaf.SerialNumber.Int64()
	}
	if n := serial(); n != 1 {
		t.Errorf("the first certificate has the serial number %d, want 1", n)
	}
	old, err := os.ReadFile(key)
	if err != nil {
		t.Fatal(err)
	}
	writeCertificate(t, dir, 2, began.Add(time.Minute))
	renewed, err := os.ReadFile(key)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(key, old, 0o600); err != nil {
		t.Fatal(err)
	}
	if n := serial(); n != 1 {
		t.Errorf("after half of the renewal the certificate has the serial number %d, want the old 1", n)
	}
	if err := os.WriteFile(key, renewed, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Chtimes(key, began, began.Add(2*time.Minute)); err != nil {
		t.Fatal(err)
	}
	if n := serial(); n != 2 {
		t.Errorf("after the renewal the certificate has the serial number %d, want 2", n)
	}
}

func TestCertificateSettings(t *testing.T) {
	dir := t.TempDir()
	cert, key := writeCertificate(t, dir, 1, time.Now())
	for _, c := range []struct{ cert, key, want string }{
		{cert, key, ""}, {cert, cert, "are not a certificate and its key"}, {cert, key + ".gone", "cannot be read"},
	} {
		m := validSettings()
		m["TLS_CERT_FILE"], m["TLS_KEY_FILE"], m["WEB_BASE_URL"] = c.cert, c.key, "https://films.example"
		s, warnings, problems := Read(envList(m), dir)
		if all := strings.Join(problems, "\n"); (c.want == "") != (len(problems) == 0) || !strings.Contains(all, c.want) || strings.Contains(all, dir) {
			t.Errorf("the certificate settings %+v have the problems %q", c, problems)
		}
		if len(warnings) != 0 || (c.want == "" && s.TLSConfig(nil) == nil) {
			t.Errorf("the certificate settings %+v have the warnings %q, or are not used", c, warnings)
		}
	}
	m := validSettings()
	m["TLS_CERT_FILE"], m["TLS_KEY_FILE"] = cert, key
	if _, warnings, _ := Read(envList(m), dir); len(warnings) != 1 || !strings.Contains(warnings[0], "WEB_BASE_URL") {
		t.Errorf("WEB_BASE_URL has no https, but the node uses HTTPS; want one warning, got %q", warnings)
	}
}

// TestSavedCertificates checks files with a certificate and its key as editors and people save them.
func TestSavedCertificates(t *testing.T) {
	cert, key := writeCertificate(t, t.TempDir(), 1, time.Now())
	lines := strings.NewReplacer("\n", "\r", "-----BEGIN", "  -----BEGIN")
	for name, save := range map[string]func(string) string{
		"byte order mark": func(s string) string { return "\ufeff" + s },
		"old Mac":         lines.Replace,
		"quotation marks": func(s string) string { return `"` + strings.TrimSpace(s) + "\"\n" },
		"blank lines":     func(s string) string { return "\n \n" + strings.ReplaceAll(s, "\n", " \r\n") + "\n" },
	} {
		saved := t.TempDir()
		for _, file := range []string{cert, key} {
			b, err := os.ReadFile(file)
			if err == nil {
				err = os.WriteFile(filepath.Join(saved, filepath.Base(file)), []byte(save(string(b))), 0o600)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		if _, err := readCertificate(filepath.Join(saved, filepath.Base(cert)), filepath.Join(saved, filepath.Base(key))); err != nil {
			t.Errorf("%s: reading the certificate returned the error: TLS_CERT_FILE and TLS_KEY_FILE %v", name, err)
		}
	}
}
