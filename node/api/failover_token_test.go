package api_test

import (
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

// With a failover token, a page of the web app can continue at another node, which does not get the
// page's cookies. The page gets this token only with its refresh cookie, and not with an access
// token or another failover token.
func TestFailoverToken(t *testing.T) {
	srv := newTestServer(t)
	own := "http://" + srv.Addr
	a, cookies := loginFromPage(srv, own, nil)
	request := apitest.Call{Method: "POST", Path: "/api/auth/pass", Header: cookies.Clone()}
	srv.WantError(403, "forbidden", request)
	request.Header.Set("Origin", "http://evil.test")
	srv.WantError(403, "forbidden", request)
	request.Header.Set("Origin", own)
	pass := apitest.Decode[struct {
		AccessToken string `json:"access_token"`
		ExpiresIn   int    `json:"expires_in"`
	}](t, srv.WantStatus(200, request))
	page := http.Header{"Origin": {own}}
	srv.WantError(401, "unauthenticated", apitest.Call{Method: request.Method, Path: request.Path, Header: page.Clone()})
	for _, token := range []string{pass.AccessToken, apitest.Decode[apitest.Login](t, a).AccessToken} {
		srv.WantError(401, "unauthenticated", apitest.Call{Method: request.Method, Path: request.Path, Token: token, Header: page.Clone()})
		srv.WantError(401, "unauthenticated",
			apitest.Call{Method: request.Method, Path: request.Path, Header: http.Header{"Origin": {own}, "Cookie": {"tp=" + token}}})
	}

	srv.Clock.Advance(15*time.Minute + time.Second)
	srv.WantError(401, "token_expired", request)
	renewed := http.Header{"Origin": {own}}
	for _, c := range srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Header: request.Header}).Cookies() {
		renewed.Add("Cookie", c.Name+"="+c.Value)
	}
	request.Header = renewed
	srv.WantStatus(200, request)

	other := srv.AnotherNode()
	srv.Clock.Advance(time.Duration(pass.ExpiresIn)*time.Second - 16*time.Minute)
	other.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: pass.AccessToken})
	other.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/folders", Body: map[string]any{"name": "x"}, Token: pass.AccessToken, Header: page.Clone()})
	// the request for a failover token has not used up the refresh token
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Header: request.Header})
	other.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: pass.AccessToken})
	other.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: pass.AccessToken})
	srv.WantError(401, "session_revoked", request)
}

// When the node that served a page of the web app is gone, the page continues at another node. The
// page's Content-Security-Policy allows requests to the other nodes. CORS lets the page read the
// responses, even after the cluster has forgotten the node that is gone.
func TestCORSForOtherNodes(t *testing.T) {
	const page = "http://10.0.0.2:8000"
	var forgotten atomic.Bool
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Web = app
		o.Members = func() []api.Member {
			list := []api.Member{{URL: "http://10.0.0.1:8000", State: "alive"}, {URL: page, State: "gone"}}
			if forgotten.Load() {
				return list[:1]
			}
			return list
		}
	})
	a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/folder/5"})
	want := "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self' blob:; media-src 'self' blob: " + page +
		"; connect-src 'self' " + page + "; img-src 'self' data: blob:; style-src 'self'; object-src 'none'; base-uri 'none'; frame-ancestors 'none'"
	if got := a.Header.Get("Content-Security-Policy"); got != want {
		t.Errorf("the Content-Security-Policy is\n%s, want\n%s", got, want)
	}
	get := func(origin string) string {
		h := srv.Do(apitest.Call{Method: "GET", Path: "/health", Header: http.Header{"Origin": {origin}}}).Header
		if h.Get("Access-Control-Allow-Credentials") != "" {
			t.Errorf("web pages of %s may read responses to requests with cookies", origin)
		}
		return h.Get("Access-Control-Allow-Origin")
	}
	for range 2 {
		if got := get(page); got != page {
			t.Errorf("pages of another node cannot read the response: Access-Control-Allow-Origin is %q", got)
		}
		if got := get("http://10.0.0.3:8000"); got != "" {
			t.Errorf("pages of an unknown server can read the response: Access-Control-Allow-Origin is %q", got)
		}
		forgotten.Store(true)
	}
}
