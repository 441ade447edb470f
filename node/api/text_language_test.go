package api_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func chooseLanguage(token string, tag any) apitest.Call {
	return apitest.Call{Method: "PUT", Path: "/api/language", Token: token, Body: map[string]any{"language": tag}}
}

func TestTextLanguage(t *testing.T) {
	srv := newTestServer(t)
	const me = "/api/auth/me"
	parent, tv := srv.Login(srv.Ada).AccessToken, srv.LoginWithScope(srv.Ada, teleplay.ScopeWatch).AccessToken
	srv.WantFields(parent, me, "language", `""`)
	for _, row := range [][2]string{{"es-MX", `"es"`}, {"en", `"en"`}, {"", `""`}, {"RU", `"ru"`}} {
		srv.WantStatus(200, chooseLanguage(tv, row[0]))
		srv.WantFields(parent, me, "language", row[1])
	}
	for _, unknown := range []any{"tlh", "Russian", "template", "-", "r\x00u", nil, 7} {
		srv.WantError(422, "invalid", chooseLanguage(tv, unknown))
	}
	srv.WantFields(srv.Login(srv.Bob).AccessToken, me, "language", `""`)

	child := srv.AddProfile(parent, `{"name":"Mia","max_age":6}`)
	tv = srv.SwitchTo(tv, child, "").AccessToken
	srv.WantFields(tv, me, "language", `""`)
	srv.WantStatus(200, chooseLanguage(tv, "ar"))
	srv.WantFields(tv, me, "language", `"ar"`)
	srv.WantFields(parent, me, "language", `"ru"`)

	// An app needs no further request after a login, a refresh or a change of the profile.
	for want, c := range map[string]apitest.Call{
		"ru": {Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": srv.Login(srv.Ada).RefreshToken}},
		"ar": {Method: "POST", Path: "/api/auth/profile", Token: parent, Body: map[string]any{"profile_id": child}},
	} {
		if got := apitest.Decode[struct{ User struct{ Language string } }](t, srv.WantStatus(200, c)).User.Language; got != want {
			t.Errorf("%s: got the language %q, want %q", c.Path, got, want)
		}
	}
}

func TestTextLanguageOfOwnerIsNotForGuests(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	srv.WantStatus(200, chooseLanguage(token, "ru"))
	_, path := srv.AddLink(token, map[string]any{"file_id": srv.NewObject(srv.Ada, "file")})
	page := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Header: http.Header{"Accept": {browserAccept}}}).Bytes
	if !strings.Contains(string(page), `<html lang="en"`) {
		t.Errorf("the page of the link is not English: %.200s", page)
	}
}

func TestTextLanguageOnAFollower(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	followerWith(srv, forwardDirectly).WantStatus(200, chooseLanguage(token, "ru"))
	srv.WantFields(token, "/api/auth/me", "language", `"ru"`)
}
