package api_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/valyala/fasthttp"
)

func chooseLanguage(token string, tag any) call {
	return call{method: "PUT", path: "/api/language", token: token, body: map[string]any{"language": tag}}
}

func TestTextLanguage(t *testing.T) {
	srv := newTestServer(t)
	const me = "/api/auth/me"
	parent, tv := srv.login(srv.ada).AccessToken, srv.loginWithScope(srv.ada, teleplay.ScopeWatch).AccessToken
	srv.wantFields(parent, me, "language", `""`)
	for _, row := range [][2]string{{"es-MX", `"es"`}, {"en", `"en"`}, {"", `""`}, {"RU", `"ru"`}} {
		srv.wantStatus(200, chooseLanguage(tv, row[0]))
		srv.wantFields(parent, me, "language", row[1])
	}
	for _, unknown := range []any{"tlh", "Russian", "template", "-", "r\x00u", nil, 7} {
		srv.wantError(422, "invalid", chooseLanguage(tv, unknown))
	}
	srv.wantFields(srv.login(srv.bob).AccessToken, me, "language", `""`)

	child := srv.addProfile(parent, `{"name":"Mia","max_age":6}`)
	tv = srv.switchTo(tv, child, "").AccessToken
	srv.wantFields(tv, me, "language", `""`)
	srv.wantStatus(200, chooseLanguage(tv, "ar"))
	srv.wantFields(tv, me, "language", `"ar"`)
	srv.wantFields(parent, me, "language", `"ru"`)

	// An app needs no further request after a login, a refresh or a change of the profile.
	for want, c := range map[string]call{
		"ru": {method: "POST", path: "/api/auth/refresh", body: map[string]any{"refresh_token": srv.login(srv.ada).RefreshToken}},
		"ar": {method: "POST", path: "/api/auth/profile", token: parent, body: map[string]any{"profile_id": child}},
	} {
		if got := decode[struct{ User struct{ Language string } }](t, srv.wantStatus(200, c)).User.Language; got != want {
			t.Errorf("%s: got the language %q, want %q", c.path, got, want)
		}
	}
}

func TestTextLanguageOfOwnerIsNotForGuests(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	srv.wantStatus(200, chooseLanguage(token, "ru"))
	_, path := srv.addLink(token, map[string]any{"file_id": srv.newObject(srv.ada, "file")})
	page := srv.wantStatus(200, call{method: "GET", path: path, header: http.Header{"Accept": {browserAccept}}}).body
	if !strings.Contains(string(page), `<html lang="en"`) {
		t.Errorf("the page of the link is not English: %.200s", page)
	}
}

func TestTextLanguageOnAFollower(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	srv.followerWith(forwardDirectly).wantStatus(200, chooseLanguage(token, "ru"))
	ofOlderLeader := srv.followerWith(func(n int, leader fasthttp.RequestHandler, req *fasthttp.Request, resp *fasthttp.Response) error {
		req.SetRequestURI(strings.Replace(string(req.RequestURI()), "/language", "/unknown", 1))
		return forwardDirectly(n, leader, req, resp)
	})
	ofOlderLeader.wantError(404, "not_found", chooseLanguage(token, "es"))
	srv.wantFields(token, "/api/auth/me", "language", `"ru"`)
}
