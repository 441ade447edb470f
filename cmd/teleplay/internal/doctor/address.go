package doctor

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptrace"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	api "github.com/teleplay/teleplay/node/api"
)

// checkAddress checks WEB_BASE_URL. If a node is running here, checkAddress connects to this URL as
// browsers do, and also checks the certificate and the reverse proxy.
func (d *doctor) checkAddress(ctx context.Context) {
	base := string(d.settings.WebBase)
	switch {
	case httpcall.IsLocal(base):
		d.warn("address",
			"the bot's links lead to "+base+", which works only on this machine",
			"set WEB_BASE_URL to the address that other devices use for this node")
	case !d.settings.HTTPS():
		d.warn("address",
			base+" does not use HTTPS: others in the same network can read logins and files",
			"use HTTPS, with HTTPS_NAME, TLS_CERT_FILE or a proxy, unless you trust everybody in the network")
	}
	if d.node == nil {
		d.unchecked("address",
			"the connection to "+base+": no node is running here that could respond",
			"start the node and run doctor again")
		return
	}
	seen, direct, err := d.checkProxy(ctx, base)
	if untrusted := (*tls.CertificateVerificationError)(nil); errors.As(err, &untrusted) {
		d.fault("address",
			fmt.Sprintf("browsers do not trust the certificate of %s: %v", base, untrusted.Err),
			"get a certificate for that name from a public authority, like Let's Encrypt")
		return
	}
	if err != nil {
		d.fault("address",
			fmt.Sprintf("the node is running, but it cannot be reached at %s: %v", base, err),
			"set WEB_BASE_URL to the address of the node, or fix the proxy, router or DNS entry for that address")
		return
	}
	d.report(routeFinding(base, seen, direct, d.settings.HTTPS(), string(d.settings.IPHeader)))
}

// checkProxy sends a request to base, which is WEB_BASE_URL, and returns the node's report about
// how the request arrived. direct is true if the request went through no proxy.
func (d *doctor) checkProxy(ctx context.Context, base string) (seen api.ProxyReport, direct bool, err error) {
	var localAddr net.Addr
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(c httptrace.GotConnInfo) { localAddr = c.Conn.LocalAddr() }})
	header := http.Header{}
	header.Set(api.ProxyCheckHeader, api.ProxyCheck([]byte(d.settings.JWTSecret), time.Now()))
	resp, err := httpcall.GetHeaders(ctx, base+"/health", header, 10*time.Second)
	if err != nil {
		return seen, false, errors.Unwrap(err) // without the URL, which the message of checkAddress already contains
	}
	if to := resp.Header.Get("Location"); to != "" {
		return seen, false, fmt.Errorf("the server at this address redirects to %s", to)
	}
	if err := json.Unmarshal([]byte(resp.Header.Get(api.ProxyReportHeader)), &seen); err != nil {
		return seen, false, fmt.Errorf("another server responds at this address, with HTTP status %d", resp.StatusCode)
	}
	return seen, localAddr != nil && localAddr.String() == seen.Peer, nil
}

// routeFinding returns the finding about the way from browsers to the node. It is a problem if
// there is a reverse proxy in between, and the proxy or TRUSTED_PROXIES has wrong settings. ipHeader is
// CLIENT_IP_HEADER.
func routeFinding(base string, seen api.ProxyReport, direct, https bool, ipHeader string) Finding {
	proxy, _, _ := net.SplitHostPort(seen.Peer)
	switch {
	case direct:
		return Finding{"address", StateOK, "the node can be reached at " + base, ""}
	case !seen.Forwarded && ipHeader != "":
		return Finding{"address", StateFault,
			"the proxy at " + proxy + " does not send " + ipHeader +
				", which CLIENT_IP_HEADER names, so all clients share one rate limit",
			"make the proxy send the client's address in " + ipHeader + ", or remove CLIENT_IP_HEADER so that the node reads X-Forwarded-For"}
	case !seen.Forwarded:
		return Finding{"address", StateFault, "the proxy at " + proxy + " does not send the addresses of clients, so all clients share one rate limit",
			"make the proxy send X-Forwarded-For; in nginx: proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for; If it sends another header, name that one in CLIENT_IP_HEADER"}
	case !seen.Trusted:
		bits := 32
		if ip := net.ParseIP(proxy); ip != nil && ip.To4() == nil {
			bits = 128
		}
		return Finding{"address", StateFault, "the proxy at " + proxy + " is not trusted, so all clients share one rate limit",
			fmt.Sprintf("set TRUSTED_PROXIES=%s/%d, or set it to the network of the proxy", proxy, bits)}
	case https && !seen.HTTPS:
		return Finding{"address", StateFault, "the proxy at " + proxy + " does not say that clients use HTTPS, so nobody can log in from outside",
			"make the proxy send X-Forwarded-Proto; in nginx: proxy_set_header X-Forwarded-Proto $scheme;"}
	case api.BrowserOrigin(seen.Origin) != api.BrowserOrigin(base):
		return Finding{"address", StateWarning, "the proxy at " + proxy + " hides the address that clients use, so URLs for players lead to " + seen.Origin,
			"make the proxy keep the Host header; in nginx: proxy_set_header Host $http_host;"}
	}
	text := "the node can be reached at " + base + ", through the proxy at " + proxy + ", which says that this check comes from " + seen.Client
	return Finding{"address", StateOK, text, ""}
}
