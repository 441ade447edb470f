package api_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

const listEndedSessions = "list ended login sessions and deleted app passwords"

// A node that starts without its catalog accepts tickets, except those of ended login sessions. If
// the node has no saved list of ended sessions, or a damaged one, it refuses all tickets.
func TestTicketsWithoutCatalog(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ended")
	keep := func(o *apitest.Options) { o.EndedSessionsFile = file }
	srv := newTestServer(t, keep)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	play := func(l apitest.Login) apitest.Call {
		return apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.Ticket(l.AccessToken, f.ID, "").Ticket)}
	}
	live, ended := srv.Login(srv.Ada), srv.Login(srv.Ada)
	good, dead := play(live), play(ended)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: ended.AccessToken})
	check.OK(t, srv.Stop())
	if i, err := os.Stat(file); err != nil || i.Mode().Perm() != 0o600 {
		t.Fatalf("the saved list of ended sessions has the wrong file mode or is missing: %v (error: %v)", i, err)
	}

	second := func(change ...func(*apitest.Options)) *apitest.Server {
		v := srv.AnotherNode(change...)
		api.ShortenWaits(v.API)
		return v
	}
	dbtest.Fail(t, srv.DB, listEndedSessions, teleplay.ErrUnavailable)
	alone := second(keep)
	alone.WantStatus(200, good)
	alone.WantError(401, "session_revoked", dead)

	second().WantError(503, "no_leader", good)
	b, err := os.ReadFile(file)
	check.OK(t, err)
	if strings.Contains(string(b), fmt.Sprint(ended.SessionID)) {
		t.Error("the file with the list of ended login sessions contains the ID of a session as plain text, want an encrypted list")
	}
	b[len(b)-1] ^= 1
	check.OK(t, os.WriteFile(file, b, 0o600))
	second(keep).WantError(503, "no_leader", good)
}

// A node that cannot read the list of ended login sessions does not become the leader, and reports
// the problem at /ready.
func TestEndedSessionsUnknown(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	dbtest.Fail(t, srv.DB, listEndedSessions, dbtest.ErrDown)
	v := srv.AnotherNode()
	api.ShortenWaits(v.API)
	if a := v.WantStatus(503, apitest.Call{Method: "GET", Path: "/ready"}); !strings.Contains(string(a.Bytes), `"sessions":{"ok":false`) {
		t.Errorf("/ready does not report that the ended login sessions are unknown: %s", a.Bytes)
	}
	v.WantError(503, "no_leader", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: token})
}
