package api_test

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func refreshCall(token string) apitest.Call {
	return apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": token}}
}

func refreshLogin(srv *apitest.Server, token string) apitest.Login {
	srv.T.Helper()
	return apitest.Decode[apitest.Login](srv.T, srv.WantStatus(200, refreshCall(token)))
}

func TestRefreshRotates(t *testing.T) {
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	if !strings.HasPrefix(l.RefreshToken, "tpr1.") {
		t.Fatalf("wrong format of the refresh token %q", l.RefreshToken)
	}
	second := refreshLogin(srv, l.RefreshToken)
	if second.RefreshToken == l.RefreshToken {
		t.Fatal("the token refresh returned the same refresh token again")
	}
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: second.AccessToken})
	// For 30 s, a refresh with the old refresh token returns the same new token again. This is
	// needed after a lost response, or with two open tabs.
	if again := refreshLogin(srv, l.RefreshToken); again.RefreshToken != second.RefreshToken {
		t.Error("two refreshes with the same old refresh token returned different new tokens, want the same new token")
	}
	old := apitest.Decode[apitest.Login](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refreshToken": second.RefreshToken}}))
	// A refresh with any token that was replaced within the last 30 s returns the current refresh
	// token.
	if again := refreshLogin(srv, l.RefreshToken); again.RefreshToken != old.RefreshToken {
		t.Error("a refresh with a token that was replaced twice in the last 30 s returned a wrong refresh token, want the session's current one")
	}
}

func TestConcurrentRefreshes(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	var mu sync.Mutex
	got := map[string]int{}
	var all sync.WaitGroup
	for range 12 {
		all.Go(func() {
			r := refreshLogin(srv, l.RefreshToken)
			mu.Lock()
			defer mu.Unlock()
			got[r.RefreshToken]++
		})
	}
	all.Wait()
	if len(got) != 1 {
		t.Errorf("concurrent refreshes returned %d different tokens, want one", len(got))
	}
}

func TestReusedRefreshTokenEndsSession(t *testing.T) {
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	second := refreshLogin(srv, l.RefreshToken)
	srv.Clock.Advance(31 * time.Second)
	srv.WantError(401, "session_revoked", refreshCall(l.RefreshToken))
	srv.WantError(401, "session_revoked", refreshCall(second.RefreshToken))
	srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: second.AccessToken})
	s, err := srv.DB.Session(t.Context(), l.SessionID)
	check.OK(t, err)
	if s.Revoked.IsZero() {
		t.Error("the API did not end a login session whose old refresh token was used again, want that the session ends")
	}
	messages, err := srv.DB.UnsentReplies(t.Context(), 10)
	if err != nil || len(messages) != 1 || messages[0].Stolen == nil || messages[0].Stolen.ID != l.SessionID || messages[0].Chat != srv.Ada.TelegramID {
		t.Errorf("the bot must tell the user about the stolen token, but will send %+v (error: %v)", messages, err)
	}
}

func TestInvalidRefreshTokens(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Misses = 1000 })
	ada, bob := srv.Login(srv.Ada), srv.Login(srv.Bob)
	part := strings.Split(ada.RefreshToken, ".")
	with := func(i int, s string) string {
		p := append([]string{}, part...)
		p[i] = s
		return strings.Join(p, ".")
	}
	other := strings.Split(bob.RefreshToken, ".")
	for name, token := range map[string]string{
		"garbage":                    "x",
		"dots":                       "....",
		"prefix":                     with(0, "tpr2"),
		"kid":                        with(1, "unknown"),
		"kid with a path":            with(1, "../../etc/passwd"),
		"session of another user":    with(2, other[2]),
		"unknown session":            with(2, "2147483647"),
		"session 0":                  with(2, "0"),
		"session overflow":           with(2, "4294967297"),
		"session with leading zeros": with(2, "0"+part[2]),
		"next generation":            with(3, "2"),
		"generation 0":               with(3, "0"),
		"generation -1":              with(3, "-1"),
		"MAC of another token":       with(4, other[4]),
		"without MAC":                with(4, ""),
		"more":                       ada.RefreshToken + ".x",
		"access token":               ada.AccessToken,
	} {
		if a := srv.Do(refreshCall(token)); a.StatusCode != 401 {
			t.Errorf("invalid refresh token (%s): want status 401, got %d: %s", name, a.StatusCode, a.Bytes)
		}
	}
	srv.WantError(422, "invalid", refreshCall(""))
	refreshLogin(srv, ada.RefreshToken) // the session still works after the attempts with invalid refresh tokens
}

