package config

import (
	"cmp"
	"net"
	"net/netip"
	"net/url"

	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/ring"
)

// Addresses returns the addresses of this node.
func (s *Settings) Addresses() network.Addresses {
	a := network.Addresses{Used: netip.Addr(s.ClusterAdvertise), VPN: network.VPNAddresses(), Fixed: s.IsFixed("CLUSTER_ADVERTISE")}
	if bind := netip.AddrPort(s.ClusterBind).Addr(); bind.IsValid() && !bind.IsUnspecified() {
		a.Used, a.Fixed = cmp.Or(a.Used, bind), true
	}
	if own, ok := ring.OwnAddress(); ok {
		a.Used = cmp.Or(a.Used, own)
		if !a.IsVPN(own) {
			a.Home = own
		}
	}
	return a
}

// AddressSettings returns what a node must save so that other nodes reach it at this address, and players still at home.
// For its home address it saves none, so that the router may give it another one.
func (s *Settings) AddressSettings(at netip.Addr) map[string]string {
	return s.addressSettings(s.Addresses(), at)
}

func (s *Settings) addressSettings(own network.Addresses, at netip.Addr) map[string]string {
	values := map[string]string{}
	if !own.Fixed {
		values["CLUSTER_ADVERTISE"] = at.String()
		if at == own.Home {
			values["CLUSTER_ADVERTISE"] = ""
		}
	}
	host, _ := netip.ParseAddr(string(s.Host))
	web, _ := url.Parse(string(s.WebBase)) // Parse has checked it
	outdated := s.hasOutdatedURL(own)
	if outdated {
		values["NODE_URL"] = ""
	}
	switch {
	case s.NodeURL != "" && !outdated, !host.IsUnspecified(), at == own.Home, at.IsLoopback():
	case own.Home.IsValid():
		values["NODE_URL"] = s.Scheme() + "://" + netip.AddrPortFrom(own.Home, s.ServerPort()).String()
	case s.BotToken != "" && !Loopback(net.JoinHostPort(web.Hostname(), "0")): // a container does not see the home network
		values["NODE_URL"] = string(s.WebBase)
	}
	return values
}

// hasOutdatedURL reports whether the saved NODE_URL has a home address that the machine has lost, as in another house.
func (s *Settings) hasOutdatedURL(own network.Addresses) bool {
	u, _ := url.Parse(string(s.NodeURL)) // Parse has checked it
	at, _ := netip.ParseAddr(u.Hostname())
	return at.IsPrivate() && own.Home.IsValid() && at != own.Home && !own.IsVPN(at) && !s.IsFixed("NODE_URL")
}

// SaveClusterAddress saves the AddressSettings, and a new CLUSTER_SECRET if there is none. It returns the settings with
// which the node must restart, and does not change s.
func (s *Settings) SaveClusterAddress(at netip.Addr) (Settings, error) {
	values := s.AddressSettings(at)
	if s.ClusterSecret == "" {
		values["CLUSTER_SECRET"] = NewSecret()
	}
	next, _ := s.With(values) // the new values are valid
	return next, Save(s.SavedPath(), values)
}
