package api_test

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/health/checklist"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestChecklistTicksItselfOff in cmd/teleplay/tests/simulated has the other steps.
func TestChecklistCountsPostersAndLookups(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda)
	token := srv.Login(srv.Ada).AccessToken
	hasPosters := func() bool {
		list := apitest.Decode[checklist.List](t, srv.WantStatus(200, apitest.GetWith(token, "/api/admin/checklist")))
		return slices.Contains(list.Steps, checklist.Step{Name: "posters", Done: true})
	}
	check.Equal(t, hasPosters(), false)
	srv.GivePoster(srv.WorkOf(srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv"})))
	check.Equal(t, hasPosters(), true)
	srv.Add(srv.Ada, teleplay.File{Name: "Kite (2002).mkv"})
	srv.SwitchLookupsOn()
	check.Equal(t, hasPosters(), false)
	srv.WantStatus(200, apitest.Call{Method: "PUT", Path: "/api/lookups", Token: token, Body: map[string]any{"folder_ids": []int{}, "releases": true}})
	check.Equal(t, hasPosters(), true)
}
