package api

import (
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access/visitor"
	"github.com/teleplay/teleplay/node/api/internal/addresses"
)

// clientAddress returns the IP address of the client. A follower sends it with each request that it forwards.
func (o *origins) clientAddress(q *request) netip.Addr {
	if c, ok := q.forwardedClient(); ok {
		return c.address
	}
	return o.proxies.Client(q.RequestCtx)
}

// clientUsesHTTPS reports whether the client sent its request by HTTPS. This is so if this
// connection uses TLS, if a trusted proxy says so in X-Forwarded-Proto, or if WEB_BASE_URL is an
// https URL and the Host header contains its host. A client can fake the Host header, but then it
// only gets cookies that browsers refuse over plain HTTP.
func (o *origins) clientUsesHTTPS(q *request) bool {
	if c, ok := q.forwardedClient(); ok {
		return c.https
	}
	if base := o.shared().WebBase; q.IsTLS() || (strings.HasPrefix(base, "https:") && BrowserOrigin("https://"+string(q.Host())) == base) {
		return true
	}
	if !o.proxies.Trusts(q.RequestCtx) {
		return false
	}
	proto, _ := q.singleHeader("X-Forwarded-Proto")
	return strings.EqualFold(proto, "https")
}

// clientOrigin returns the origin at which the client reaches this node, for URLs in responses. If a
// page of this server has sent the request, that is the origin of the page. Otherwise it is the host
// that the client has asked, except in two cases, in which it is the configured address of this node:
//   - The request came through a proxy, which may have replaced the host in the Host header. A
//     follower uses its configured address only if that host ends with the follower's own port, or
//     is the configured one without its port.
//   - The client has asked an address that works only on this machine, such as localhost, but the
//     configured address works elsewhere too. By default, nginx asks such an address.
func (o *origins) clientOrigin(q *request) string {
	if c, ok := q.forwardedClient(); ok {
		return c.origin
	}
	if o.isOwnOrigin(q) {
		return string(q.Request.Header.Peek("Origin"))
	}
	asked, own := o.askedOrigin(q), o.configuredOrigin()
	replaced := slices.ContainsFunc(visitor.ProxyHeaders, func(name string) bool { return len(q.Request.Header.Peek(name)) > 0 })
	if local, ok := q.LocalAddr().(*net.TCPAddr); ok && o.leader() == nil {
		replaced = replaced && (strings.HasSuffix(asked, ":"+strconv.Itoa(local.Port)) || strings.HasPrefix(own, asked+":"))
	}
	onlyHere := addresses.IsLocalOrigin(asked)
	if own == "" || (!replaced && !onlyHere) || (addresses.IsLocalOrigin(own) && !(replaced && onlyHere)) {
		return asked
	}
	return own
}

// askedOrigin returns the origin that the client has asked, according to the X-Forwarded-Host header
// of a trusted proxy, or else to the Host header.
func (o *origins) askedOrigin(q *request) string {
	if host, _, _ := strings.Cut(string(q.Request.Header.Peek("X-Forwarded-Host")), ","); host != "" && o.proxies.Trusts(q.RequestCtx) {
		return q.origin(host)
	}
	return q.origin(string(q.Host()))
}

// configuredOrigin returns the address of this node in the settings: WEB_BASE_URL if this node
// leads, and otherwise this node's URL in the list of all nodes.
func (o *origins) configuredOrigin() string {
	if o.leader() == nil {
		return BrowserOrigin(o.members()[0].URL)
	}
	return o.shared().WebBase
}
