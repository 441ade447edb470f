package config

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

// TestLeaderSettings checks that settings from the leader replace the node's own settings (all
// except TELEGRAM_PROXY), whether these come from the environment, from the file .env or from a
// file of their own.
func TestLeaderSettings(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "secret")
	if err := os.WriteFile(file, []byte("a secret of its own that nobody else has"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, ".env"), []byte("JWT_SECRET_FILE="+file+"\nTRASH_DAYS=3\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	own := []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_SEEDS=127.0.0.1", "TELEGRAM_API_ID=5", "LINK_DAYS=4"}
	s, err := mergeSettings(t, own, dir, map[string]string{"JWT_SECRET": "the secret that all nodes have in common", "TELEGRAM_API_ID": "7", "LINK_DAYS": "9"})
	if err != nil || string(s.JWTSecret) != "the secret that all nodes have in common" || s.APIID != 7 ||
		time.Duration(s.LinkDays) != 9*24*time.Hour || time.Duration(s.TrashDays) != 3*24*time.Hour {
		t.Errorf(
			"merging the settings returned the error %v, JWT_SECRET %v, TELEGRAM_API_ID %v, LINK_DAYS %v and TRASH_DAYS %v; want no error, and the leader's values for all but TRASH_DAYS",
			err, string(s.JWTSecret), s.APIID, s.LinkDays, s.TrashDays)
	}
}

// mergeSettings reads the settings of a joining node and adds those of the leader.
func mergeSettings(t *testing.T, environ []string, dir string, leader map[string]string) (Settings, error) {
	t.Helper()
	own, _, problems := Read(environ, dir)
	shared, err := json.Marshal(leader)
	if err != nil || len(problems) > 0 {
		t.Fatalf("the settings have the problems %v, and json.Marshal returned error %v", problems, err)
	}
	return own.Merge(shared)
}

// TestJoiningNodeUsesOtherServer checks that a joining node receives the address and the key of the
// server that replaces Telegram. Without this address it would connect to Telegram.
func TestJoiningNodeUsesOtherServer(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "key.pem")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "RSA PUBLIC KEY", Bytes: x509.MarshalPKCS1PublicKey(&key.PublicKey)}), 0o600); err != nil {
		t.Fatal(err)
	}
	m := validSettings()
	m["TELEGRAM_DC_ADDR"], m["TELEGRAM_PUBLIC_KEY_FILE"] = "2=127.0.0.1:1", file
	leader, _, problems := Read(envList(m), t.TempDir())
	if len(problems) > 0 {
		t.Fatalf("the leader's settings have the problems %v", problems)
	}
	if err := os.Remove(file); err != nil { // the joining node runs on another machine, which does not have the leader's file with the public key
		t.Fatal(err)
	}
	s, err := mergeSettings(t, []string{"CLUSTER_SECRET=" + testClusterSecret}, t.TempDir(), leader.ForFollowers)
	if err != nil || s.DC != leader.DC || len(s.PublicKey) != 1 || !s.PublicKey[0].Equal(&key.PublicKey) {
		t.Errorf("the joining node uses the server %q with %d keys (error %v), want the leader's server and its one key", s.DC, len(s.PublicKey), err)
	}
}

// TestSharedProxy checks that a joining node uses the leader's proxy for Telegram, unless it has
// its own TELEGRAM_PROXY, or only the leader's machine can reach the proxy.
func TestSharedProxy(t *testing.T) {
	const proxy = "SOCKS5 proxy at 10.0.0.1:1080"
	for _, c := range []struct{ leader, own, want string }{
		{"socks5://10.0.0.1:1080", "", proxy},
		{"socks5://10.0.0.2:1080", "socks5://10.0.0.1:1080", proxy},
		{"socks5://10.0.0.1:1080", "off", "no proxy"},
		{"socks5://127.0.0.1:1080", "", "no proxy"},
		{"", "socks5://10.0.0.1:1080", proxy},
	} {
		m := validSettings()
		m["TELEGRAM_PROXY"] = c.leader
		leader, _, problems := Read(envList(m), t.TempDir())
		own, _, more := Read([]string{"CLUSTER_SECRET=" + testClusterSecret, "TELEGRAM_PROXY=" + c.own}, t.TempDir())
		shared, err := json.Marshal(leader.ForFollowers)
		if err != nil || len(problems)+len(more) > 0 {
			t.Fatalf("the settings have the problems %v and %v, and json.Marshal returned error %v", problems, more, err)
		}
		s, err := own.Merge(shared)
		if got := s.ProxyLink.String(); err != nil || got != c.want {
			t.Errorf("TELEGRAM_PROXY is %q on the leader and %q on the joining node, which uses %q (error %v), want %q", c.leader, c.own, got, err, c.want)
		}
	}
}

// TestMergeWhileFilesAreEdited checks that a follower uses the leader's new settings, even if its own
// .env and certificate are incomplete, as if somebody were just editing them.
func TestMergeWhileFilesAreEdited(t *testing.T) {
	dir := t.TempDir()
	cert, key := writeCertificate(t, dir, 1, time.Now())
	own, _, problems := Read([]string{"CLUSTER_SECRET=" + testClusterSecret, "DATA_DIR=" + dir, "TLS_CERT_FILE=" + cert, "TLS_KEY_FILE=" + key}, dir)
	if len(problems) > 0 {
		t.Fatalf("the node's own settings have the problems %v", problems)
	}
	for _, file := range []string{filepath.Join(dir, ".env"), cert} {
		writeTestFile(t, file, "half of a li")
	}
	if s, err := own.Merge([]byte(`{"AUTH_USERS":"2"}`)); err != nil || !slices.Equal(s.AuthUsers, allowedIDs{2}) {
		t.Errorf("the node allows the users %v (error %v), want user 2", s.AuthUsers, err)
	}
}

// TestReleasedLeaderCopyOpens checks that an updated node can start without a leader, from the copy
// of the leader's settings that the released version has written.
func TestReleasedLeaderCopyOpens(t *testing.T) {
	const secret, shared = "the cluster secret of the released version", `{"AUTH_USERS":"7,8"}`
	// written by commit a36416a5
	stored, err := hex.DecodeString("f7210af60bddef2c5f0a27764720dc09d2fdb5229dfe80ec57eab4bb259c560823a64b2d871f3300c9e5d40d2b2a5ad8")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	writeTestFile(t, filepath.Join(dir, "setup"), string(stored))
	for _, c := range []struct{ current, next, want string }{
		{secret, "", shared},
		{testClusterSecret, secret, shared},
		{testClusterSecret, "", ""},
	} {
		s, _, problems := Read([]string{"CLUSTER_SECRET=" + c.current, "CLUSTER_SECRET_NEXT=" + c.next, "DATA_DIR=" + dir}, dir)
		if got := s.ReadLeaderCopy(); len(problems) > 0 || string(got) != c.want {
			t.Errorf("with the secrets %q and %q the copy is %q (problems %v), want %q", c.current, c.next, got, problems, c.want)
		}
	}
}
