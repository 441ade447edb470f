package api_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/node/api"
)

func TestLeaderWithOnlyALibrary(t *testing.T) {
	for name, only := range map[string]func(*options){
		"released field": func(o *options) { o.Leader = api.Leader{Library: o.Library} },
		"parts": func(o *options) { // the other fields no longer count
			o.Parts = apiparts.Parts{Catalog: o.Library}
		},
	} {
		t.Run(name, func(t *testing.T) {
			srv := newTestServer(t)
			bare := srv.anotherNode(only, func(o *options) { o.AdminUsers = []int64{srv.ada.TelegramID} })
			token, file := bare.login(srv.ada).AccessToken, itoa(srv.add(srv.ada, teleplay.File{Size: 10}).ID)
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
				a := bare.raw(call{method: row.method, path: row.path, token: token})
				_ = a.Body.Close()
				if a.StatusCode != row.status {
					t.Errorf("%s %s: got status %d, want %d", row.method, row.path, a.StatusCode, row.status)
				}
			}
		})
	}
}
