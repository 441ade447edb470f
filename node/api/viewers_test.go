package api_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

func TestOnlyStreamsForPlayersAreFollowed(t *testing.T) {
	type stream struct {
		keep.Viewer
		from, to int64
	}
	began, ended := make(chan struct{}, 8), make(chan stream, 8)
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Playing = func(v keep.Viewer, _ teleplay.File, position func() int64) func() {
			from := position()
			began <- struct{}{}
			return func() { ended <- stream{v, from, position()} }
		}
	})
	token, f := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Name: "a.mkv", Size: 100_000})
	for _, path := range []string{"/api/download/%d", "/api/stream/%d?download=1"} {
		if srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf(path, f.ID), Token: token}); len(began) > 0 {
			t.Fatalf("%s counts as playing", path)
		}
	}
	srv.WantStatus(206,
		apitest.Call{Method: "GET", Path: fmt.Sprint("/api/stream/", f.ID), Token: token, Header: map[string][]string{"Range": {"bytes=1000-49999"}}})
	if s := <-ended; s.User != srv.Ada.ID || s.File != f.ID || s.Guest || s.from != 1000 || s.to != 50_000 {
		t.Errorf("the stream was followed as %+v, want Ada's from 1000 to 50000", s)
	}
}

func TestProgressReportsNameTheSiteOfTheirNode(t *testing.T) {
	sites := make(chan string, 8)
	seeSites := func(o *apitest.Options) {
		o.Members = func() []api.Member {
			return []api.Member{{URL: "http://10.0.0.1", Site: "town"}, {URL: "", Site: "cabin"}} // the follower of a test has no URL
		}
		o.Watched = func(site string, _ keep.Viewer, _ teleplay.ProgressUpdate) { sites <- site }
	}
	srv := newTestServer(t, seeSites)
	follower := followerWith(srv, forwardDirectly, seeSites)
	report := apitest.Call{Method: "PUT", Token: srv.Login(srv.Bob).AccessToken, Body: map[string]any{"position": 12},
		Path: fmt.Sprintf("/api/files/%d/progress", srv.Add(srv.Ada, teleplay.File{Name: "a.mkv", Size: 100}).ID)}
	if srv.WantStatus(404, report); len(sites) > 0 {
		t.Fatal("a report about the file of somebody else was passed on")
	}
	report.Token = srv.Login(srv.Ada).AccessToken
	srv.WantStatus(200, report)
	follower.WantStatus(200, report)
	if own, other := <-sites, <-sites; own != "" || other != "cabin" {
		t.Errorf("the reports have the sites %q and %q, want the leader's own and cabin", own, other)
	}
}
