package api_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// libraryWithoutSessions is a library that cannot list the ended login sessions.
type libraryWithoutSessions struct{ api.Library }

func (libraryWithoutSessions) Revoked(context.Context, time.Time) ([]teleplay.Session, error) {
	return nil, teleplay.ErrUnavailable
}

// A node that starts without its catalog accepts tickets, except those of ended login sessions. If
// the node has no saved list of ended sessions, or a damaged one, it refuses all tickets.
func TestTicketsWithoutCatalog(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ended")
	keep := func(o *options) { o.EndedSessionsFile = file }
	cut := func(o *options) { o.Catalog = libraryWithoutSessions{o.Catalog} }
	srv := newTestServer(t, keep)
	f := srv.add(srv.ada, teleplay.File{Size: 10})
	play := func(l login) call {
		return call{method: "GET", path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.ticket(l.AccessToken, f.ID, "").Ticket)}
	}
	live, ended := srv.login(srv.ada), srv.login(srv.ada)
	good, dead := play(live), play(ended)
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: ended.AccessToken})
	must(t, srv.stop())
	if i, err := os.Stat(file); err != nil || i.Mode().Perm() != 0o600 {
		t.Fatalf("the saved list of ended sessions has the wrong file mode or is missing: %v (error: %v)", i, err)
	}

	second := func(change ...func(*options)) *testServer {
		v := srv.anotherNode(change...)
		api.ShortenWaits(v.api)
		return v
	}
	alone := second(keep, cut)
	alone.wantStatus(200, good)
	alone.wantError(401, "session_revoked", dead)

	second(cut).wantError(503, "no_leader", good)
	b, err := os.ReadFile(file)
	must(t, err)
	if strings.Contains(string(b), fmt.Sprint(ended.SessionID)) {
		t.Error("the file with the list of ended login sessions contains the ID of a session as plain text, want an encrypted list")
	}
	b[len(b)-1] ^= 1
	must(t, os.WriteFile(file, b, 0o600))
	second(keep, cut).wantError(503, "no_leader", good)
}

type libraryWithUnreadableSessions struct{ api.Library }

func (libraryWithUnreadableSessions) Revoked(context.Context, time.Time) ([]teleplay.Session, error) {
	return nil, teleplay.Fail(teleplay.ErrUnavailable, "catalog_down", "The library is not available.")
}

// A node that cannot read the list of ended login sessions does not become the leader, and reports
// the problem at /ready.
func TestEndedSessionsUnknown(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	v := srv.anotherNode(func(o *options) { o.Catalog = libraryWithUnreadableSessions{o.Catalog} })
	api.ShortenWaits(v.api)
	if a := v.wantStatus(503, call{method: "GET", path: "/ready"}); !strings.Contains(string(a.body), `"sessions":{"ok":false`) {
		t.Errorf("/ready does not report that the ended login sessions are unknown: %s", a.body)
	}
	v.wantError(503, "no_leader", call{method: "GET", path: "/api/auth/me", token: token})
}
