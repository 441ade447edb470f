package api_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestScopesAreShownAndChecked(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda)
	narrow, password, full := srv.LoginWithScope(srv.Ada, "upload"), srv.AppPassword(srv.Ada, "watch"), srv.Login(srv.Ada)
	old := apitest.Decode[apitest.Scoped](t,
		srv.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Body: `{"name":"Kodi"}`, Token: full.AccessToken}))
	listed := map[int32]teleplay.Scope{}
	for _, path := range []string{"/api/auth/sessions", "/api/auth/app-passwords"} {
		for _, s := range apitest.Decode[[]apitest.Scoped](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: full.AccessToken})) {
			listed[s.ID] = s.Scope
		}
	}
	if listed[narrow.SessionID] != "upload" || listed[full.SessionID] != "all" || listed[password.ID] != "watch" || listed[old.ID] != "playlists" {
		t.Errorf("the lists have the scopes %v", listed)
	}
	for token, want := range map[string]apitest.Scoped{
		full.AccessToken: {Scope: "all", Admin: true}, narrow.AccessToken: {Scope: "upload"},
		password.Password: {Scope: "watch"}, srv.AppPassword(srv.Ada, "all").Password: {Scope: "all"},
	} {
		if want.ID = srv.Ada.ID; apitest.Decode[apitest.Scoped](t,
			srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: token})) != want {
			t.Errorf("/api/auth/me does not return %+v", want)
		}
	}
	if narrow.User.Admin {
		t.Error("a login with the scope upload is told that it administers the server")
	}
	for _, path := range []string{apitest.GenerateCode, "/api/auth/app-passwords"} {
		for _, scope := range []any{"", "ALL", "upload,watch", 1} {
			srv.WantError(422, "invalid",
				apitest.Call{Method: "POST", Path: path, Body: map[string]any{"name": "x", "device_name": "x", "scope": scope}, Token: full.AccessToken})
		}
	}
	for want, c := range map[string]apitest.Call{
		`This login may only upload files. To do this, log in again with the scope "watch".`: {Path: "/api/files", Token: narrow.AccessToken},
		`This app password may only open playlists and play their files. To do this, create one with the scope "upload"`: {Path: "/api/uploads",
			Token: old.Password},
		`An app password works only for the library`: {Path: "/api/auth/sessions", Token: password.Password},
		`This app password may only upload files.`: {Path: "/api/folders/0/playlist.m3u",
			Header: apitest.BasicAuth(srv.AppPassword(srv.Ada, "upload").Password)},
	} {
		c.Method = "GET"
		if got := apitest.Decode[apitest.ErrorResponse](t, srv.WantError(403, "forbidden", c)).Detail; !strings.HasPrefix(got, want) {
			t.Errorf("the refusal is %q, want %q", got, want)
		}
	}
}

// Each token that a narrow login can get has the same scope, wherever the client sends it.
func TestNarrowLoginGetsNoWiderToken(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.URLTokens = true })
	film := "/api/stream/" + apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Size: 10}).ID)
	own := http.Header{"Origin": {"http://" + srv.Addr}}
	a := srv.AskForScope(srv.Ada, "upload", own)
	first, cookies := apitest.Decode[apitest.Login](t, a), map[string]string{}
	for _, c := range a.Cookies() {
		cookies[c.Name] = c.Value
	}
	own.Set("Cookie", "tpr="+cookies["tpr"])
	failover := apitest.Decode[apitest.Login](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/pass", Header: own}))
	next := apitest.Decode[apitest.Login](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": first.RefreshToken, "scope": "all"}}))
	for _, node := range []*apitest.Server{srv, srv.FollowerOverNetwork(func(o *apitest.Options) { o.URLTokens = true })} {
		for _, token := range []string{first.AccessToken, cookies["tp"], failover.AccessToken, next.AccessToken} {
			node.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/uploads", Token: token})
			for _, c := range []apitest.Call{{Path: film, Token: token}, {Path: film + "?token=" + token}, {Path: film,
				Header: http.Header{"Cookie": {"tp=" + token}}}, {Path: "/api/cluster", Token: token}} {
				c.Method = "GET"
				node.WantError(403, "forbidden", c)
			}
		}
	}
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: next.AccessToken})
	srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/uploads", Token: failover.AccessToken})
}

func TestStoredTokensKeepTheirScope(t *testing.T) {
	srv := newTestServer(t)
	now := srv.Clock.Now()
	token := apitest.SignToken(t, jwt.SigningMethodHS256, apitest.DerivedKey("access/1"), map[string]any{"typ": "at+jwt", "kid": apitest.KeyID()},
		map[string]any{"sub": apitest.Itoa(srv.Ada.ID), "aud": "teleplay-api-scoped", "scope": "upload",
			"sid": srv.Login(srv.Ada).SessionID, "ver": 1, "iat": now.Unix(), "exp": now.Unix() + 60})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/uploads", Token: token})
	srv.WantError(403, "forbidden", apitest.Call{Method: "GET", Path: "/api/files", Token: token})
}

