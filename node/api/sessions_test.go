package api_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// A logout has an immediate effect, also on the next request for a part of a film.
func TestLogout(t *testing.T) {
	srv := newTestServer(t)
	l, other := srv.Login(srv.Ada), srv.Login(srv.Ada)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	play := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: l.AccessToken, Header: http.Header{"Range": {"bytes=0-0"}}}
	srv.WantStatus(206, play)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: l.AccessToken})
	srv.WantError(401, "session_revoked", play)
	srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: other.AccessToken})
}

// Users can list their login sessions and end single ones.
func TestSessions(t *testing.T) {
	srv := newTestServer(t)
	tv := apitest.Call{
		Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}, Header: http.Header{"User-Agent": {"Old \u202eTV"}},
	}
	old := apitest.Decode[apitest.Login](t, srv.WantStatus(200, tv))
	srv.Clock.Advance(time.Minute)
	here := srv.Login(srv.Ada)
	srv.Login(srv.Bob)
	type session struct {
		ID         int32
		DeviceName string `json:"device_name"`
		Current    bool
	}
	list := func() []session {
		return apitest.Decode[[]session](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/sessions", Token: here.AccessToken}))
	}
	if diff := cmp.Diff([]session{{here.SessionID, "Go-http-client/1.1", true}, {old.SessionID, "Old TV", false}}, list()); diff != "" {
		t.Errorf("wrong list of login sessions (-want +got):\n%s", diff)
	}
	end := apitest.Call{Method: "DELETE", Path: fmt.Sprintf("/api/auth/sessions/%d", old.SessionID), Token: here.AccessToken}
	srv.WantStatus(204, end)
	srv.WantError(404, "not_found", end)
	srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: old.AccessToken})
	srv.WantError(401, "session_revoked", refreshCall(old.RefreshToken))
	if l := list(); len(l) != 1 {
		t.Errorf("after one of two login sessions has ended, the list must have one, but is %+v", l)
	}
}

// "Log out everywhere" ends all login sessions of a user together with their tickets, and no
// session of another user.
func TestLogoutEverywhere(t *testing.T) {
	srv := newTestServer(t)
	here, there, bob := srv.Login(srv.Ada), srv.Login(srv.Ada), srv.Login(srv.Bob)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	play := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.Ticket(there.AccessToken, f.ID, "").Ticket)}
	srv.WantStatus(200, play)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout-all", Token: here.AccessToken})
	for _, l := range []apitest.Login{here, there} {
		srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
		srv.WantError(401, "session_revoked", apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": l.RefreshToken}})
	}
	srv.WantError(401, "session_revoked", play)
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: bob.AccessToken})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: srv.Login(srv.Ada).AccessToken})
}

// A node remembers an ended login session for at least a day. So it also refuses access tokens that
// were created when Options.AccessLife was longer.
func TestLogoutWithShorterAccessLife(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.AccessLife = 24 * time.Hour })
	l := srv.Login(srv.Ada)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: l.AccessToken})
	srv.Clock.Advance(23 * time.Hour)
	v := srv.AnotherNode(func(o *apitest.Options) { o.AccessLife = 15 * time.Minute })
	v.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
}

// When a login session has ended in the library, but not by a request to the leader, the leader
// still refuses the session's tokens within a few seconds.
func TestSessionEndedByAnotherNode(t *testing.T) {
	timed := needs.IdleMachine(t)
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	check.OK(t, srv.DB.EndSession(t.Context(), srv.Ada.ID, l.SessionID))
	ended := time.Now()
	wait.Until(t, "the access token is refused", func() bool {
		return srv.Do(apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken}).StatusCode == 401
	})
	if took := time.Since(ended); timed && took > 5*time.Second {
		t.Errorf("the access token was accepted for %v, want at most 5 s", took)
	}
}
