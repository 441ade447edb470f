package api_test

import (
	"context"
	"slices"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

// onlyALibrary makes the node lead as the simplest other program does.
func onlyALibrary(o *apitest.Options) { o.Released = &api.Leader{Library: o.Catalog} }

func TestLeaderWithOnlyALibrary(t *testing.T) {
	srv := newTestServer(t)
	bare := srv.AnotherNode(onlyALibrary, func(o *apitest.Options) { o.AdminUsers = []int64{srv.Ada.TelegramID} })
	token, file := bare.Login(srv.Ada).AccessToken, apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Size: 10}).ID)
	for _, row := range []struct {
		status       int
		method, path string
	}{
		{200, "GET", "/api/files"},
		{200, "GET", "/api/folders"},
		{200, "GET", "/api/stream/" + file},
		{200, "GET", "/api/languages"},
		{200, "GET", "/api/bot-folder"},
		{200, "GET", "/api/channels"},
		{404, "GET", "/api/channels/1"},
		{200, "GET", "/api/storage-channel"},
		{200, "GET", "/api/lost-files"},
		{200, "GET", "/api/admin/channel"},
		{404, "GET", "/api/admin/safety"},
		{200, "GET", "/api/uploads"},
		{409, "POST", "/api/files/" + file + "/separate"},
		{404, "GET", "/api/works"},
		{404, "GET", "/api/works/filters"},
		{404, "GET", "/api/works/1/pictures/poster"},
		{404, "GET", "/api/keeps"},
		{404, "GET", "/api/lookups"},
		{404, "GET", "/api/profiles"},
		{404, "GET", "/api/admin/join-requests"},
		{404, "POST", "/api/admin/backup"},
		{404, "GET", "/api/admin/backup/new-key"},
	} {
		// openapi.json describes a whole node, so these responses are not compared with it.
		a := bare.Raw(apitest.Call{Method: row.method, Path: row.path, Token: token})
		_ = a.Body.Close()
		if a.StatusCode != row.status {
			t.Errorf("%s %s: got status %d, want %d", row.method, row.path, a.StatusCode, row.status)
		}
	}
}

// allReleasedFields makes the node lead as another program that sets all it can.
func allReleasedFields(o *apitest.Options) {
	o.Released = &api.Leader{
		Library: o.Catalog, Bot: o.Bot, TrashLife: o.TrashLife, Profiles: o.Profiles, Apps: o.Apps, Keeper: o.Keeper, Lookups: o.Lookups,
		Prepare: o.Prepare, PrepareNext: o.PrepareNext, Watched: o.Watched, AddImportDetails: o.AddImportDetails, SeparateFile: o.SeparateFile,
		Receiver: o.Receiver, CheckUploads: o.CheckUploads, StoredContents: o.StoredContents, StoredFacts: o.StoredFacts, Prober: o.Prober,
		Languages: o.Languages, WorkLists: o.WorkLists, WorkDetails: o.WorkDetails, Corrections: o.Corrections, Paths: o.Paths,
		BotFolders: o.BotFolders, Strangers: o.JoinRequests, BackUpNow: o.BackUpNow, RecoveryKeys: o.RecoveryKeys,
		Backup: func(context.Context) (api.BackupStatus, error) { return api.BackupStatus{}, nil },
	}
}

// With all released fields, a route works unless it needs all parts. With only a library, it may refuse, but not break.
func TestEachRouteAnswersOtherPrograms(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda, forAllRoutes)
	full := srv.AnotherNode(apitest.OnlyAda, forAllRoutes, allReleasedFields)
	bare := srv.AnotherNode(apitest.OnlyAda, forAllRoutes, onlyALibrary)
	token := srv.Login(srv.Ada).AccessToken
	guarded := append(api.RoutesThatNeedAllParts(), "PATCH /api/playback-settings")
	operationsWithLogin(t, func(method, path string, op *openapi3.Operation) {
		for _, node := range []*apitest.Server{full, bare} {
			c := validCall(srv, method, path, op)
			c.Token = token
			status := requestHeaders(node, c, "").StatusCode
			if endsLogins(path) {
				token = srv.Login(srv.Ada).AccessToken
			}
			switch refused := slices.Contains(guarded, method+" "+path); {
			case status >= 500:
				t.Errorf("%s %s: status %d. If it calls what other programs lack, mark it with needsAllParts in routes.go.", method, path, status)
			case refused && status != 404, !refused && node == full && status/100 != 2:
				t.Errorf("%s %s: status %d; it needs all parts: %v", method, path, status, refused)
			}
		}
	})
}

// Only the catalog knows whether a channel lets its files be sent.
func TestOtherProgramsSendAttachedFilesOnlyIfTheCatalogAgrees(t *testing.T) {
	srv := newTestServer(t)
	film := apitest.GetWith(srv.Login(srv.Ada).AccessToken, "/api/stream/%d", srv.Add(srv.Ada, teleplay.File{Size: 10}).ID)
	knowing := &apitest.AttachedFiles{DB: srv.DB}
	for status, lib := range map[int]api.Library{200: knowing, 503: struct{ api.Library }{knowing}} {
		srv.AnotherNode(func(o *apitest.Options) { o.Released = &api.Leader{Library: lib} }).WantStatus(status, film)
	}
}

func TestLeaderDoesNotStartWithoutAllParts(t *testing.T) {
	srv := newTestServer(t)
	parts := apitest.LeaderParts(t, srv.DB)
	parts.Available, parts.Lists, parts.Receiver, parts.Keeper = nil, nil, (*receiver.Receiver)(nil), nil
	_, err := srv.API.Lead(t.Context(), api.Leader{Parts: parts})
	if want := "apiparts.Parts lacks Available, Receiver, Lists, Keeper"; err == nil || err.Error() != want {
		t.Errorf("got the error %v, want %s", err, want)
	}
}
