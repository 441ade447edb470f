package api_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Marking a long series as watched does not push a started film out of the list of started files.
func TestStartedFilmOutlastsWatchedMarks(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := newTestServer(t)
	_, err := srv.db.SaveProgress(t.Context(), srv.ada.ID, srv.newObject(srv.ada, "file"), teleplay.ProgressUpdate{Position: 100})
	must(t, err)
	var ids []int32
	for range 100 {
		ids = append(ids, srv.add(srv.ada, teleplay.File{}).ID)
	}
	srv.clock.advance(time.Minute)
	must(t, srv.db.MarkFiles(t.Context(), srv.ada.ID, ids, teleplay.Marks{Watched: new(true)}))
	if n := len(decode[[]any](t, srv.wantStatus(200, call{method: "GET", path: "/api/tv/continue", token: srv.login(srv.ada).AccessToken}))); n != 1 {
		t.Errorf("%d files are started, want 1", n)
	}
}
