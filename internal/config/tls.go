package config

import (
	"crypto/tls"
	"log/slog"
	"os"
	"regexp"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/config/envfile"
)

// certificate is the node's HTTPS certificate with its private key, from two files. When the files
// have changed, the node reads them again without a restart.
type certificate struct {
	cert, key string // paths of the files with the certificate and its key
	log       *slog.Logger

	mu       sync.Mutex
	current  *tls.Certificate // the last valid certificate; nil = none was read yet; guarded by mu
	modTimes [2]time.Time     // the modification times that the certificate file and the key file had when they were last read; guarded by mu
}

// besidePEM matches quotation marks and blanks at both ends of the lines of a PEM file. The standard
// library refuses a file with a blank before -----BEGIN.
var besidePEM = regexp.MustCompile(`(?m)^[ \t"']+|[ \t"']+$`)

// readCertificate reads a certificate and its private key from two PEM files. The texts of its
// errors continue a sentence that begins with "TLS_CERT_FILE and TLS_KEY_FILE".
func readCertificate(cert, key string) (tls.Certificate, error) {
	var content [2][]byte
	for i, file := range []string{cert, key} {
		b, err := os.ReadFile(file)
		if err != nil {
			return tls.Certificate{}, reason("name a file that cannot be read")
		}
		text, err := envfile.Text(b)
		if err != nil {
			return tls.Certificate{}, reason("name a file that " + err.Error())
		}
		content[i] = besidePEM.ReplaceAll([]byte(text), nil)
	}
	pair, err := tls.X509KeyPair(content[0], content[1])
	if err != nil {
		return pair, reason("are not a certificate and its key, both in PEM")
	}
	return pair, nil
}

// get returns the certificate for a new connection, as tls.Config.GetCertificate. If the changed
// files are not valid, for example because only one of them was replaced yet, get returns the
// previous certificate.
func (c *certificate) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	seen := [2]time.Time{modTime(c.cert), modTime(c.key)}
	if c.current != nil && seen == c.modTimes {
		return c.current, nil
	}
	pair, err := readCertificate(c.cert, c.key)
	if err == nil {
		c.current = &pair
	} else if c.current == nil {
		return nil, err
	} else {
		c.log.Warn("still using the old HTTPS certificate, because the new one is not valid: TLS_CERT_FILE and TLS_KEY_FILE " + err.Error())
	}
	c.modTimes = seen
	return c.current, nil
}

// modTime returns when a file was last changed, or the zero time if this cannot be read.
func modTime(file string) time.Time {
	st, err := os.Stat(file)
	if err != nil {
		return time.Time{}
	}
	return st.ModTime()
}

// TLSConfig returns the configuration for HTTPS, or nil if TLS_CERT_FILE is not set.
func (s *Settings) TLSConfig(log *slog.Logger) *tls.Config {
	if s.TLSCert == "" {
		return nil
	}
	c := &certificate{cert: string(s.TLSCert), key: string(s.TLSKey), log: log}
	return &tls.Config{GetCertificate: c.get}
}