func TestUnknownScopeAllowsNothing(t *testing.T) {
	srv := newTestServer(t)
	now := srv.Clock.Now()
	token := apitest.SignToken(t, jwt.SigningMethodHS256, apitest.DerivedKey("access/1"), map[string]any{"typ": "at+jwt", "kid": apitest.KeyID()},
		map[string]any{"sub": apitest.Itoa(srv.Ada.ID), "aud": "teleplay-api-scoped", "scope": "newer",
			"sid": srv.Login(srv.Ada).SessionID, "ver": 1, "iat": now.Unix(), "exp": now.Unix() + 60})
	srv.WantError(403, "forbidden", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: token})
}

func TestWatchChangesOnlyFavourites(t *testing.T) {
	srv := newTestServer(t, otherProtocol)
	f := srv.Add(srv.Ada, teleplay.File{Name: "Film.mp4", Size: 10})
	change := func(token, key, body string) apitest.Call {
		return apitest.Call{Method: "PATCH", Path: "/api/files/" + apitest.Itoa(f.ID), Token: token, Body: body, Header: http.Header{"Idempotency-Key": {key}}}
	}
	srv.WantStatus(200, change(srv.Login(srv.Ada).AccessToken, "owner", `{"file_name":"Mine.mp4"}`))
	for _, token := range []string{srv.LoginWithScope(srv.Ada, "watch").AccessToken, srv.AppPassword(srv.Ada, "watch").Password} {
		srv.WantError(403, "forbidden", change(token, "", `{"favorite":true,"file_name":"New.mp4"}`))
		srv.WantError(403, "forbidden", change(token, "", `{"folder_id":0}`))
		srv.WantError(422, "invalid", change(token, "owner", `{"file_name":"Mine.mp4"}`))
		srv.WantStatus(200, change(token, "favourite", `{"favorite":true}`))
		srv.WantRaw(403, apitest.Call{Method: "GET", Path: "/other/new-folder", Token: token})
	}
	srv.WantRaw(403, apitest.Call{Method: "PROPFIND", Path: "/other/list", Token: srv.AppPassword(srv.Ada, "upload").Password})
	if f, err := srv.DB.File(t.Context(), srv.Ada.ID, f.ID); err != nil || f.Name != "Mine.mp4" || !f.Favorite {
		t.Errorf("the file is %+v (error %v), want the owner's name and a favourite", f, err)
	}
}

// Browsers add cookies and Basic passwords to requests from other websites, and URLs appear in logs.
func TestAppPasswordIsOnlyABearerToken(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.URLTokens = true })
	password, film := srv.AppPassword(srv.Ada, "all").Password, apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Size: 10}).ID)
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "DELETE", Path: "/api/files/" + film, Header: apitest.BasicAuth(password)})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/files", Header: http.Header{"Cookie": {"tp=" + password}}})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/stream/" + film + "?token=" + password})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": password}})
	srv.FollowerOverNetwork(func(*apitest.Options) {}).WantStatus(200, apitest.Call{Method: "GET", Path: "/api/stream/" + film, Token: password})
}

func TestRightAppPasswordIsNoGuess(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Misses = 2 })
	right := apitest.Call{Method: "GET", Path: "/api/uploads", Token: srv.AppPassword(srv.Ada, "upload").Password}
	wrong := apitest.Call{Method: "GET", Path: "/api/uploads", Token: "tpa1." + strings.Repeat("a", 32)}
	for range 10 {
		srv.WantStatus(200, right)
	}
	srv.WantError(401, "unauthenticated", wrong)
	srv.WantError(401, "unauthenticated", wrong)
	srv.WantError(429, "rate_limited", wrong)
	srv.WantStatus(200, right)
}

func TestAppPasswordsEndWithTheirEventsAndTickets(t *testing.T) {
	needs.RaceDetector(t)
	for name, end := range map[string]func(srv *apitest.Server, id int32) (status int){
		"deleted": func(srv *apitest.Server, id int32) int {
			srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: "/api/auth/app-passwords/" + apitest.Itoa(id), Token: srv.Login(srv.Bob).AccessToken})
			return 401
		},
		"logged out everywhere": func(srv *apitest.Server, _ int32) int {
			srv.WantStatus(200,
				apitest.Call{Method: "POST", Path: "/api/auth/logout-all", Body: `{"app_passwords":true}`, Token: srv.Login(srv.Bob).AccessToken})
			return 401
		},
		"person removed": func(srv *apitest.Server, _ int32) int {
			decideAboutBob(srv, teleplay.JoinRefused)
			return 403
		},
	} {
		t.Run(name, func(t *testing.T) {
			srv := newTestServer(t, apitest.OnlyAda)
			decideAboutBob(srv, teleplay.JoinAllowed)
			refreshLists(srv)
			p, film := srv.AppPassword(srv.Bob, "all"), srv.Add(srv.Bob, teleplay.File{Size: 10}).ID
			events, ticket := openEvents(srv, p.Password, ""), srv.Ticket(p.Password, film, "play").Ticket
			status := end(srv, p.ID)
			refreshLists(srv)
			events.untilEnd()
			srv.WantStatus(status, apitest.Call{Method: "GET", Path: "/api/uploads", Token: p.Password})
			srv.WantStatus(status, apitest.Call{Method: "GET", Path: "/api/stream/" + apitest.Itoa(film) + "?ticket=" + ticket})
		})
	}
}
