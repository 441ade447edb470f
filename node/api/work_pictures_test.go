package api_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"image/png"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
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

func TestLogoOfAWork(t *testing.T) {
	srv := newTestServer(t)
	token, id := srv.Login(srv.Ada).AccessToken, srv.WorkOf(srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}))
	r := details.Result{Pictures: []details.Picture{{Name: details.Logo, Origin: "test", JPEG: []byte("png")}}}
	check.OK(t, srv.DB.WorkDetails.Store(t.Context(), details.Task{Work: id}, r))
	url := apitest.Decode[struct {
		URL string `json:"logo_url"`
	}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/works/" + apitest.Itoa(id), Token: token})).URL
	got := srv.WantStatus(200, apitest.Call{Method: "GET", Path: url, Token: token})
	check.Equal(t, string(got.Bytes)+" "+got.Header.Get("Content-Type"), "png image/png")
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

func TestAgesOfSeveralWorks(t *testing.T) {
	srv := newTestServer(t)
	token, folder := srv.Login(srv.Ada).AccessToken, srv.NewObject(srv.Ada, "folder")
	film := srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000, Folder: folder})
	post := func(files []int32, age int) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/works/batch-age", Token: token, Body: map[string]any{"file_ids": files, "min_age": age}}
	}
	unrated := "/api/works/unrated?folder_ids=" + apitest.Itoa(folder)
	srv.WantError(422, "invalid", post([]int32{film.ID}, 22))
	srv.WantError(422, "invalid", post(make([]int32, 101), 6))
	srv.WantFields(token, unrated, "films", "1")
	srv.WantStatus(200, post([]int32{film.ID}, 6))
	srv.WantFields(token, unrated, "films", "0")
}

func TestPosterAndPlotOfAWork(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	work := "/api/works/" + apitest.Itoa(srv.GivePoster(srv.WorkOf(srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}))))
	patch := func(field string, value any) apitest.Call {
		return apitest.Call{Method: "PATCH", Path: work, Token: token, Body: map[string]any{field: value}}
	}
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 600, 900))); err != nil {
		t.Fatal(err)
	}
	srv.WantStatus(204, patch("poster", picture.Bytes()))
	srv.WantStatus(204, patch("plot", " Water.\x00"))
	for _, bad := range []any{"no base64", []byte("<svg/>"), picture.Bytes()[:100], 7} {
		srv.WantError(422, "invalid", patch("poster", bad))
	}
	srv.WantError(422, "invalid", patch("plot", strings.Repeat("я", 5001)))
	srv.WantFields(token, work, "plot", `"Water."`)
	poster := apitest.Call{Method: "GET", Path: work + "/pictures/poster", Token: token}
	if c, err := jpeg.DecodeConfig(bytes.NewReader(srv.WantStatus(200, poster).Bytes)); err != nil || c.Width != 500 || c.Height != 750 {
		t.Errorf("the poster has %d × %d pixels (%v), want 500 × 750", c.Width, c.Height, err)
	}
	srv.WantStatus(204, patch("poster", ""))
	srv.WantError(404, "not_found", poster)
}
