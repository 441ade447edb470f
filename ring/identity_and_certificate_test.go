package ring_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring"
)

func TestIdentityPersists(t *testing.T) {
	dir := t.TempDir()
	first, err := ring.OpenIdentity(dir)
	if err != nil {
		t.Fatal(err)
	}
	second, err := ring.OpenIdentity(dir)
	if err != nil {
		t.Fatal(err)
	}
	if first.ID() != second.ID() || first.Fingerprint() != second.Fingerprint() || len(first.ID()) != 16 {
		t.Errorf("after a restart the node's id %v changed to %v, or the id does not have 16 characters", first, second)
	}
	other, err := ring.OpenIdentity(t.TempDir())
	if err != nil || other.ID() == first.ID() {
		t.Errorf("nodes with different data directories have the ids %v and %v (error %v), want two different ids", first, other, err)
	}
	info, err := os.Stat(filepath.Join(dir, "node.key"))
	if err != nil || info.Mode() != 0o600 {
		t.Errorf("the key file has mode %v, error %v; want 0600", info.Mode(), err)
	}
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%x", "%d"} {
		if got := fmt.Sprintf(verb, first); got != string(first.ID()) {
			t.Errorf("the verb %s prints %q, want only the node's id", verb, got)
		}
	}
}

// TestDamagedKey changes one bit in each byte of the file node.key, one byte after the other, and
// cuts the file at each length. Each time OpenIdentity must return an error or the old identity,
// and must never change the file.
func TestDamagedKey(t *testing.T) {
	dir := t.TempDir()
	id, err := ring.OpenIdentity(dir)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "node.key")
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	refused := 0
	check := func(what string, b []byte) {
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		got, err := ring.OpenIdentity(dir)
		switch {
		case err == nil && got.ID() != id.ID():
			t.Fatalf("node.key is damaged (%s): the node's id %v changed to %v", what, id, got)
		case err != nil:
			refused++
			var e *teleplay.Error
			if !errors.Is(err, teleplay.ErrInvalid) || !errors.As(err, &e) || e.Hint == "" || !strings.Contains(err.Error(), path) {
				t.Fatalf("node.key is damaged (%s): got the error %v, want ErrInvalid with a hint and the file's path", what, err)
			}
		}
		if left, _ := os.ReadFile(path); string(left) != string(b) {
			t.Fatalf("node.key is damaged (%s): OpenIdentity has changed the file", what)
		}
	}
	for i := range whole {
		b := append([]byte(nil), whole...)
		b[i] ^= 1
		check(fmt.Sprint("byte ", i), b)
		check(fmt.Sprint("cut at ", i), whole[:i])
	}
	// A few damaged files still contain a readable key: those without the last newline and those
	// with some changes in the PEM header.
	if refused < 2*len(whole)-10 {
		t.Errorf("OpenIdentity refused only %d of %d damaged key files", refused, 2*len(whole))
	}
}

// TestPinning checks that two nodes recognize each other by the keys in their TLS certificates.
func TestPinning(t *testing.T) {
	needs.RaceDetector(t)
	a, err := ring.OpenIdentity(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	b, err := ring.OpenIdentity(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	config := func(me, peer *ring.Identity) *tls.Config {
		return &tls.Config{
			Certificates: []tls.Certificate{me.Certificate()}, ClientAuth: tls.RequireAnyClientCert, InsecureSkipVerify: true, MinVersion: tls.VersionTLS13,
			VerifyConnection: func(s tls.ConnectionState) error {
				key, ok := s.PeerCertificates[0].PublicKey.(ed25519.PublicKey)
				if f := ring.Fingerprint(sha256.Sum256(key)); !ok || f != peer.Fingerprint() || f.ID() != peer.ID() {
					return fmt.Errorf("instead of node %v, a node with the key fingerprint %x answered (valid key type: %v)", peer, f, ok)
				}
				return nil
			},
		}
	}
	one, two := net.Pipe()
	done := make(chan error, 1)
	go func() { done <- tls.Server(one, config(a, b)).Handshake() }()
	if err := errors.Join(tls.Client(two, config(b, a)).Handshake(), <-done); err != nil {
		t.Error(err)
	}
}

func TestSecrets(t *testing.T) {
	long, next := strings.Repeat("s", 32), strings.Repeat("n", 32)
	for _, c := range []struct{ current, next, wantErr string }{
		{"", "", ""}, {long, "", ""}, {long, next, ""},
		{"short", "", "CLUSTER_SECRET is too short"},
		{long, "short", "CLUSTER_SECRET_NEXT is too short"},
		{"", long, "set without CLUSTER_SECRET"},
	} {
		_, err := ring.NewSecrets(c.current, c.next)
		if (err == nil) != (c.wantErr == "") || (err != nil && (!strings.Contains(err.Error(), c.wantErr) || !errors.Is(err, teleplay.ErrInvalid))) {
			t.Errorf("NewSecrets(%q, %q) returned the error %v", c.current, c.next, err)
		}
	}
	both, other := secrets(t, long, next), secrets(t, next, long)
	a, b := both.AtRest(), other.AtRest()
	if len(a) != 2 || len(b) != 2 || string(a[0]) != string(b[1]) || string(a[1]) != string(b[0]) || len(a[0]) != 32 {
		t.Error("after CLUSTER_SECRET and CLUSTER_SECRET_NEXT were exchanged, AtRest returned wrong keys, want the same two keys in the other order")
	}
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%x"} {
		if got := fmt.Sprintf(verb, ring.Options{Secrets: both}); strings.Contains(got, "ssss") || strings.Contains(got, "7373") {
			t.Errorf("the verb %s prints a secret: %s", verb, got)
		}
	}
}
