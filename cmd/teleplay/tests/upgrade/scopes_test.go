package upgrade_test

import (
	"net/http"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// checkNarrowScopes checks that the node of the fixture, a follower that knows no scopes, gives an administrator's
// narrow login and app password their rights and no others. Such a follower itself answers the routes for administration.
func checkNarrowScopes(f *proctest.Fixture, leader, film string) {
	f.T.Helper()
	post := func(path, token string, in map[string]any, out any) {
		if err := httpcall.JSON(f.T.Context(), http.MethodPost, leader+path, token, in, out); err != nil {
			f.T.Fatal(err)
		}
	}
	var got struct {
		Code, Match, Password string
		DeviceCode            string `json:"device_code"`
		AccessToken           string `json:"access_token"`
	}
	post("/api/auth/code/generate", "", map[string]any{"device_name": "NAS", "scope": "upload"}, &got)
	f.SayToBot("/login " + got.Code)
	f.PressButton("it may only upload files", got.Match)
	post("/api/auth/code/verify", "", map[string]any{"device_code": got.DeviceCode, "wait": 25}, &got)
	post("/api/auth/app-passwords", f.Token, map[string]any{"name": "NAS", "scope": "upload"}, &got)
	for name, token := range map[string]string{"login": got.AccessToken, "app password": got.Password} {
		for path, want := range map[string]int{"/api/auth/me": 200, "/api/files": 403, "/api/stream/" + film: 403, "/api/admin/status": 401} {
			if status := statusOf(f, "GET", f.URL+path, token); status != want {
				f.T.Errorf("GET %s with the %s for uploads: HTTP status %d, want %d", path, name, status, want)
			}
		}
	}
}
