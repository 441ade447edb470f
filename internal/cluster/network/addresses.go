// Package network finds the addresses of this machine, and tests the ports between two nodes.
package network

import (
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
)

// Addresses are those of one node. Nodes send them to each other as JSON. Each may be invalid.
type Addresses struct {
	Used  netip.Addr   `json:"used"` // by the other nodes
	Home  netip.Addr   `json:"home"`
	VPN   []netip.Addr `json:"vpn"`
	Fixed bool         `json:"fixed"` // only the operator can change Used
}

// IsVPN reports whether the machine has an address in a VPN.
func (a Addresses) IsVPN(at netip.Addr) bool { return slices.Contains(a.VPN, at) }

// ForOtherHouses returns the address that the node should use with several houses.
func (a Addresses) ForOtherHouses() netip.Addr {
	if a.Fixed || len(a.VPN) == 0 || a.IsVPN(a.Used) {
		return a.Used
	}
	return a.VPN[0]
}

// sharedRange is where Tailscale takes its addresses. They do not count as private.
var sharedRange = netip.MustParsePrefix("100.64.0.0/10")

// VPNAddresses returns the IPv4 addresses that this machine has in VPNs, Tailscale's first.
func VPNAddresses() (list []netip.Addr) {
	all, _ := net.Interfaces() // without them, the operator is asked for the address
	for _, i := range all {
		addresses, _ := i.Addrs()
		for _, a := range addresses {
			switch p, _ := netip.ParsePrefix(a.String()); {
			case !isVPN(i, p.Addr()):
			case sharedRange.Contains(p.Addr()):
				list = slices.Insert(list, 0, p.Addr())
			default:
				list = append(list, p.Addr())
			}
		}
	}
	return list
}

// isVPN knows a tunnel by its flag, or on Windows by having no flag for any kind of network. ZeroTier looks like a cable, and a modem like a tunnel.
func isVPN(i net.Interface, a netip.Addr) bool {
	named := func(prefixes ...string) bool {
		return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(i.Name, p) })
	}
	noKind := i.Flags&^net.FlagRunning == net.FlagUp
	tunnel := ((i.Flags&net.FlagPointToPoint != 0 || noKind) && !named("ppp", "ww", "rmnet", "tunl", "Cellular")) || named("zt", "ZeroTier")
	return tunnel && i.Flags&net.FlagUp != 0 && a.Is4() && (a.IsPrivate() || sharedRange.Contains(a))
}

// SourceFor returns the address from which this machine sends to another one. It sends nothing.
func SourceFor(to netip.AddrPort) (netip.Addr, error) {
	conn, err := net.DialUDP("udp", nil, net.UDPAddrFromAddrPort(to))
	if err != nil {
		return netip.Addr{}, err
	}
	defer conn.Close()
	return conn.LocalAddr().(*net.UDPAddr).AddrPort().Addr().Unmap(), nil
}

// InContainer reports whether this process runs in Docker or Podman.
func InContainer() bool {
	return slices.ContainsFunc([]string{"/.dockerenv", "/run/.containerenv"}, func(path string) bool {
		_, err := os.Stat(path)
		return err == nil
	})
}