func TestRefreshOfEndedSession(t *testing.T) {
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: l.AccessToken})
	srv.WantError(401, "session_revoked", refreshCall(l.RefreshToken))
	idle := srv.Login(srv.Ada)
	srv.Clock.Advance(90*24*time.Hour + time.Minute)
	srv.WantError(401, "session_revoked", refreshCall(idle.RefreshToken))
}

func TestSessionEndsAfterAYear(t *testing.T) {
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	for range 5 {
		srv.Clock.Advance(72 * 24 * time.Hour)
		l.RefreshToken = refreshLogin(srv, l.RefreshToken).RefreshToken
	}
	srv.Clock.Advance(6 * 24 * time.Hour)
	srv.WantError(401, "session_revoked", refreshCall(l.RefreshToken))
}

func TestRefreshLimitReturnsSameToken(t *testing.T) {
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	token := l.RefreshToken
	for range 30 {
		token = refreshLogin(srv, token).RefreshToken
	}
	if again := refreshLogin(srv, token); again.RefreshToken != token {
		t.Error("the 31st refresh of a login session in a minute returned a new refresh token, want the current token again")
	}
}

// If an address exceeds its rate limit, the server closes the connection of a token refresh without
// a response. Old apps log out at status 429.
func TestRefreshNeverGets429(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Anonymous = 3 })
	l := srv.Login(srv.Ada)
	for range 2 {
		l.RefreshToken = refreshLogin(srv, l.RefreshToken).RefreshToken
	}
	req, err := http.NewRequestWithContext(t.Context(), "POST", "http://"+srv.Addr+"/api/auth/refresh",
		strings.NewReader(`{"refresh_token":"`+l.RefreshToken+`"}`))
	check.OK(t, err)
	if res, err := srv.Client.Do(req); err == nil {
		_ = res.Body.Close()
		t.Errorf("a token refresh beyond the rate limit got status %d, want a closed connection without a response", res.StatusCode)
	}
	srv.Clock.Advance(time.Minute)
	refreshLogin(srv, l.RefreshToken)
}

func TestSecretRotation(t *testing.T) {
	before, after := []byte("the secret of yesterday, thirty-two"), []byte("the secret of tomorrow, thirty-two!")
	srv := newTestServer(t, func(o *apitest.Options) { o.JWTSecret = before })
	l := srv.Login(srv.Ada)
	next := srv.AnotherNode(func(o *apitest.Options) { o.JWTSecret, o.JWTSecretPrevious = after, before })
	next.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	n := refreshLogin(next, l.RefreshToken)
	next.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: n.AccessToken})
	last := srv.AnotherNode(func(o *apitest.Options) { o.JWTSecret = after })
	last.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	last.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: n.AccessToken})
	refreshLogin(last, n.RefreshToken)
}

// A token refresh with the refresh cookie works only from a page of this server, and returns new
// cookies.
func TestRefreshByCookie(t *testing.T) {
	srv := newTestServer(t)
	own := "http://" + srv.Addr
	a := srv.WantStatus(200,
		apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}, Header: http.Header{"Origin": {own}}})
	cookie := ""
	for _, c := range a.Cookies() {
		if c.Name == "tpr" {
			cookie = c.Name + "=" + c.Value
		}
	}
	if cookie == "" {
		t.Fatal("the login returned no refresh cookie")
	}
	request := apitest.Call{Method: "POST", Path: "/api/auth/refresh", Header: http.Header{"Cookie": {cookie}}}
	srv.WantError(403, "forbidden", request)
	request.Header.Set("Origin", "http://evil.test")
	srv.WantError(403, "forbidden", request)
	request.Header.Set("Origin", own)
	// this request comes from the web app but has no login cookie, so nobody is logged in
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "POST", Path: request.Path, Header: http.Header{"Origin": {own}}})
	if got := srv.WantStatus(200, request); len(got.Cookies()) != 2 {
		t.Errorf("a token refresh with the refresh cookie set %d new cookies, want 2", len(got.Cookies()))
	}
}
