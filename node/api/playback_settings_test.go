package api_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay"
)

func TestPlaybackSettings(t *testing.T) {
	srv := newTestServer(t)
	const path, fields = "/api/playback-settings", "autoplay skip_intros can_change_autoplay"
	patch := func(status int, token, path, body string) {
		t.Helper()
		srv.wantStatus(status, call{method: "PATCH", path: path, token: token, body: body})
	}
	parent, tv := srv.loginWithScope(srv.ada, teleplay.ScopeAll).AccessToken, srv.loginWithScope(srv.ada, teleplay.ScopeWatch).AccessToken
	srv.wantFields(parent, path, fields, "true false true")
	patch(200, tv, path, `{"autoplay":false}`)
	patch(200, tv, path, `{"skip_intros":true}`)
	patch(422, tv, path, `{"autoplay":"yes"}`)
	srv.wantFields(parent, path, fields, "false true true")

	child := srv.addProfile(parent, `{"name":"Mia","max_age":6}`)
	srv.addProfile(parent, `{"name":"Max","max_age":16,"autoplay":true}`)
	srv.addProfile(parent, `{"name":"Tom"}`)
	srv.wantFields(parent, "/api/profiles", "0.autoplay 1.autoplay 2.autoplay", "false true true")

	profile := fmt.Sprint("/api/profiles/", child)
	patch(403, tv, profile, `{"autoplay":true}`)
	patch(404, srv.loginWithScope(srv.bob, teleplay.ScopeAll).AccessToken, profile, `{"autoplay":true}`)
	tv = srv.switchTo(tv, child, "").AccessToken
	patch(403, tv, path, `{"autoplay":true,"skip_intros":true}`)
	srv.wantFields(tv, path, fields, "false false false")
	patch(200, tv, path, `{"skip_intros":true}`)
	patch(200, parent, profile, `{"autoplay":true}`)
	patch(200, parent, profile, `{"name":"Maja"}`)
	srv.wantFields(tv, path, fields, "true true false")
}
