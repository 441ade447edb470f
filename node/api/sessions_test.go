package api_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// A logout has an immediate effect, also on the next request for a part of a film.
func TestLogout(t *testing.T) {
	srv := newTestServer(t)
	l, other := srv.login(srv.ada), srv.login(srv.ada)
	f := srv.add(srv.ada, teleplay.File{Size: 10})
	play := call{method: "GET", path: fmt.Sprintf("/api/stream/%d", f.ID), token: l.AccessToken, header: http.Header{"Range": {"bytes=0-0"}}}
	srv.wantStatus(206, play)
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: l.AccessToken})
	srv.wantError(401, "session_revoked", play)
	srv.wantError(401, "session_revoked", call{method: "GET", path: "/api/auth/me", token: l.AccessToken})
	srv.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: other.AccessToken})
}

// Users can list their login sessions and end single ones.
func TestSessions(t *testing.T) {
	srv := newTestServer(t)
	tv := call{method: "POST", path: "/api/auth/web-link", body: map[string]any{"key": srv.key(srv.ada)}, header: http.Header{"User-Agent": {"Old \u202eTV"}}}
	old := decode[login](t, srv.wantStatus(200, tv))
	srv.clock.advance(time.Minute)
	here := srv.login(srv.ada)
	srv.login(srv.bob)
	type session struct {
		ID         int32
		DeviceName string `json:"device_name"`
		Current    bool
	}
	list := func() []session {
		return decode[[]session](t, srv.wantStatus(200, call{method: "GET", path: "/api/auth/sessions", token: here.AccessToken}))
	}
	if diff := cmp.Diff([]session{{here.SessionID, "Go-http-client/1.1", true}, {old.SessionID, "Old TV", false}}, list()); diff != "" {
		t.Errorf("wrong list of login sessions (-want +got):\n%s", diff)
	}
	end := call{method: "DELETE", path: fmt.Sprintf("/api/auth/sessions/%d", old.SessionID), token: here.AccessToken}
	srv.wantStatus(204, end)
	srv.wantError(404, "not_found", end)
	srv.wantError(401, "session_revoked", call{method: "GET", path: "/api/auth/me", token: old.AccessToken})
	srv.wantError(401, "session_revoked", refreshCall(old.RefreshToken))
	if l := list(); len(l) != 1 {
		t.Errorf("after one of two login sessions has ended, the list must have one, but is %+v", l)
	}
}

// "Log out everywhere" ends all login sessions of a user together with their tickets, and no
// session of another user.
func TestLogoutEverywhere(t *testing.T) {
	srv := newTestServer(t)
	here, there, bob := srv.login(srv.ada), srv.login(srv.ada), srv.login(srv.bob)
	f := srv.add(srv.ada, teleplay.File{Size: 10})
	play := call{method: "GET", path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.ticket(there.AccessToken, f.ID, "").Ticket)}
	srv.wantStatus(200, play)
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout-all", token: here.AccessToken})
	for _, l := range []login{here, there} {
		srv.wantError(401, "session_revoked", call{method: "GET", path: "/api/auth/me", token: l.AccessToken})
		srv.wantError(401, "session_revoked", call{method: "POST", path: "/api/auth/refresh", body: map[string]any{"refresh_token": l.RefreshToken}})
	}
	srv.wantError(401, "session_revoked", play)
	srv.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: bob.AccessToken})
	srv.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: srv.login(srv.ada).AccessToken})
}

// A node remembers an ended login session for at least a day. So it also refuses access tokens that
// were created when Options.AccessLife was longer.
func TestLogoutWithShorterAccessLife(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.AccessLife = 24 * time.Hour })
	l := srv.login(srv.ada)
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: l.AccessToken})
	srv.clock.advance(23 * time.Hour)
	v := srv.anotherNode(func(o *options) { o.AccessLife = 15 * time.Minute })
	v.wantError(401, "session_revoked", call{method: "GET", path: "/api/auth/me", token: l.AccessToken})
}

// When a login session has ended in the library, but not by a request to the leader, the leader
// still refuses the session's tokens within a few seconds.
func TestSessionEndedByAnotherNode(t *testing.T) {
	timed := needs.IdleMachine(t)
	srv := newTestServer(t)
	l := srv.login(srv.ada)
	must(t, srv.db.EndSession(t.Context(), srv.ada.ID, l.SessionID))
	ended := time.Now()
	wait.Until(t, "the access token is refused", func() bool {
		return srv.do(call{method: "GET", path: "/api/auth/me", token: l.AccessToken}).StatusCode == 401
	})
	if took := time.Since(ended); timed && took > 5*time.Second {
		t.Errorf("the access token was accepted for %v, want at most 5 s", took)
	}
}
