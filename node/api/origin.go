package api

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/node/api/internal/addresses"
)

// origins knows the addresses of clients, and those at which they reach this node.
type origins struct {
	proxies     addresses.Proxies
	members     func() []Member
	automatic   HTTPS
	shared      func() *sharedState
	leader      func() *leaderState
	nodeOrigins sync.Map // set of origins of nodes of the cluster; isNodeOrigin remembers here each origin that it has accepted

	publicHTTPLogins bool // as in Options
}

// BrowserOrigin returns the origin of a URL in the form that browsers send in the Origin header. For
// example, it turns HTTP://Kino.Müller.example:80 into http://kino.xn--mller-kva.example, and
// http://127.1 into http://127.0.0.1. It returns a text that is no URL with a host unchanged.
func BrowserOrigin(address string) string { return addresses.BrowserOrigin(address) }

// isOwnOrigin reports whether the request comes from a page of this server: its origin is WebBase,
// the host that the request was sent to, or the configured address of this node.
func (o *origins) isOwnOrigin(q *request) bool {
	origin, ok := q.singleHeader("Origin")
	if !ok || origin == "" {
		return false
	}
	if c, ok := q.forwardedClient(); ok && origin == c.origin {
		return true
	}
	return origin == o.shared().WebBase || origin == q.origin(string(q.Host())) || origin == o.askedOrigin(q) || origin == o.configuredOrigin()
}

// isNodeOrigin reports whether an origin belongs to a node of the cluster. It remembers each origin
// that it has accepted, because web pages from a node stay open in browsers when the node is gone.
// If another computer gets the same address later, its pages can read only responses to requests
// without cookies.
func (o *origins) isNodeOrigin(origin string) bool {
	if _, known := o.nodeOrigins.Load(origin); known {
		return true
	}
	hasOrigin := func(m Member) bool { return BrowserOrigin(m.URL) == origin }
	if origin == "" || (!slices.ContainsFunc(o.members(), hasOrigin) && !slices.Contains(o.automatic.Origins(), origin)) {
		return false
	}
	o.nodeOrigins.Store(origin, true)
	return true
}

// origin returns the origin of a page that the client has loaded from this host.
func (q *request) origin(host string) string {
	if q.https {
		return BrowserOrigin("https://" + host)
	}
	return BrowserOrigin("http://" + host)
}

// site returns the site of the node that the client has asked; "" = this node's own.
func (q *request) site() string {
	if c, ok := q.forwardedClient(); c.site != "" {
		return c.site
	} else if ok {
		for _, m := range q.members() {
			if m.URL == c.nodeURL && m.State != "gone" {
				return m.Site
			}
		}
	}
	return ""
}

// servingNodes returns the URLs of the nodes that can send a file to the client. The first one is
// the node that the client asked, with the origin from clientOrigin. If that is an HTTPS URL, the list
// contains no nodes without HTTPS, because a web page with HTTPS cannot use them. It contains no nodes of
// other sites: their addresses may belong to any device in the client's house.
func (o *origins) servingNodes(q *request) []string {
	nodes := o.members()
	askedURL := nodes[0].URL
	if c, ok := q.forwardedClient(); ok {
		askedURL = c.nodeURL
	}
	urls, site := []string{o.clientOrigin(q)}, cmp.Or(q.site(), nodes[0].Site)
	for _, m := range nodes {
		if m.Site != site {
			continue
		}
		url := o.nodeURL(m, urls[0])
		if m.URL != askedURL && m.State != "draining" && m.State != "gone" && (!strings.HasPrefix(urls[0], "https:") || strings.HasPrefix(url, "https:")) {
			urls = append(urls, url)
		}
	}
	return urls
}

// nodeURL returns where a page with this origin reaches a node. The name of a node needs the internet and leads to a private address,
// so only a page at such a name gets it.
func (o *origins) nodeURL(m Member, page string) string {
	if !strings.HasPrefix(m.URL, "https:") && slices.Contains(o.automatic.Origins(), page) {
		return cmp.Or(o.automatic.OriginOf(m.Site, m.URL), m.URL)
	}
	return m.URL
}

func (o *origins) linkURL(token string) string { return o.shared().WebBase + "/api/public/" + token }

// exposedHeaders are the response headers that web pages of other nodes and of the configured
// origins may read (CORS), in addition to those that browsers always let them read.
const exposedHeaders = "Content-Range, Accept-Ranges, Content-Length, ETag, Retry-After, X-Request-Id, Converted-By, Stream-Start, Window-End, Held-For, " +
	"Subtitle-Timing, Location, Tus-Resumable, Tus-Version, Tus-Extension, Tus-Max-Size, Upload-Expires, Upload-Length, Upload-Offset"

// handleCORS allows web pages of the configured origins and of other nodes to read the response. It
// returns true if it has already responded to the request, because that was a CORS preflight
// request.
func (o *origins) handleCORS(q *request) bool {
	if p := q.route.protocol; p != nil && p.AnyOrigin {
		return allowAnyOrigin(q)
	}
	origin, ok := q.singleHeader("Origin")
	configured := o.shared().corsOrigins[origin]
	if !ok || (!configured && !o.isNodeOrigin(origin)) {
		return false
	}
	h := &q.Response.Header
	h.Set("Access-Control-Allow-Origin", origin)
	if configured {
		h.Set("Access-Control-Allow-Credentials", "true")
	}
	h.Set("Access-Control-Expose-Headers", exposedHeaders)
	if !q.IsOptions() || len(q.Request.Header.Peek("Access-Control-Request-Method")) == 0 {
		return false
	}
	h.Set("Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, PATCH, DELETE")
	h.Set("Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key, "+
		"If-Match, If-Modified-Since, If-None-Match, If-Range, If-Unmodified-Since, Last-Event-ID, Range, "+
		"Tus-Resumable, Upload-Checksums, Upload-Length, Upload-Metadata, Upload-Offset, X-HTTP-Method-Override")
	h.Set("Access-Control-Max-Age", "600")
	q.SetStatusCode(204)
	return true
}

// allowAnyOrigin does what handleCORS does, for all web pages and without cookies.
func allowAnyOrigin(q *request) bool {
	h := &q.Response.Header
	h.Set("Access-Control-Allow-Origin", "*")
	h.Set("Access-Control-Expose-Headers", "*")
	q.allowOtherOrigins()
	if !q.IsOptions() {
		return false
	}
	h.Set("Access-Control-Allow-Methods", "GET, HEAD, POST, DELETE")
	h.SetBytesV("Access-Control-Allow-Headers", q.Request.Header.Peek("Access-Control-Request-Headers"))
	h.Set("Access-Control-Max-Age", "600")
	q.SetStatusCode(204)
	return true
}
