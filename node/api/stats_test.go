package api_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// The API counts its responses by route and status. IDs and alternative paths of a route do not
// create separate counters. All unknown paths are counted together.
func TestStats(t *testing.T) {
	change, opened := openStalledStreams(func() *stalledStream { return &stalledStream{first: make([]byte, 10)} })
	srv := newTestServer(t, change)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10_000})
	for id := range int32(3) {
		srv.WantStatus(404, apitest.Call{Method: "GET", Path: "/api/folders/" + apitest.Itoa(id+1), Token: token})
		srv.WantStatus(404, apitest.Call{Method: "GET", Path: "/api/tv/folder/" + apitest.Itoa(id+1), Token: token})
		srv.WantStatus(404, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/nothing/%d", id)})
	}
	play := srv.Raw(apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token})
	<-opened
	want := api.Stats{Streams: 1, Responses: map[api.ResponseKind]int64{
		{Method: "POST", Route: "/api/auth/web-link", StatusCode: 200}: 1,
		{Method: "GET", Route: "/api/folders/{id}", StatusCode: 404}:   6,
		{Method: "GET", Route: "/api/stream/{id}", StatusCode: 200}:    1,
		{StatusCode: 404}: 3,
	}}
	if diff := cmp.Diff(want, srv.API.Stats()); diff != "" {
		t.Errorf("wrong statistics of the API (-want +got):\n%s", diff)
	}
	_ = play.Body.Close()
	check.OK(t, srv.Stop())
	if n := srv.API.Stats().Streams; n != 0 {
		t.Errorf("the API counts %d open streams after its shutdown, want none", n)
	}
}
