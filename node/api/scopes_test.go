package api_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// loginWithScope logs a device in by a code.
func (srv *testServer) loginWithScope(user teleplay.User, scope teleplay.Scope) login {
	srv.t.Helper()
	return decode[login](srv.t, srv.askForScope(user, scope, nil))
}

func (srv *testServer) askForScope(user teleplay.User, scope teleplay.Scope, h http.Header) response {
	srv.t.Helper()
	made := srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "NAS", "scope": scope}})
	c := decode[loginCode](srv.t, made)
	srv.answerCode(user, c.Code, 0)
	a := srv.wantStatus(200, call{method: "POST", path: verify, body: map[string]any{"device_code": c.DeviceCode, "scope": "all"}, header: h})
	if before, after := decode[scoped](srv.t, made).Scope, decode[scoped](srv.t, a).Scope; before != scope || after != scope {
		srv.t.Fatalf("the code has the scope %q and the login %q, want %q", before, after, scope)
	}
	return a
}

// scoped has the fields of several responses that name a scope.
type scoped struct {
	ID       int32
	Scope    teleplay.Scope
	Password string
	Admin    bool
}

func (srv *testServer) appPassword(user teleplay.User, scope teleplay.Scope) scoped {
	srv.t.Helper()
	return decode[scoped](srv.t, srv.wantStatus(201, call{method: "POST", path: "/api/auth/app-passwords", body: map[string]any{"name": "Script", "scope": scope}, token: srv.login(user).AccessToken}))
}

func TestScopesAreShownAndChecked(t *testing.T) {
	srv := newTestServer(t, onlyAda)
	narrow, password, full := srv.loginWithScope(srv.ada, "upload"), srv.appPassword(srv.ada, "watch"), srv.login(srv.ada)
	old := decode[scoped](t, srv.wantStatus(201, call{method: "POST", path: "/api/auth/app-passwords", body: `{"name":"Kodi"}`, token: full.AccessToken}))
	listed := map[int32]teleplay.Scope{}
	for _, path := range []string{"/api/auth/sessions", "/api/auth/app-passwords"} {
		for _, s := range decode[[]scoped](t, srv.wantStatus(200, call{method: "GET", path: path, token: full.AccessToken})) {
			listed[s.ID] = s.Scope
		}
	}
	if listed[narrow.SessionID] != "upload" || listed[full.SessionID] != "all" || listed[password.ID] != "watch" || listed[old.ID] != "playlists" {
		t.Errorf("the lists have the scopes %v", listed)
	}
	for token, want := range map[string]scoped{
		full.AccessToken: {Scope: "all", Admin: true}, narrow.AccessToken: {Scope: "upload"}, password.Password: {Scope: "watch"}, srv.appPassword(srv.ada, "all").Password: {Scope: "all"},
	} {
		if want.ID = srv.ada.ID; decode[scoped](t, srv.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: token})) != want {
			t.Errorf("/api/auth/me does not return %+v", want)
		}
	}
	if narrow.User.Admin {
		t.Error("a login with the scope upload is told that it administers the server")
	}
	for _, path := range []string{generate, "/api/auth/app-passwords"} {
		for _, scope := range []any{"", "ALL", "upload,watch", 1} {
			srv.wantError(422, "invalid", call{method: "POST", path: path, body: map[string]any{"name": "x", "device_name": "x", "scope": scope}, token: full.AccessToken})
		}
	}
	for want, c := range map[string]call{
		`This login may only upload files. To do this, log in again with the scope "watch".`:                             {path: "/api/files", token: narrow.AccessToken},
		`This app password may only open playlists and play their files. To do this, create one with the scope "upload"`: {path: "/api/uploads", token: old.Password},
		`An app password works only for the library`:                                                                     {path: "/api/auth/sessions", token: password.Password},
		`This app password may only upload files.`:                                                                       {path: "/api/folders/0/playlist.m3u", header: basicAuth(srv.appPassword(srv.ada, "upload").Password)},
	} {
		c.method = "GET"
		if got := decode[errorResponse](t, srv.wantError(403, "forbidden", c)).Detail; !strings.HasPrefix(got, want) {
			t.Errorf("the refusal is %q, want %q", got, want)
		}
	}
}

