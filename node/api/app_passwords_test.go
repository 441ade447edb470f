package api_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// A player with an app password can read playlists. The tickets in these playlists become invalid
// when the app password is deleted.
func TestAppPassword(t *testing.T) {
	srv := newTestServer(t, sameMachine)
	token := srv.Login(srv.Ada).AccessToken
	made := apitest.Decode[struct {
		ID             int32
		Name, Password string
	}](t, srv.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Body: map[string]any{"name": "Kodi\u202e "}, Token: token}))
	if !regexp.MustCompile(`^tpa1\.[a-z2-7]{32}$`).MatchString(made.Password) || made.Name != "Kodi" {
		t.Fatalf("wrong response to the creation of an app password: %+v", made)
	}
	if a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/app-passwords", Token: token}); strings.Contains(string(a.Bytes), "tpa1") ||
		!strings.Contains(string(a.Bytes), "Kodi") {
		t.Errorf("wrong list of app passwords: %s", a.Bytes)
	}
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	bobFile := srv.Add(srv.Bob, teleplay.File{Size: 10})
	list := func(id int32, h http.Header) apitest.Call {
		return apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/playlist.m3u8", id), Header: h}
	}
	a := srv.WantStatus(200, list(f.ID, apitest.BasicAuth(made.Password)))
	_, path, _ := strings.Cut(strings.TrimSpace(string(a.Bytes)), srv.Addr)
	play := apitest.Call{Method: "GET", Path: path}
	srv.WantStatus(200, play)
	srv.WantError(404, "not_found", list(bobFile.ID, apitest.BasicAuth(made.Password)))

	refused := srv.WantError(401, "unauthenticated", list(f.ID, nil))
	if h := strings.Join(refused.Header.Values("WWW-Authenticate"), ", "); !strings.Contains(h, "Basic realm=") {
		t.Errorf("the response with status 401 has the WWW-Authenticate header %s, want Basic", h)
	}
	for _, wrong := range []string{"", "tpa1.", made.Password[:36], made.Password + "a", strings.ToUpper(made.Password), token} {
		srv.WantError(401, "unauthenticated", list(f.ID, apitest.BasicAuth(wrong)))
	}
	// An app password works only for playlists, not as a login.
	for _, c := range []apitest.Call{
		{Method: "GET", Path: "/api/auth/me"}, {Method: "GET", Path: "/api/files"}, {Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID)},
		{Method: "DELETE", Path: fmt.Sprintf("/api/files/%d", f.ID)}, {Method: "GET", Path: "/api/auth/app-passwords"},
	} {
		c.Header = apitest.BasicAuth(made.Password)
		srv.WantError(401, "unauthenticated", c)
		c.Header, c.Token = nil, made.Password
		srv.WantError(403, "forbidden", c)
	}

	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: fmt.Sprintf("/api/auth/app-passwords/%d", made.ID), Token: token})
	srv.WantError(401, "unauthenticated", list(f.ID, apitest.BasicAuth(made.Password)))
	srv.WantError(401, "session_revoked", play)
	srv.AnotherNode().WantError(401, "session_revoked", play)
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: token})
}
