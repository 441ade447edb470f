package api_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

func basicAuth(password string) http.Header {
	return http.Header{"Authorization": {"Basic " + base64.StdEncoding.EncodeToString([]byte("anybody:"+password))}}
}

// A player with an app password can read playlists. The tickets in these playlists become invalid
// when the app password is deleted.
func TestAppPassword(t *testing.T) {
	srv := newTestServer(t, sameMachine)
	token := srv.login(srv.ada).AccessToken
	made := decode[struct {
		ID             int32
		Name, Password string
	}](t, srv.wantStatus(201, call{method: "POST", path: "/api/auth/app-passwords", body: map[string]any{"name": "Kodi\u202e "}, token: token}))
	if !regexp.MustCompile(`^tpa1\.[a-z2-7]{32}$`).MatchString(made.Password) || made.Name != "Kodi" {
		t.Fatalf("wrong response to the creation of an app password: %+v", made)
	}
	if a := srv.wantStatus(200, call{method: "GET", path: "/api/auth/app-passwords", token: token}); strings.Contains(string(a.body), "tpa1") || !strings.Contains(string(a.body), "Kodi") {
		t.Errorf("wrong list of app passwords: %s", a.body)
	}
	f := srv.add(srv.ada, teleplay.File{Size: 10})
	bobFile := srv.add(srv.bob, teleplay.File{Size: 10})
	list := func(id int32, h http.Header) call {
		return call{method: "GET", path: fmt.Sprintf("/api/files/%d/playlist.m3u8", id), header: h}
	}
	a := srv.wantStatus(200, list(f.ID, basicAuth(made.Password)))
	_, path, _ := strings.Cut(strings.TrimSpace(string(a.body)), srv.addr)
	play := call{method: "GET", path: path}
	srv.wantStatus(200, play)
	srv.wantError(404, "not_found", list(bobFile.ID, basicAuth(made.Password)))

	refused := srv.wantError(401, "unauthenticated", list(f.ID, nil))
	if h := strings.Join(refused.Header.Values("WWW-Authenticate"), ", "); !strings.Contains(h, "Basic realm=") {
		t.Errorf("the response with status 401 has the WWW-Authenticate header %s, want Basic", h)
	}
	for _, wrong := range []string{"", "tpa1.", made.Password[:36], made.Password + "a", strings.ToUpper(made.Password), token} {
		srv.wantError(401, "unauthenticated", list(f.ID, basicAuth(wrong)))
	}
	// An app password works only for playlists, not as a login.
	for _, c := range []call{
		{method: "GET", path: "/api/auth/me"}, {method: "GET", path: "/api/files"}, {method: "GET", path: fmt.Sprintf("/api/stream/%d", f.ID)},
		{method: "DELETE", path: fmt.Sprintf("/api/files/%d", f.ID)}, {method: "GET", path: "/api/auth/app-passwords"},
	} {
		c.header = basicAuth(made.Password)
		srv.wantError(401, "unauthenticated", c)
		c.header, c.token = nil, made.Password
		srv.wantError(403, "forbidden", c)
	}

	srv.wantStatus(204, call{method: "DELETE", path: fmt.Sprintf("/api/auth/app-passwords/%d", made.ID), token: token})
	srv.wantError(401, "unauthenticated", list(f.ID, basicAuth(made.Password)))
	srv.wantError(401, "session_revoked", play)
	srv.anotherNode().wantError(401, "session_revoked", play)
	srv.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: token})
}
