package api

import (
	"net"
	"slices"
)

// setSecurityHeaders sets the response headers that do not depend on the route. A handler may
// replace some of them.
func (a *API) setSecurityHeaders(q *request) {
	h := &q.Response.Header
	h.Set("X-Request-Id", q.id)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Content-Security-Policy", a.csp)
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	// Browsers apply Strict-Transport-Security to all ports of a host name, and another port may serve plain HTTP,
	// for example on a NAS. A node with automatic HTTPS always has such a port.
	if q.https && !hasPort(string(q.Host())) && !slices.Contains(a.o.HTTPS.Origins(), q.origin(string(q.Host()))) {
		h.Set("Strict-Transport-Security", "max-age=31536000")
	}
	h.Set("Vary", "Authorization, Cookie, Origin")
}

func hasPort(host string) bool {
	_, _, err := net.SplitHostPort(host)
	return err == nil
}

// allowOtherOrigins lets web pages of other origins show the response, for example the web app on another node.
func (q *request) allowOtherOrigins() {
	q.Response.Header.Set("Cross-Origin-Resource-Policy", "cross-origin")
}
