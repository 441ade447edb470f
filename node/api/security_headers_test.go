package api_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// checkHeaders checks the security headers of a response. testServer.do calls checkHeaders for
// every response that it reads.
func checkHeaders(t *testing.T, a response) {
	t.Helper()
	h, path := a.Header, a.Request.URL.Path
	want := map[string]string{
		"X-Content-Type-Options": "nosniff",
		"Referrer-Policy":        "no-referrer",
		"Vary":                   "Authorization, Cookie, Origin",
		"Server":                 "",
		"X-Powered-By":           "",
	}
	// A file may come from a malicious sender, so browsers must not run it as a page.
	link := strings.HasPrefix(path, "/api/public/") || strings.HasPrefix(path, "/api/stream/s/")
	page := (link || path == "/app") && strings.HasPrefix(h.Get("Content-Type"), "text/html") // true for the server's own web pages without scripts, such as that of a public link
	bytes := !page && slices.Contains([]int{200, 206, 304}, a.StatusCode) && !strings.HasPrefix(h.Get("Content-Type"), "application/json") &&
		(link && a.Request.Method != "POST" || strings.HasPrefix(path, "/api/stream/") || strings.HasPrefix(path, "/api/download/") || strings.Contains(path, "/converted/") || strings.Contains(path, "/previews/") || strings.Contains(path, "/picture") || strings.HasPrefix(path, "/api/thumbnail/") || strings.Contains(path, "/subtitles/"))
	frames := "'none'"
	if path == "/auth" && strings.HasPrefix(h.Get("Content-Type"), "text/html") {
		frames = "https://web.telegram.org"
	}
	csp, kind := h.Get("Content-Security-Policy"), h.Get("Content-Type")
	switch {
	case bytes && a.StatusCode == 304 && strings.HasPrefix(csp, "sandbox"): // TestConditionalRequests checks the Content-Security-Policy of responses with status 304
	case bytes && (strings.HasPrefix(kind, "video/") || strings.HasPrefix(kind, "audio/")):
		want["Content-Security-Policy"] = "sandbox allow-same-origin; default-src 'none'; media-src 'self'"
	case bytes:
		want["Content-Security-Policy"] = "sandbox; default-src 'none'"
	case page:
		if !strings.HasPrefix(csp, "default-src 'none';") || !strings.HasSuffix(csp, "frame-ancestors 'none'") || strings.Contains(csp, "script-src") {
			t.Errorf("%s: the page of a public link may run scripts or be framed: %q", path, csp)
		}
	case !strings.HasPrefix(csp, "default-src 'self'; script-src 'self' 'wasm-unsafe-eval';"),
		!strings.HasSuffix(csp, "; object-src 'none'; base-uri 'none'; frame-ancestors "+frames), strings.Contains(csp, "unsafe-inline"):
		t.Errorf("%s %s, status %d: wrong Content-Security-Policy %q", a.Request.Method, path, a.StatusCode, csp)
	}
	if !link && !strings.Contains(a.Request.URL.RawQuery, "tpt") { // web pages of other nodes may load files by tickets and public links
		want["Cross-Origin-Resource-Policy"] = "same-origin"
	}
	static := path == "/openapi.json" || strings.HasPrefix(path, "/assets/") && a.StatusCode == 200
	if h.Get("Content-Type") == "application/json" && !static {
		want["Cache-Control"] = "no-store"
	}
	if a.StatusCode == 401 {
		want["Www-Authenticate"] = "Bearer"
	}
	for name, v := range want {
		if got := h.Get(name); got != v {
			t.Errorf("%s %s, status %d: header %s is %q, want %q", a.Request.Method, path, a.StatusCode, name, got, v)
		}
	}
	needs := []string{"X-Request-Id", map[int]string{200: "Cache-Control", 206: "Cache-Control", 304: "Etag", 405: "Allow", 416: "Content-Range", 429: "Retry-After", 503: "Retry-After"}[a.StatusCode]}
	for _, name := range needs {
		if name != "" && h.Get(name) == "" {
			t.Errorf("%s %s, status %d: header %s is missing", a.Request.Method, path, a.StatusCode, name)
		}
	}
}