// Each token that a narrow login can get has the same scope, wherever the client sends it.
func TestNarrowLoginGetsNoWiderToken(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.URLTokens = true })
	film := "/api/stream/" + itoa(srv.add(srv.ada, teleplay.File{Size: 10}).ID)
	own := http.Header{"Origin": {"http://" + srv.addr}}
	a := srv.askForScope(srv.ada, "upload", own)
	first, cookies := decode[login](t, a), map[string]string{}
	for _, c := range a.Cookies() {
		cookies[c.Name] = c.Value
	}
	own.Set("Cookie", "tpr="+cookies["tpr"])
	failover := decode[login](t, srv.wantStatus(200, call{method: "POST", path: "/api/auth/pass", header: own}))
	next := decode[login](t, srv.wantStatus(200, call{method: "POST", path: "/api/auth/refresh", body: map[string]any{"refresh_token": first.RefreshToken, "scope": "all"}}))
	for _, node := range []*testServer{srv, srv.followerOverNetwork(func(o *options) { o.URLTokens = true })} {
		for _, token := range []string{first.AccessToken, cookies["tp"], failover.AccessToken, next.AccessToken} {
			node.wantStatus(200, call{method: "GET", path: "/api/uploads", token: token})
			for _, c := range []call{{path: film, token: token}, {path: film + "?token=" + token}, {path: film, header: http.Header{"Cookie": {"tp=" + token}}}, {path: "/api/cluster", token: token}} {
				c.method = "GET"
				node.wantError(403, "forbidden", c)
			}
		}
	}
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: next.AccessToken})
	srv.wantError(401, "session_revoked", call{method: "GET", path: "/api/uploads", token: failover.AccessToken})
}

// A follower that knows no scopes checks the tokens for administration itself. It requires this audience.
func TestOlderNodesRefuseNarrowTokens(t *testing.T) {
	srv := newTestServer(t)
	for _, scope := range scopes {
		_, err := jwt.Parse(srv.loginWithScope(srv.ada, scope).AccessToken, func(*jwt.Token) (any, error) { return derivedKey("access/1"), nil }, jwt.WithAudience("teleplay-api"))
		if scope == "all" && err != nil || scope != "all" && !errors.Is(err, jwt.ErrTokenInvalidAudience) {
			t.Errorf("an older node gets the error %v for a token with the scope %s", err, scope)
		}
	}
}

func TestUnknownScopeAllowsNothing(t *testing.T) {
	srv := newTestServer(t)
	now := srv.clock.now()
	token := signToken(t, jwt.SigningMethodHS256, derivedKey("access/1"), map[string]any{"typ": "at+jwt", "kid": keyID()},
		map[string]any{"sub": itoa(srv.ada.ID), "aud": "teleplay-api-scoped", "scope": "newer", "sid": srv.login(srv.ada).SessionID, "ver": 1, "iat": now.Unix(), "exp": now.Unix() + 60})
	srv.wantError(403, "forbidden", call{method: "GET", path: "/api/auth/me", token: token})
}

