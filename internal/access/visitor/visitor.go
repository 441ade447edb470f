// Package visitor finds out from where somebody wants to log in, and whether others on the internet could read the login.
package visitor

import (
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// ErrUnencrypted refuses a new login by plain HTTP from the internet.
var ErrUnencrypted = teleplay.Fail(teleplay.ErrDenied, "https_required",
	"This connection is not encrypted, so others on the internet could read your login. Open TelePlay with https://, at home, or through a VPN. "+
		"The owner of the server can set up HTTPS, or allow such logins with PUBLIC_HTTP_LOGINS=on.")

// ProxyHeaders are the request headers that proxies add. A request with one of them has come through a proxy.
var ProxyHeaders = []string{"X-Forwarded-For", "X-Forwarded-Proto", "X-Forwarded-Host", "X-Real-Ip", "Forwarded", "Via"}

// Request is what the node that a client has connected to knows about its request.
type Request struct {
	Client netip.Addr                 // as far as trusted proxies tell it
	Named  bool                       // true = a trusted proxy has named Client
	TLS    bool                       // of the connection to this node
	Header func(name string) []string // returns all lines of a header
	// Own returns the addresses of this machine; nil = the system is asked.
	Own func() ([]net.Addr, error)
}

// Network returns where the client is.
func (r Request) Network() teleplay.Network {
	proxied := slices.ContainsFunc(ProxyHeaders, func(name string) bool { return len(r.Header(name)) > 0 })
	switch {
	case proxied && !r.Named:
		return teleplay.UnknownNetwork
	case r.isPublic(r.Client):
		return teleplay.PublicNetwork
	}
	return teleplay.HomeNetwork
}

// UsesHTTPS believes X-Forwarded-Proto from any sender, because a client that lies only harms itself. The Host header proves nothing.
func (r Request) UsesHTTPS() bool {
	return r.TLS || slices.Contains(r.values("X-Forwarded-Proto"), "https")
}

// IsUnencrypted reports whether the request has crossed the internet by plain HTTP.
func (r Request) IsUnencrypted() bool {
	if r.UsesHTTPS() {
		return false
	}
	// A proxy that is not trusted counts as the client, unless it says itself that a public address has used plain HTTP.
	return r.isPublic(r.Client) || (!r.Named && slices.Contains(r.values("X-Forwarded-Proto"), "http") && r.isPublic(r.LastHop()))
}

// LastHop returns the address from which the nearest proxy says that it has got the request, or the zero Addr.
func (r Request) LastHop() netip.Addr {
	var last netip.Addr
	if hops := append(r.values("X-Real-Ip"), r.values("X-Forwarded-For")...); len(hops) > 0 {
		last, _ = netip.ParseAddr(hops[len(hops)-1])
	}
	return last
}

// values returns the elements of a header's lists, in lower case.
func (r Request) values(name string) []string {
	return strings.FieldsFunc(strings.ToLower(strings.Join(r.Header(name), ",")), func(c rune) bool { return c == ',' || c == ' ' || c == '\t' })
}

// sharedRange has the addresses of VPNs such as Tailscale. The internet does not route them.
var sharedRange = netip.MustParsePrefix("100.64.0.0/10")

// isPublic reports whether an address is outside the home and its VPNs. With IPv6, the devices at home have
// global addresses in the same /64 network as this machine.
func (r Request) isPublic(a netip.Addr) bool {
	a = a.Unmap().WithZone("")
	if !a.IsGlobalUnicast() || a.IsPrivate() || sharedRange.Contains(a) {
		return false
	}
	if a.Is4() {
		return true
	}
	if r.Own == nil {
		r.Own = net.InterfaceAddrs
	}
	own, _ := r.Own() // without them, the address counts as public
	return !slices.ContainsFunc(own, func(o net.Addr) bool {
		p, err := netip.ParsePrefix(o.String())
		return err == nil && netip.PrefixFrom(a, 64).Contains(p.Addr())
	})
}