// Tests the security headers of every route with and without a login, and with IDs that exist, do
// not exist or are invalid.
func TestHeaders(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.Limits.Off = true; o.Web = app })
	f := srv.add(srv.ada, teleplay.File{Size: 10, Name: "page.html", MIME: "text/html"})
	must(t, srv.db.SetThumb(t.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
	seen := map[int]bool{}
	ask := func(method, path string, header http.Header) {
		for _, token := range []string{"", srv.login(srv.ada).AccessToken} {
			a := srv.raw(call{method: method, path: path, token: token, header: header.Clone()})
			_ = a.Body.Close() // the response body is not read, because event streams have no end
			checkHeaders(t, a)
			seen[a.StatusCode] = true
		}
	}
	for _, r := range api.Routes() {
		method, path, _ := strings.Cut(strings.ReplaceAll(r, "{name}", "film.mp4"), " ")
		for _, id := range []string{"2147483000", "x", itoa(f.ID)} {
			if method == "GET" || method == "HEAD" || id != itoa(f.ID) { // requests with other methods could delete the file f
				ask(method, strings.ReplaceAll(path, "{id}", id), nil)
			}
		}
		ask("TRACE", path, nil)
		ask("OPTIONS", path, nil)
	}
	for _, path := range []string{"/", "/login", "/favicon.svg", "/assets/app-1a2b3c.js", "/assets/gone.js", "/api/nope", "/%2e%2e/etc/passwd"} {
		for _, method := range []string{"GET", "HEAD", "POST", "DELETE", "OPTIONS", "TRACE"} {
			ask(method, path, nil)
		}
	}
	for name, v := range map[string]string{"Range": "bytes=0-1", "range": "bytes=10-", "If-None-Match": "*", "If-Match": `"other"`} {
		for _, path := range []string{"/api/stream/%d", "/api/stream/%d/x.html", "/api/download/%d", "/api/thumbnail/%d"} {
			ask("GET", fmt.Sprintf(path, f.ID), http.Header{http.CanonicalHeaderKey(name): {v}})
		}
	}
	for _, status := range []int{200, 204, 206, 304, 401, 404, 405, 412, 416, 422} {
		if !seen[status] {
			t.Errorf("no request of this test got status %d, so the headers of such a response were not checked", status)
		}
	}
	trace := srv.do(call{method: http.MethodTrace, path: "/", header: http.Header{"Cookie": {"tp=secret"}}})
	if trace.StatusCode != 405 || strings.Contains(string(trace.body), "secret") {
		t.Errorf("TRACE: want status 405 and no cookie in the response, got status %d: %s", trace.StatusCode, trace.body)
	}
}

func TestCORS(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.CORSOrigins = []string{"http://other.test"} })
	for origin, ok := range map[string]bool{"http://films.test": true, "http://other.test": true, "http://evil.test": false, "https://other.test": false, "http://other.test.evil.test": false, "null": false} {
		a := srv.do(call{method: "GET", path: "/health", header: http.Header{"Origin": {origin}}})
		got := a.Header.Get("Access-Control-Allow-Origin")
		if (got == origin) != ok || (got != "" && got != origin) {
			t.Errorf("request from a page of %s: wrong Access-Control-Allow-Origin %q", origin, got)
		}
		p := srv.do(call{method: "OPTIONS", path: "/api/files", header: http.Header{"Origin": {origin}, "Access-Control-Request-Method": {"GET"}, "Access-Control-Request-Headers": {"authorization"}}})
		if (p.Header.Get("Access-Control-Allow-Headers") != "") != ok {
			t.Errorf("preflight request from a page of %s: wrong response headers %v", origin, p.Header)
		}
		if ok && p.StatusCode != 204 {
			t.Errorf("preflight request: got status %d, want 204", p.StatusCode)
		}
	}
}
