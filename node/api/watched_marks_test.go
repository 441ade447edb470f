package api_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Marking a long series as watched does not push a started film out of the list of started files.
func TestStartedFilmOutlastsWatchedMarks(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := newTestServer(t)
	_, err := srv.DB.SaveProgress(t.Context(), srv.Ada.ID, srv.NewObject(srv.Ada, "file"), teleplay.ProgressUpdate{Position: 100})
	check.OK(t, err)
	var ids []int32
	for range 100 {
		ids = append(ids, srv.Add(srv.Ada, teleplay.File{}).ID)
	}
	srv.Clock.Advance(time.Minute)
	check.OK(t, srv.DB.MarkFiles(t.Context(), srv.Ada.ID, ids, teleplay.Marks{Watched: new(true)}))
	if n := len(apitest.Decode[[]any](t,
		srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/tv/continue", Token: srv.Login(srv.Ada).AccessToken}))); n != 1 {
		t.Errorf("%d files are started, want 1", n)
	}
}
