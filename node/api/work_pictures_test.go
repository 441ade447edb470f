package api_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/details"
)

// givePoster stores a poster for a work, and returns the work's id.
func (srv *testServer) givePoster(work int32) int32 {
	srv.t.Helper()
	r := details.Result{Details: details.Details{MinAge: new(12)}, Pictures: []details.Picture{{Name: details.Poster, Origin: "test", JPEG: []byte("jpeg")}}}
	must(srv.t, srv.db.Works().Details().Store(srv.t.Context(), details.Task{Work: work}, r))
	return work
}

func TestPicturesOfWorks(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	work := "/api/works/" + itoa(srv.givePoster(srv.workOf(srv.add(srv.ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}))))
	url := decode[struct {
		URL string `json:"poster_url"`
	}](t, srv.wantStatus(200, call{method: "GET", path: work, token: token})).URL
	for path, want := range map[string]string{url: "private, max-age=604800", work + "/pictures/poster?v=old": "private, no-cache"} {
		got := srv.wantStatus(200, call{method: "GET", path: path, token: token})
		if string(got.body) != "jpeg" || got.Header.Get("Cache-Control") != want || got.Header.Get("Content-Type") != "image/jpeg" {
			t.Errorf("%s returns %q with %v, want the poster with %q", path, got.body, got.Header, want)
		}
		srv.wantStatus(304, call{method: "GET", path: path, token: token, header: http.Header{"If-None-Match": {got.Header.Get("ETag")}}})
	}
	srv.wantError(404, "not_found", call{method: "GET", path: work + "/pictures/backdrop", token: token})
	srv.wantError(404, "not_found", call{method: "GET", path: url, token: srv.login(srv.bob).AccessToken})
	srv.wantError(401, "unauthenticated", call{method: "GET", path: url})
}

func TestAgeOfAWork(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	work := "/api/works/" + itoa(srv.givePoster(srv.workOf(srv.add(srv.ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}))))
	put := func(body string) call { return call{method: "PUT", path: work + "/age", token: token, body: body} }
	srv.wantStatus(204, put(`{"min_age":0}`))
	for _, body := range []string{`{}`, `{"min_age":-1}`, `{"min_age":22}`, `{"min_age":"12"}`, `{"min_age":6.5}`} {
		srv.wantError(422, "invalid", put(body))
	}
	srv.wantFields(token, work, "min_age", "0")
	srv.wantStatus(204, put(`{"min_age":null}`))
	srv.wantFields(token, work, "min_age", "12")
}
