package api_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

// afterLookup is a library that calls a function, once, after it has found a file.
type afterLookup struct {
	apiparts.Catalog
	then *atomic.Pointer[func()]
}

func (l afterLookup) File(ctx context.Context, user, id int32) (teleplay.File, error) {
	f, err := l.Catalog.File(ctx, user, id)
	if then := l.then.Swap(nil); then != nil {
		(*then)()
	}
	return f, err
}

// A login ends after it was checked, and before the response begins.
func TestZIPsAndStreamsPassTheSameCheck(t *testing.T) {
	var then atomic.Pointer[func()]
	srv := newTestServer(t, func(o *apitest.Options) { o.Catalog = afterLookup{o.Catalog, &then} })
	film := apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Size: 100}).ID)
	for _, path := range []string{"/api/stream/" + film, "/api/download/" + film, "/api/archive?file_ids=" + film} {
		login := srv.Login(srv.Ada)
		srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: login.AccessToken})
		then.Store(new(func() {
			if err := srv.DB.EndSession(t.Context(), srv.Ada.ID, login.SessionID); err != nil {
				t.Error(err)
			}
			if err := api.RefreshAccessLists(t.Context(), srv.API); err != nil {
				t.Error(err)
			}
		}))
		srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: path, Token: login.AccessToken})
	}
}
