package api_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestPicturesOfWorks(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	work := "/api/works/" + apitest.Itoa(srv.GivePoster(srv.WorkOf(srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}))))
	url := apitest.Decode[struct {
		URL string `json:"poster_url"`
	}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: work, Token: token})).URL
	for path, want := range map[string]string{url: "private, max-age=604800", work + "/pictures/poster?v=old": "private, no-cache"} {
		got := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token})
		if string(got.Bytes) != "jpeg" || got.Header.Get("Cache-Control") != want || got.Header.Get("Content-Type") != "image/jpeg" {
			t.Errorf("%s returns %q with %v, want the poster with %q", path, got.Bytes, got.Header, want)
		}
		srv.WantStatus(304, apitest.Call{Method: "GET", Path: path, Token: token, Header: http.Header{"If-None-Match": {got.Header.Get("ETag")}}})
	}
	srv.WantError(404, "not_found", apitest.Call{Method: "GET", Path: work + "/pictures/backdrop", Token: token})
	srv.WantError(404, "not_found", apitest.Call{Method: "GET", Path: url, Token: srv.Login(srv.Bob).AccessToken})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: url})
}

func TestAgeOfAWork(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	work := "/api/works/" + apitest.Itoa(srv.GivePoster(srv.WorkOf(srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}))))
	put := func(body string) apitest.Call {
		return apitest.Call{Method: "PUT", Path: work + "/age", Token: token, Body: body}
	}
	srv.WantStatus(204, put(`{"min_age":0}`))
	for _, body := range []string{`{}`, `{"min_age":-1}`, `{"min_age":22}`, `{"min_age":"12"}`, `{"min_age":6.5}`} {
		srv.WantError(422, "invalid", put(body))
	}
	srv.WantFields(token, work, "min_age", "0")
	srv.WantStatus(204, put(`{"min_age":null}`))
	srv.WantFields(token, work, "min_age", "12")
}
