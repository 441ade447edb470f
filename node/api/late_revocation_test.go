package api_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// afterLookup is a library that calls a function, once, after it has found a file.
type afterLookup struct {
	api.Library
	then *atomic.Pointer[func()]
}

func (l afterLookup) File(ctx context.Context, user, id int32) (teleplay.File, error) {
	f, err := l.Library.File(ctx, user, id)
	if then := l.then.Swap(nil); then != nil {
		(*then)()
	}
	return f, err
}

// A login ends after it was checked, and before the response begins.
func TestZIPsAndStreamsPassTheSameCheck(t *testing.T) {
	var then atomic.Pointer[func()]
	srv := newTestServer(t, func(o *options) { o.Catalog = afterLookup{o.Catalog, &then} })
	film := itoa(srv.add(srv.ada, teleplay.File{Size: 100}).ID)
	for _, path := range []string{"/api/stream/" + film, "/api/download/" + film, "/api/archive?file_ids=" + film} {
		login := srv.login(srv.ada)
		srv.wantStatus(200, call{method: "GET", path: path, token: login.AccessToken})
		then.Store(new(func() {
			if err := srv.db.EndSession(t.Context(), srv.ada.ID, login.SessionID); err != nil {
				t.Error(err)
			}
			if err := api.RefreshAccessLists(t.Context(), srv.api); err != nil {
				t.Error(err)
			}
		}))
		srv.wantError(401, "session_revoked", call{method: "GET", path: path, token: login.AccessToken})
	}
}
