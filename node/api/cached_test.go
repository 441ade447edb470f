package api_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/node/api"
)

func TestCachedRangesAndConnection(t *testing.T) {
	srv := newTestServer(t, func(o *options) {
		o.Options.Connection = func(string) api.Connection { return api.Connection{Rate: 250_000} }
		o.Options.Cached = func(_ string, f teleplay.File) []teleplay.Range {
			if f.Name == "New.mp4" {
				return nil
			}
			return []teleplay.Range{{Length: 1 << 20}, {Start: 2 << 20, Length: f.Size - 2<<20}}
		}
	})
	token := srv.login(srv.ada).AccessToken
	cached := func(user teleplay.User, name string) string {
		return "/api/files/" + itoa(srv.add(user, teleplay.File{Name: name, Size: 3_000_000}).ID) + "/cached"
	}
	for path, want := range map[string]string{
		"/api/connection":              `{"telegram":false}`,
		cached(srv.ada, "New.mp4"):     `{"size":3000000,"ranges":[],"telegram":false,"rate":250000}`,
		cached(srv.ada, "Started.mp4"): `{"size":3000000,"ranges":[{"start":0,"end":1048576},{"start":2097152,"end":3000000}],"telegram":false,"rate":250000}`,
	} {
		if got := string(srv.wantStatus(200, call{method: "GET", path: path, token: token}).body); got != want {
			t.Errorf("GET %s returns %s, want %s", path, got, want)
		}
	}
	srv.wantFields("", "/api/auth/bot-info", "telegram", "false")
	srv.wantError(404, "not_found", call{method: "GET", path: cached(srv.bob, "Private.mp4"), token: token})
}

func TestKeepAliveCountsAsAViewerAndSavesNothing(t *testing.T) {
	positions := make(chan float64, 8)
	srv := newTestServer(t, func(o *options) {
		o.Watched = func(_ string, _ keep.Viewer, u teleplay.ProgressUpdate) { positions <- u.Position }
	})
	path := "/api/files/" + itoa(srv.add(srv.ada, teleplay.File{Size: 100, Duration: 600}).ID) + "/progress"
	report := call{method: "PUT", path: path, token: srv.login(srv.bob).AccessToken, body: map[string]any{"position": 12, "keepalive": true}}
	srv.wantStatus(404, report)
	report.token = srv.login(srv.ada).AccessToken
	srv.wantStatus(200, report)
	if len(positions) != 1 || <-positions != 12 {
		t.Error("only Ada's report must count as a sign of a viewer")
	}
	if saved := string(srv.wantStatus(200, call{method: "GET", path: path, token: report.token}).body); !strings.Contains(saved, `"position":0`) {
		t.Errorf("the saved progress is %s, want position 0", saved)
	}
}
