package api_test

import (
	"fmt"
	"net/http"
	"net/netip"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// loginFromPage logs Ada in like a web page with this origin. It returns the response, and a
// request header with the cookies that the response has set.
func loginFromPage(srv *apitest.Server, origin string, more http.Header) (apitest.Response, http.Header) {
	srv.T.Helper()
	h := http.Header{}
	if origin != "" {
		h.Set("Origin", origin)
	}
	for k, v := range more {
		h[k] = v
	}
	a := srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}, Header: h})
	cookies := http.Header{}
	for _, c := range a.Cookies() {
		cookies.Add("Cookie", c.Name+"="+c.Value)
	}
	return a, cookies
}

func TestCookiesOnPlainHTTP(t *testing.T) {
	srv := newTestServer(t)
	for _, origin := range []string{"http://" + srv.Addr, "http://films.test"} {
		a, cookies := loginFromPage(srv, origin, nil)
		if n := len(a.Cookies()); n != 2 {
			t.Fatalf("login from %s: got %d cookies, want 2", origin, n)
		}
		for _, c := range a.Cookies() {
			want := map[string]string{"tp": "/", "tpr": "/api/auth"}[c.Name]
			if want == "" || c.Path != want || c.Secure || !c.HttpOnly || c.SameSite != http.SameSiteStrictMode || c.MaxAge <= 0 {
				t.Errorf("the login cookie %s has wrong attributes", c)
			}
		}
		srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Header: cookies})
	}
	for _, origin := range []string{"", "http://evil.test", "https://" + srv.Addr, "null"} {
		if a, _ := loginFromPage(srv, origin, nil); len(a.Cookies()) != 0 {
			t.Errorf("a page with origin %q got cookies", origin)
		}
	}
}

func TestCookiesOverTLS(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.WebBase = "https://films.test"
		o.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	})
	proxied := http.Header{"X-Forwarded-Proto": {"https"}, "X-Forwarded-For": {"203.0.113.7"}}
	a, cookies := loginFromPage(srv, "https://films.test", proxied)
	if n := len(a.Cookies()); n != 2 {
		t.Fatalf("a login over HTTPS set %d cookies, want 2", n)
	}
	for _, c := range a.Cookies() {
		want := map[string]string{"__Host-tp": "/", "__Secure-tpr": "/api/auth"}[c.Name]
		if want == "" || c.Path != want || !c.Secure || !c.HttpOnly || c.SameSite != http.SameSiteStrictMode || c.Domain != "" {
			t.Errorf("the login cookie %s has wrong attributes", c)
		}
	}
	if a.Header.Get("Strict-Transport-Security") != "" {
		t.Error(
			"the response for a host with a port has the header Strict-Transport-Security, want none, because browsers would then use HTTPS for all ports of the host")
	}
	request := apitest.Call{Method: "GET", Path: "/api/auth/me", Header: cookies}
	srv.WantError(401, "unauthenticated", request) // over plain HTTP, the server does not accept the login cookie that it has set over HTTPS
	for k, v := range proxied {
		request.Header[k] = v
	}
	srv.WantStatus(200, request)
}

// If WEB_BASE_URL is an HTTPS address, login cookies for this address have the attribute Secure,
// even if the HTTPS proxy is not in TRUSTED_PROXIES.
func TestCookiesBehindUntrustedProxy(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.WebBase = "https://films.test" })
	a := srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/web-link", Host: "films.test",
		Body: map[string]any{"key": srv.Key(srv.Ada)}, Header: http.Header{"Origin": {"https://films.test"}}})
	if len(a.Cookies()) != 2 {
		t.Fatalf("a login at the HTTPS address of WEB_BASE_URL set the cookies %v, want 2", a.Cookies())
	}
	cookies := http.Header{}
	for _, c := range a.Cookies() {
		if !c.Secure || !strings.HasPrefix(c.Name, "__") {
			t.Errorf("cookie %s is not Secure or has no prefix", c)
		}
		cookies.Add("Cookie", c.Name+"="+c.Value)
	}
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Host: "films.test", Header: cookies})
	// The same node also has a plain HTTP address on the home network. Login cookies for that
	// address do not have the attribute Secure.
	if a, _ := loginFromPage(srv, "http://"+srv.Addr, nil); len(a.Cookies()) != 2 || a.Cookies()[0].Secure {
		t.Errorf("a login over plain HTTP set the wrong cookies %v", a.Cookies())
	}
}

// A request that a cookie authenticates may change something only if it comes from a page of this
// server.
func TestOriginOfUnsafeMethods(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.CORSOrigins = []string{"http://other.test"} })
	_, cookies := loginFromPage(srv, "http://"+srv.Addr, nil)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	for _, row := range []struct {
		method, path string
		body         any
	}{
		{"PATCH", fmt.Sprintf("/api/files/%d", f.ID), map[string]any{"file_name": "New.mp4"}},
		{"PUT", fmt.Sprintf("/api/files/%d/progress", f.ID), map[string]any{"position": 1}},
		{"POST", fmt.Sprintf("/api/files/%d/progress", f.ID), map[string]any{"position": 1}},
		{"POST", "/api/tv/progress", map[string]any{"file_id": f.ID, "position": 1}},
		{"DELETE", fmt.Sprintf("/api/files/%d", f.ID), nil},
		{"POST", "/api/folders", map[string]any{"name": "x"}},
		{"POST", "/api/auth/logout", nil},
	} {
		for _, origin := range []string{"", "null", "http://evil.test", "http://other.test", "https://" + srv.Addr, "http://films.test.evil.test"} {
			h := cookies.Clone()
			if origin != "" {
				h.Set("Origin", origin)
			}
			srv.WantError(403, "forbidden", apitest.Call{Method: row.method, Path: row.path, Body: row.body, Header: h})
		}
	}
	h := cookies.Clone()
	h.Set("Origin", "http://films.test")
	srv.WantStatus(200, apitest.Call{Method: "PATCH", Path: fmt.Sprintf("/api/files/%d", f.ID), Body: map[string]any{"file_name": "New.mp4"}, Header: h})
	a := srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Header: h})
	for _, c := range a.Cookies() {
		if c.Value != "" || c.MaxAge > 0 {
			t.Errorf("logout did not delete cookie %s", c)
		}
	}
	srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Header: cookies})
}

// A request for a stream needs only one valid credential, a token or a cookie. On other routes, an
// invalid token is an error even with a valid cookie.
func TestInvalidTokenWithCookie(t *testing.T) {
	srv := newTestServer(t)
	_, cookies := loginFromPage(srv, "http://"+srv.Addr, nil)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: "dead.dead.dead", Header: cookies})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: "dead.dead.dead", Header: cookies})
	live := srv.Login(srv.Ada).AccessToken
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: live, Header: http.Header{"Cookie": {"tp=dead"}}})
}
