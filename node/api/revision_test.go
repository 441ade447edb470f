package api_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestRevision(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	ask := func(status int, known string) apitest.Response {
		t.Helper()
		return srv.WantStatus(status, apitest.Call{Method: "GET", Path: "/api/tv/revision", Token: token, Header: http.Header{"If-None-Match": {known}}})
	}
	type revision struct {
		Rev            int64
		FilesCreatedAt string `json:"files_created_at"`
	}
	a := ask(200, `"other"`)
	tag, empty := a.Header.Get("ETag"), apitest.Decode[revision](t, a)
	if empty.FilesCreatedAt != "1970-01-01T00:00:00.000Z" {
		t.Errorf("wrong response with the revision of an empty library: %s", a.Bytes)
	}
	if a := ask(304, "W/"+tag+`, "other"`); a.Header.Get("ETag") != tag || len(a.Bytes) > 0 {
		t.Errorf("wrong ETag or a body in the response with status 304: %v %s", a.Header, a.Bytes)
	}
	srv.Add(srv.Bob, teleplay.File{Size: 10})
	ask(304, tag)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	a = ask(200, tag)
	if got := apitest.Decode[revision](t, a); got.Rev != empty.Rev+1 || got.FilesCreatedAt != f.Created.Format("2006-01-02T15:04:05.000Z") {
		t.Errorf("wrong response with the revision of the library after an upload: %s", a.Bytes)
	}
	ask(304, a.Header.Get("ETag"))
}
