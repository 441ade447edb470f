package cluster

import (
	"log/slog"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
)

func TestAnnouncedURL(t *testing.T) {
	for _, c := range []struct {
		name string
		s    config.Settings
		want string
	}{
		{"behind a proxy", config.Settings{WebBase: "https://films.example.org"}, ""},
		{"own certificate", config.Settings{TLSCert: "cert.pem", WebBase: "https://films.example.org"}, "https://films.example.org"},
		{"own URL", config.Settings{TLSCert: "cert.pem", WebBase: "https://films.example.org", NodeURL: "https://a.example.org"}, "https://a.example.org"},
		{"default URL", config.Settings{TLSCert: "cert.pem", WebBase: "http://localhost:8000"}, ""},
	} {
		if got := Announcement(&c.s).URL; got != c.want {
			t.Errorf("%s: the node announces the URL %q, want %q", c.name, got, c.want)
		}
	}
}

func TestOnlyAReachableNodeIsAnnounced(t *testing.T) {
	for host, want := range map[string]bool{"0.0.0.0": true, "192.168.1.5": true, "127.0.0.1": false, "::1": false, "localhost": false} {
		s, _, _ := config.Parse(map[string]string{"SERVER_HOST": host}, nil, nil)
		if got := newAnnouncer(&s, "", slog.New(slog.DiscardHandler)) != nil; got != want {
			t.Errorf("SERVER_HOST=%s: announced is %v, want %v", host, got, want)
		}
	}
}
