package network

import (
	"net"
	"net/netip"
	"testing"
)

func TestWhichInterfacesAreVPNs(t *testing.T) {
	const cable, tunnel = net.FlagUp | net.FlagBroadcast, net.FlagUp | net.FlagPointToPoint
	for _, c := range []struct {
		name, address string
		flags         net.Flags
		want          bool
	}{
		{"tailscale0", "100.101.1.2", tunnel, true}, {"wg0", "10.9.0.1", tunnel, true}, {"ztabc", "10.147.1.2", cable, true},
		{"Tailscale", "100.101.1.2", net.FlagUp | net.FlagRunning, true}, {"ZeroTier One [8056]", "10.147.1.2", cable, true},
		{"Cellular", "100.70.1.2", net.FlagUp, false}, {"lo", "10.0.0.1", net.FlagUp | net.FlagLoopback, false},
		{"eth0", "192.168.1.2", cable, false}, {"eth0", "100.70.1.2", cable, false}, {"ppp0", "100.70.1.2", tunnel, false},
		{"wg0", "10.9.0.1", net.FlagPointToPoint, false}, {"utun0", "fe80::1", tunnel, false},
	} {
		if isVPN(net.Interface{Name: c.name, Flags: c.flags}, netip.MustParseAddr(c.address)) != c.want {
			t.Errorf("wrong answer for %+v", c)
		}
	}
}
