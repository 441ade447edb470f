package api_test

import (
	"html"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

const browserAccept = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"

// open sends a request as a browser does for a page, and returns the status and the body.
func (srv *testServer) open(path string, header http.Header) (int, string) {
	srv.t.Helper()
	h := http.Header{"Accept": {browserAccept}}
	for name, values := range header {
		h[name] = values
	}
	a := srv.raw(call{method: "GET", path: path, header: h})
	defer a.Body.Close()
	body, err := io.ReadAll(a.Body)
	must(srv.t, err)
	return a.StatusCode, string(body)
}

func TestPageOfAPublicLink(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	film := srv.upload(token, "Tom <b>.mp4", []byte("the film"))
	subtitle := srv.upload(token, "Tom <b>.de.srt", []byte("1\r\n00:00:01,000 --> 00:00:02,000\r\nGr\xfc\xdfe\r\n"))
	other := srv.upload(token, "Diary.srt", []byte("private"))
	must(t, srv.db.SetThumb(t.Context(), film, teleplay.Thumb{Bytes: []byte("poster")}))
	created, link := srv.addLink(token, map[string]any{"file_id": film})
	id := created.ID

	for name, c := range map[string]struct {
		path   string
		header http.Header
	}{
		"VLC":              {link, http.Header{"Accept": {"*/*"}}},
		"a Java player":    {link, http.Header{"Accept": {"text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2"}}},
		"a range":          {link, http.Header{"Range": {"bytes=0-"}}},
		"a download":       {link + "?download=1", nil},
		"a name":           {link + "/subtitles.mp4", nil},
		"another name":     {link + "/thumbnail", nil},
		"an old app's URL": {strings.Replace(link, "/public/", "/stream/s/", 1), nil},
	} {
		if _, body := srv.open(c.path, c.header); body != "the film" {
			t.Errorf("%s does not get the bare file, but %s", name, body)
		}
	}

	_, page := srv.open(link, nil)
	if strings.Contains(page, "<b>") || !strings.Contains(page, `label="German"`) {
		t.Errorf("the page has the name as markup, or lacks the subtitles: %s", page)
	}
	for attribute, want := range map[string]string{`<video [^>]*src`: "the film", `poster`: "poster", `<track [^>]*src`: "WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nGrüße\n", `class="button" href`: "the film"} {
		path := regexp.MustCompile(attribute + `="([^"]*)"`).FindStringSubmatch(page)[1]
		if got := string(srv.wantStatus(200, call{method: "GET", path: html.UnescapeString(path)}).body); got != want {
			t.Errorf("%s leads to %q, want %q", attribute, got, want)
		}
	}
	srv.wantError(404, "not_found", call{method: "GET", path: link + "/subtitles/" + itoa(other)})
	srv.wantError(404, "not_found", call{method: "GET", path: link + "/thumbnail/" + itoa(srv.newObject(srv.ada, "file"))})

	srv.wantStatus(200, call{method: "PATCH", path: "/api/links/" + itoa(id), token: token, body: map[string]any{"password": "secret"}})
	srv.wantStatus(401, call{method: "GET", path: link + "/subtitles/" + itoa(subtitle)})
	srv.wantStatus(401, call{method: "GET", path: link + "/thumbnail/" + itoa(film)})
	srv.wantStatus(204, call{method: "DELETE", path: "/api/links/" + itoa(id), token: token})
	if status, page := srv.open(link, nil); status != 404 || !strings.Contains(page, "Ask for a new link") {
		t.Errorf("a revoked link has status %d and the page %s", status, page)
	}
}
