package cluster

import (
	"cmp"
	"log/slog"
	"net/netip"
	"strings"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/ring"
)

// Announcement returns what the node announces to its local network by mDNS, or nil if CLUSTER_BIND is a loopback address.
func Announcement(s *config.Settings) *ring.Announce {
	if !s.Announced() {
		return nil
	}
	a := &ring.Announce{Port: s.ServerPort(), Scheme: s.Scheme()}
	// Only an HTTPS URL is announced. The default WEB_BASE_URL, http://localhost, would send an app to its own device.
	if url := string(cmp.Or(s.NodeURL, s.WebBase)); s.TLSCert != "" && strings.HasPrefix(url, "https://") {
		a.URL = url
	}
	return a
}

// newAnnouncer returns a ring.Ring whose only job is to advertise a standalone node (one without CLUSTER_SECRET) by mDNS, so that apps find the node.
// It returns nil if other machines cannot reach the node. On an error it logs and returns nil, because the node also works without mDNS.
func newAnnouncer(s *config.Settings, version string, log *slog.Logger) *ring.Ring {
	o := ring.Options{
		Bind:      netip.AddrPort(s.ClusterBind),
		Advertise: netip.Addr(s.ClusterAdvertise),
		Name:      s.Name(),
		Build:     version,
		Announce:  Announcement(s),
		Log:       log,
	}
	host, err := netip.ParseAddr(string(s.Host))
	if o.Announce == nil || host.IsLoopback() || s.Host == "localhost" {
		return nil
	}
	if err == nil && !host.IsUnspecified() {
		o.Advertise = host
	}
	var announcer *ring.Ring
	if o.Identity, err = ring.TemporaryIdentity(); err == nil {
		announcer, err = ring.New(o)
	}
	if err != nil {
		log.Warn("cannot announce this node by mDNS", "err", err)
	}
	return announcer
}
