// Package addresses finds the IP address of a client behind proxies, and writes origins as browsers do.
package addresses

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/access/visitor"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

// Proxies are the proxies in front of a node.
type Proxies struct {
	Trusted      []netip.Prefix // their networks
	ClientHeader string         // header in which they send the client's address; "" = they add it to X-Forwarded-For
}

// Client returns the IP address of the client. Behind a trusted proxy, this is the rightmost
// address in X-Forwarded-For that does not belong to a trusted proxy: a client could have invented
// the addresses to the left of it. ClientHeader can name another header.
func (p Proxies) Client(q *fasthttp.RequestCtx) netip.Addr {
	client := connectionAddress(q)
	if !p.contains(client) {
		return client
	}
	if p.ClientHeader != "" {
		value, _ := headers.Single(q, p.ClientHeader)
		if named, err := netip.ParseAddr(value); err == nil {
			return named.Unmap()
		}
		return client
	}
	lines := q.Request.Header.PeekAll("X-Forwarded-For")
	for i := len(lines) - 1; i >= 0; i-- {
		hops := strings.Split(string(lines[i]), ",")
		for j := len(hops) - 1; j >= 0; j-- {
			hop, err := netip.ParseAddr(strings.TrimSpace(hops[j]))
			if err != nil {
				return client
			}
			if client = hop.Unmap(); !p.contains(client) {
				return client
			}
		}
	}
	return client
}

// Visitor describes a request for a login. The result is valid as long as q.
func (p Proxies) Visitor(q *fasthttp.RequestCtx) visitor.Request {
	r := visitor.Request{Client: p.Client(q), TLS: q.IsTLS(), Header: func(name string) (lines []string) {
		for _, line := range q.Request.Header.PeekAll(name) {
			if len(line) > 0 {
				lines = append(lines, string(line))
			}
		}
		return lines
	}}
	// If the first address is another one than that of the client, the client is itself a proxy, such as a tunnel in front of nginx.
	first, _, _ := strings.Cut(string(q.Request.Header.Peek(cmp.Or(p.ClientHeader, "X-Forwarded-For"))), ",")
	named, err := netip.ParseAddr(strings.TrimSpace(first))
	r.Named = p.Trusts(q) && err == nil && named.Unmap() == r.Client
	return r
}

// Trusts reports whether the connection of a request comes from a trusted proxy.
func (p Proxies) Trusts(q *fasthttp.RequestCtx) bool { return p.contains(connectionAddress(q)) }

func (p Proxies) contains(addr netip.Addr) bool {
	return slices.ContainsFunc(p.Trusted, func(network netip.Prefix) bool { return network.Contains(addr) })
}

// connectionAddress returns the IP address at the other end of the connection, or the zero Addr if
// the connection does not use TCP.
func connectionAddress(q *fasthttp.RequestCtx) netip.Addr {
	if t, ok := q.RemoteAddr().(*net.TCPAddr); ok {
		return t.AddrPort().Addr().Unmap()
	}
	return netip.Addr{}
}

// Key returns the text by which rate limits and login codes identify a client: its IPv4
// address, or the /64 network of its IPv6 address, because a home usually has a whole /64 network.
func Key(addr netip.Addr) string {
	if !addr.Is6() {
		return addr.String()
	}
	p, err := addr.WithZone("").Prefix(64)
	if err != nil {
		return addr.String()
	}
	return p.String()
}
