package apitest

import (
	"slices"
	"strings"
	"testing"
)

// CheckHeaders checks the security headers of a response. Server.Do calls it for
// every response that it reads.
func CheckHeaders(t *testing.T, a Response) {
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
	// page is true for the server's own web pages without scripts, such as that of a public link
	page := (link || path == "/app") && strings.HasPrefix(h.Get("Content-Type"), "text/html")
	isOfFile := strings.HasPrefix(path, "/api/stream/") || strings.HasPrefix(path, "/api/download/") || strings.HasPrefix(path, "/api/thumbnail/")
	isMadeOfFile := strings.Contains(path, "/converted/") || strings.Contains(path, "/previews/") || strings.Contains(path, "/picture") ||
		strings.Contains(path, "/subtitles/")
	hasContent := slices.Contains([]int{200, 206, 304}, a.StatusCode) && !strings.HasPrefix(h.Get("Content-Type"), "application/json")
	bytes := !page && hasContent && ((link && a.Request.Method != "POST") || isOfFile || isMadeOfFile)
	frames := "'none'"
	if path == "/auth" && strings.HasPrefix(h.Get("Content-Type"), "text/html") {
		frames = "https://web.telegram.org"
	}
	csp, kind := h.Get("Content-Security-Policy"), h.Get("Content-Type")
	switch {
	case bytes && a.StatusCode == 304 && strings.HasPrefix(csp, "sandbox"):
		// TestConditionalRequests checks the Content-Security-Policy of responses with status 304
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
	static := path == "/openapi.json" || (strings.HasPrefix(path, "/assets/") && a.StatusCode == 200)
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
	needs := []string{"X-Request-Id", map[int]string{
		200: "Cache-Control", 206: "Cache-Control", 304: "Etag", 405: "Allow", 416: "Content-Range", 429: "Retry-After", 503: "Retry-After",
	}[a.StatusCode]}
	for _, name := range needs {
		if name != "" && h.Get(name) == "" {
			t.Errorf("%s %s, status %d: header %s is missing", a.Request.Method, path, a.StatusCode, name)
		}
	}
}
