package api_test

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

func TestThumbnails(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	with, without := srv.add(srv.ada, teleplay.File{Size: 10}), srv.add(srv.ada, teleplay.File{Size: 10})
	must(t, srv.db.SetThumb(t.Context(), with.ID, teleplay.Thumb{ETag: "abc", Bytes: []byte("\xff\xd8jpeg")}))
	for _, path := range []string{"/api/thumbnail/%d", "/api/stream/%d/thumbnail", "/api/thumbnail/%d?w=320"} {
		path := fmt.Sprintf(path, with.ID)
		a := srv.wantStatus(200, call{method: "GET", path: path, token: token})
		if string(a.body) != "\xff\xd8jpeg" || a.Header.Get("Content-Type") != "image/jpeg" || a.Header.Get("Cache-Control") != "private, max-age=604800" {
			t.Errorf("%s: the response has the wrong thumbnail %q or wrong headers %v", path, a.body, a.Header)
		}
		h := srv.wantStatus(200, call{method: "HEAD", path: path, token: token})
		if h.Header.Get("Content-Length") != "6" || h.Header.Get("ETag") != a.Header.Get("ETag") {
			t.Errorf("HEAD %s: wrong Content-Length or ETag in %v", path, h.Header)
		}
		srv.wantStatus(304, call{method: "GET", path: path, token: token, header: map[string][]string{"If-None-Match": {a.Header.Get("ETag")}}})
	}
	srv.wantError(404, "not_found", call{method: "GET", path: fmt.Sprintf("/api/thumbnail/%d", without.ID), token: token})
	srv.wantError(422, "invalid", call{method: "GET", path: fmt.Sprintf("/api/thumbnail/%d?w=200", with.ID), token: token})
	f := decode[struct {
		ThumbnailURL *string `json:"thumbnail_url"`
	}](t, srv.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/files/%d", with.ID), token: token}))
	if f.ThumbnailURL == nil || *f.ThumbnailURL != fmt.Sprintf("/api/thumbnail/%d", with.ID) {
		t.Errorf("thumbnail_url of a file with a thumbnail is missing or wrong: %v", f.ThumbnailURL)
	}
}

// frameBody returns the body of a request that sends a picture of this width.
func frameBody(t *testing.T, width int) map[string][]byte {
	var b bytes.Buffer
	must(t, jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, width, 8)), nil))
	return map[string][]byte{"jpeg": append(b.Bytes(), make([]byte, 200<<10)...)} // as large as a detailed frame
}

// The first frame that somebody sends becomes the thumbnail, also from a member and through a follower.
func TestFrameBecomesThumbnail(t *testing.T) {
	leader := newTestServer(t)
	srv := leader.anotherNode(func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, leader.api) })
	folder, token := srv.shareWithBob(), srv.login(srv.bob).AccessToken
	film := "/api/thumbnail/" + itoa(srv.add(srv.ada, teleplay.File{Folder: folder}).ID)
	song := "/api/thumbnail/" + itoa(srv.add(srv.ada, teleplay.File{Folder: folder, Kind: teleplay.Audio}).ID)
	srv.wantError(422, "invalid", call{method: "PUT", path: song, token: token, body: frameBody(t, 64)})
	for _, bad := range []any{`{}`, `{"jpeg":"data:,"}`, `{"jpeg":"AAAA"}`, frameBody(t, 1921)} {
		srv.wantError(422, "invalid", call{method: "PUT", path: film, token: token, body: bad})
	}
	for _, width := range []int{64, 32} {
		if f := srv.wantStatus(200, call{method: "PUT", path: film, token: token, body: frameBody(t, width)}).body; !strings.Contains(string(f), `"placeholder":"data:image/jpeg`) {
			t.Errorf("the file has no placeholder: %s", f)
		}
		stored := srv.wantStatus(200, call{method: "GET", path: film, token: token}).body
		if c, err := jpeg.DecodeConfig(bytes.NewReader(stored)); err != nil || c.Width != 64 || len(stored) > 2000 {
			t.Errorf("the thumbnail is %d pixels wide and has %d bytes (error %v), want the first frame, encoded again", c.Width, len(stored), err)
		}
	}
	srv.wantStatus(200, call{method: "PUT", path: film, token: srv.login(srv.ada).AccessToken, body: frameBody(t, 16)})
	if c, err := jpeg.DecodeConfig(bytes.NewReader(srv.wantStatus(200, call{method: "GET", path: film, token: token}).body)); err != nil || c.Width != 16 {
		t.Errorf("the thumbnail is %d pixels wide (error %v), want the owner's frame", c.Width, err)
	}
}