func TestWatchChangesOnlyFavourites(t *testing.T) {
	srv := newTestServer(t, otherProtocol)
	f := srv.add(srv.ada, teleplay.File{Name: "Film.mp4", Size: 10})
	change := func(token, key, body string) call {
		return call{method: "PATCH", path: "/api/files/" + itoa(f.ID), token: token, body: body, header: http.Header{"Idempotency-Key": {key}}}
	}
	srv.wantStatus(200, change(srv.login(srv.ada).AccessToken, "owner", `{"file_name":"Mine.mp4"}`))
	for _, token := range []string{srv.loginWithScope(srv.ada, "watch").AccessToken, srv.appPassword(srv.ada, "watch").Password} {
		srv.wantError(403, "forbidden", change(token, "", `{"favorite":true,"file_name":"New.mp4"}`))
		srv.wantError(403, "forbidden", change(token, "", `{"folder_id":0}`))
		srv.wantError(422, "invalid", change(token, "owner", `{"file_name":"Mine.mp4"}`))
		srv.wantStatus(200, change(token, "favourite", `{"favorite":true}`))
		srv.wantRaw(403, call{method: "GET", path: "/other/new-folder", token: token})
	}
	srv.wantRaw(403, call{method: "PROPFIND", path: "/other/list", token: srv.appPassword(srv.ada, "upload").Password})
	if f, err := srv.db.File(t.Context(), srv.ada.ID, f.ID); err != nil || f.Name != "Mine.mp4" || !f.Favorite {
		t.Errorf("the file is %+v (error %v), want the owner's name and a favourite", f, err)
	}
}

// Browsers add cookies and Basic passwords to requests from other websites, and URLs appear in logs.
func TestAppPasswordIsOnlyABearerToken(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.URLTokens = true })
	password, film := srv.appPassword(srv.ada, "all").Password, itoa(srv.add(srv.ada, teleplay.File{Size: 10}).ID)
	srv.wantError(401, "unauthenticated", call{method: "DELETE", path: "/api/files/" + film, header: basicAuth(password)})
	srv.wantError(401, "unauthenticated", call{method: "GET", path: "/api/files", header: http.Header{"Cookie": {"tp=" + password}}})
	srv.wantError(401, "unauthenticated", call{method: "GET", path: "/api/stream/" + film + "?token=" + password})
	srv.wantError(401, "unauthenticated", call{method: "POST", path: "/api/auth/refresh", body: map[string]any{"refresh_token": password}})
	srv.followerOverNetwork(func(*options) {}).wantStatus(200, call{method: "GET", path: "/api/stream/" + film, token: password})
}

func TestRightAppPasswordIsNoGuess(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.Limits.Misses = 2 })
	right := call{method: "GET", path: "/api/uploads", token: srv.appPassword(srv.ada, "upload").Password}
	wrong := call{method: "GET", path: "/api/uploads", token: "tpa1." + strings.Repeat("a", 32)}
	for range 10 {
		srv.wantStatus(200, right)
	}
	srv.wantError(401, "unauthenticated", wrong)
	srv.wantError(401, "unauthenticated", wrong)
	srv.wantError(429, "rate_limited", wrong)
	srv.wantStatus(200, right)
}

func TestAppPasswordsEndWithTheirEventsAndTickets(t *testing.T) {
	needs.RaceDetector(t)
	for name, end := range map[string]func(srv *testServer, id int32) (status int){
		"deleted": func(srv *testServer, id int32) int {
			srv.wantStatus(204, call{method: "DELETE", path: "/api/auth/app-passwords/" + itoa(id), token: srv.login(srv.bob).AccessToken})
			return 401
		},
		"logged out everywhere": func(srv *testServer, _ int32) int {
			srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout-all", body: `{"app_passwords":true}`, token: srv.login(srv.bob).AccessToken})
			return 401
		},
		"person removed": func(srv *testServer, _ int32) int {
			srv.decideAboutBob(teleplay.JoinRefused)
			return 403
		},
	} {
		t.Run(name, func(t *testing.T) {
			srv := newTestServer(t, onlyAda)
			srv.decideAboutBob(teleplay.JoinAllowed)
			srv.refreshLists()
			p, film := srv.appPassword(srv.bob, "all"), srv.add(srv.bob, teleplay.File{Size: 10}).ID
			events, ticket := srv.openEvents(p.Password, ""), srv.ticket(p.Password, film, "play").Ticket
			status := end(srv, p.ID)
			srv.refreshLists()
			events.untilEnd()
			srv.wantStatus(status, call{method: "GET", path: "/api/uploads", token: p.Password})
			srv.wantStatus(status, call{method: "GET", path: "/api/stream/" + itoa(film) + "?ticket=" + ticket})
		})
	}
}
