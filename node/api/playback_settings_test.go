package api_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestPlaybackSettings(t *testing.T) {
	srv := newTestServer(t)
	const path, fields = "/api/playback-settings", "autoplay skip_intros can_change_autoplay"
	patch := func(status int, token, path, body string) {
		t.Helper()
		srv.WantStatus(status, apitest.Call{Method: "PATCH", Path: path, Token: token, Body: body})
	}
	parent, tv := srv.LoginWithScope(srv.Ada, teleplay.ScopeAll).AccessToken, srv.LoginWithScope(srv.Ada, teleplay.ScopeWatch).AccessToken
	srv.WantFields(parent, path, fields, "true false true")
	patch(200, tv, path, `{"autoplay":false}`)
	patch(200, tv, path, `{"skip_intros":true}`)
	patch(422, tv, path, `{"autoplay":"yes"}`)
	srv.WantFields(parent, path, fields, "false true true")

	child := srv.AddProfile(parent, `{"name":"Mia","max_age":6}`)
	srv.AddProfile(parent, `{"name":"Max","max_age":16,"autoplay":true}`)
	srv.AddProfile(parent, `{"name":"Tom"}`)
	srv.WantFields(parent, "/api/profiles", "0.autoplay 1.autoplay 2.autoplay", "false true true")

	profile := fmt.Sprint("/api/profiles/", child)
	patch(403, tv, profile, `{"autoplay":true}`)
	patch(404, srv.LoginWithScope(srv.Bob, teleplay.ScopeAll).AccessToken, profile, `{"autoplay":true}`)
	tv = srv.SwitchTo(tv, child, "").AccessToken
	patch(403, tv, path, `{"autoplay":true,"skip_intros":true}`)
	srv.WantFields(tv, path, fields, "false false false")
	patch(200, tv, path, `{"skip_intros":true}`)
	patch(200, parent, profile, `{"autoplay":true}`)
	patch(200, parent, profile, `{"name":"Maja"}`)
	srv.WantFields(tv, path, fields, "true true false")
}
