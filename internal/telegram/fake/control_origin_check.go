package fake

import (
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// requireLocal accepts only requests whose Host header is localhost or a loopback address, and
// refuses requests from web pages of another origin. Some GET requests change the world, like
// /login, so an image or a link on another page must not reach them. If a person has typed or
// pasted the address, the request comes from no page and is allowed.
func (s *Server) requireLocal(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isLocalHost(r.Host) {
			s.sendError(w, r, teleplay.Fail(teleplay.ErrDenied, "", "the control port accepts only localhost or a loopback address as its host"))
			return
		}
		for _, origin := range r.Header.Values("Origin") {
			if u, err := url.Parse(origin); err != nil || u.Scheme != "http" || u.Host != r.Host {
				s.sendError(w, r, teleplay.Fail(teleplay.ErrDenied, "", "pages of other origins may not use the control port"))
				return
			}
		}
		switch r.Header.Get("Sec-Fetch-Site") { // browsers set the header Sec-Fetch-Site, other programs do not
		case "", "none", "same-origin":
		default:
			s.sendError(w, r, teleplay.Fail(teleplay.ErrDenied, "", "pages of other origins may not use the control port or link to it"))
			return
		}
		w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
		next.ServeHTTP(w, r)
	})
}

// isLocalHost reports whether the value of a Host header names localhost or a loopback address.
func isLocalHost(hostport string) bool {
	host, _, err := net.SplitHostPort(hostport)
	if err != nil {
		host = strings.Trim(hostport, "[]")
	}
	return isLoopback(host)
}

// isLoopback reports whether host is localhost or a loopback address.
func isLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || (err == nil && ip.IsLoopback())
}
