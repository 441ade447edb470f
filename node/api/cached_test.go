package api_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

func TestCachedRangesAndConnection(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Options.Connection = func(string) api.Connection { return api.Connection{Rate: 250_000} }
		o.Options.Cached = func(_ string, f teleplay.File) []teleplay.Range {
			if f.Name == "New.mp4" {
				return nil
			}
			return []teleplay.Range{{Length: 1 << 20}, {Start: 2 << 20, Length: f.Size - 2<<20}}
		}
	})
	token := srv.Login(srv.Ada).AccessToken
	cached := func(user teleplay.User, name string) string {
		return "/api/files/" + apitest.Itoa(srv.Add(user, teleplay.File{Name: name, Size: 3_000_000}).ID) + "/cached"
	}
	for path, want := range map[string]string{
		"/api/connection":              `{"telegram":false}`,
		cached(srv.Ada, "New.mp4"):     `{"size":3000000,"ranges":[],"telegram":false,"rate":250000}`,
		cached(srv.Ada, "Started.mp4"): `{"size":3000000,"ranges":[{"start":0,"end":1048576},{"start":2097152,"end":3000000}],"telegram":false,"rate":250000}`,
	} {
		if got := string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token}).Bytes); got != want {
			t.Errorf("GET %s returns %s, want %s", path, got, want)
		}
	}
	srv.WantFields("", "/api/auth/bot-info", "telegram", "false")
	srv.WantError(404, "not_found", apitest.Call{Method: "GET", Path: cached(srv.Bob, "Private.mp4"), Token: token})
}

func TestKeepAliveCountsAsAViewerAndSavesNothing(t *testing.T) {
	positions := make(chan float64, 8)
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Watched = func(_ string, _ keep.Viewer, u teleplay.ProgressUpdate) { positions <- u.Position }
	})
	path := "/api/files/" + apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Size: 100, Duration: 600}).ID) + "/progress"
	report := apitest.Call{Method: "PUT", Path: path, Token: srv.Login(srv.Bob).AccessToken, Body: map[string]any{"position": 12, "keepalive": true}}
	srv.WantStatus(404, report)
	report.Token = srv.Login(srv.Ada).AccessToken
	srv.WantStatus(200, report)
	if len(positions) != 1 || <-positions != 12 {
		t.Error("only Ada's report must count as a sign of a viewer")
	}
	if saved := string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: report.Token}).Bytes); !strings.Contains(saved, `"position":0`) {
		t.Errorf("the saved progress is %s, want position 0", saved)
	}
}

func TestNothingIsFetchedAheadWhileAnotherVersionPlays(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Watched = func(string, keep.Viewer, teleplay.ProgressUpdate) { t.Error("the report counts as a sign of a viewer") }
	})
	token, path := srv.Login(srv.Ada).AccessToken, "/api/files/"+apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Size: 900, Duration: 600}).ID)+"/progress"
	srv.WantStatus(200, apitest.Call{Method: "PUT", Path: path, Token: token, Body: map[string]any{"position": 120, "other_version": true}})
	srv.WantFields(token, path, "position", "120")
}
