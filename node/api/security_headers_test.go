package api_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// Tests the security headers of every route with and without a login, and with IDs that exist, do
// not exist or are invalid.
func TestHeaders(t *testing.T) {
	srv := newTestServer(t, forAllRoutes, func(o *apitest.Options) { o.Web = app })
	f := srv.Add(srv.Ada, teleplay.File{Size: 10, Name: "page.html", MIME: "text/html"})
	check.OK(t, srv.DB.SetThumb(t.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
	seen, ada := map[int]bool{}, srv.Login(srv.Ada).AccessToken
	ask := func(method, path string, header http.Header) {
		for _, token := range []string{"", ada} {
			a := srv.Raw(apitest.Call{Method: method, Path: path, Token: token, Header: header.Clone()})
			a.Discard()
			apitest.CheckHeaders(t, a)
			seen[a.StatusCode] = true
		}
		if endsLogins(path) && method == "POST" {
			ada = srv.Login(srv.Ada).AccessToken
		}
	}
	for _, r := range api.Routes() {
		method, path, _ := strings.Cut(strings.ReplaceAll(r, "{name}", "film.mp4"), " ")
		for _, id := range []string{"2147483000", "x", apitest.Itoa(f.ID)} {
			if method == "GET" || method == "HEAD" || id != apitest.Itoa(f.ID) { // requests with other methods could delete the file f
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
	trace := srv.Do(apitest.Call{Method: http.MethodTrace, Path: "/", Header: http.Header{"Cookie": {"tp=secret"}}})
	if trace.StatusCode != 405 || strings.Contains(string(trace.Bytes), "secret") {
		t.Errorf("TRACE: want status 405 and no cookie in the response, got status %d: %s", trace.StatusCode, trace.Bytes)
	}
}

func TestCORS(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.CORSOrigins = []string{"http://other.test"} })
	for origin, ok := range map[string]bool{"http://films.test": true, "http://other.test": true,
		"http://evil.test": false, "https://other.test": false, "http://other.test.evil.test": false, "null": false} {
		a := srv.Do(apitest.Call{Method: "GET", Path: "/health", Header: http.Header{"Origin": {origin}}})
		got := a.Header.Get("Access-Control-Allow-Origin")
		if (got == origin) != ok || (got != "" && got != origin) {
			t.Errorf("request from a page of %s: wrong Access-Control-Allow-Origin %q", origin, got)
		}
		p := srv.Do(apitest.Call{Method: "OPTIONS", Path: "/api/files",
			Header: http.Header{"Origin": {origin}, "Access-Control-Request-Method": {"GET"}, "Access-Control-Request-Headers": {"authorization"}}})
		if (p.Header.Get("Access-Control-Allow-Headers") != "") != ok {
			t.Errorf("preflight request from a page of %s: wrong response headers %v", origin, p.Header)
		}
		if ok && p.StatusCode != 204 {
			t.Errorf("preflight request: got status %d, want 204", p.StatusCode)
		}
	}
}
