package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

func TestMediaTypes(t *testing.T) {
	const octets = "application/octet-stream"
	for _, row := range []struct {
		mime, name, want string
		inline           bool
	}{
		{"video/mp4", "a.mp4", "video/mp4", true},
		{"Video/MP4", "a.mp4", "video/mp4", true},
		{"video/x-matroska", "a.mkv", "video/x-matroska", true},
		{"audio/flac", "a", "audio/flac", true},
		{"image/jpeg", "a.jpg", "image/jpeg", true},
		{"image/png", "a", "image/png", true},
		{"image/gif", "a", "image/gif", true},
		{"image/webp", "a", "image/webp", true},
		{"image/avif", "a", "image/avif", true},
		{"image/svg+xml", "a.svg", octets, false},
		{"image/jpegx", "a", octets, false},
		{"text/html", "a.html", octets, false},
		{"text/html", "a.mp4", "video/mp4", true},
		{"text/xml", "a.xml", octets, false},
		{"application/pdf", "a.pdf", octets, false},
		{"video/", "a", octets, false},
		{"video/mp4; charset=x", "a", octets, false},
		{"video/mp4\r\nX-Evil: 1", "a", octets, false},
		{"text/html;video/mp4", "a", octets, false},
		{"video/mp4/x", "a", octets, false},
		{"video", "a", octets, false},
		{"", "Film.MKV", "video/x-matroska", true},
		{octets, "Film.mkv", "video/x-matroska", true},
		{"", "Song.flac", "audio/flac", true},
		{"", "page.html", octets, false},
		{"", "picture.svg", octets, false},
		{"", "none", octets, false},
		{"text/vnd.trolltech.linguist", "Match.ts", "video/mp2t", true},
		{"application/zip", "Match.ts", "video/mp2t", true},
		{"model/vnd.mts", "Holiday.mts", "video/mp2t", true},
		{"application/zip", "Novel.m4b", "audio/mp4", true},
		{"application/ogg", "Song.ogg", "audio/ogg", true},
		{"image/jpeg", "Film.mkv", "video/x-matroska", true},
		{"video/vnd.dlna.mpeg-tts", "Match.ts", "video/vnd.dlna.mpeg-tts", true},
		{"application/x-matroska", "Film", "video/x-matroska", true},
		{"application/mp4", "Film", "video/mp4", true},
		{"application/x-flac", "Song", "audio/flac", true},
		{"audio/x-flac", "Song", "audio/x-flac", true},
		{"application/x-mp3", "Song", "audio/mpeg", true},
		{"image/heic", "IMG_1.HEIC", "image/heic", true},
		{octets, "scan.jfif", "image/jpeg", true},
		{octets, "Film.vob", "video/mpeg", true},
		{octets, "Film.rmvb", "video/x-pn-realvideo", true},
		{octets, "Song.wma", "audio/x-ms-wma", true},
		{"audio/x-mpegurl", "playlist.m3u8", octets, false},
	} {
		got, inline := api.MediaType(teleplay.File{MIME: row.mime, Name: row.name})
		if got != row.want || inline != row.inline {
			t.Errorf("MIME type %q, name %q: got Content-Type %q and inline = %v, want %q and %v", row.mime, row.name, got, inline, row.want, row.inline)
		}
	}
	if got, _ := api.MediaType(teleplay.File{MIME: "audio/mpeg", Name: "Film.mkv", Kind: teleplay.Video}); got != "video/x-matroska" {
		t.Errorf("a film that was sent with the type of a song has the Content-Type %q, want video/x-matroska", got)
	}
}

// If the name of a file in the library has no extension, the downloaded file gets the one that fits
// its type.
func TestDownloadName(t *testing.T) {
	for _, row := range []struct{ name, mime, want string }{
		{"Harbour Lights", "video/x-matroska", "Harbour Lights.mkv"},
		{"Harbour Lights v1.2", "video/x-matroska", "Harbour Lights v1.2.mkv"},
		{"Harbour Lights.MKV", "video/x-matroska", "Harbour Lights.MKV"},
		{"Harbour Lights.mkv", "video/mp4", "Harbour Lights.mkv"},
		{"Harbour Lights.divx", "video/x-msvideo", "Harbour Lights.divx"},
		{"Manual", "application/pdf", "Manual.pdf"},
		{"Comic.cbz", "application/zip", "Comic.cbz"},
		{"Harbour Lights", "application/x-matroska", "Harbour Lights.mkv"},
		{"Makefile", "text/plain", "Makefile"},
		{"Harbour Lights", "", "Harbour Lights"},
	} {
		if got := api.DownloadName(teleplay.File{Name: row.name, MIME: row.mime}); got != row.want {
			t.Errorf("%q of type %q is downloaded as %q, want %q", row.name, row.mime, got, row.want)
		}
	}
}

func TestMediaHeaders(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	film := srv.Add(srv.Ada, teleplay.File{Size: 10, MIME: "video/mp4", Name: "Film.mp4"})
	song := srv.Add(srv.Ada, teleplay.File{Size: 10, MIME: "audio/flac", Name: "Song.flac", Kind: teleplay.Audio})
	picture := srv.Add(srv.Ada, teleplay.File{Size: 10, MIME: "image/png", Name: "Picture.png", Kind: teleplay.Image})
	page := srv.Add(srv.Ada, teleplay.File{Size: 10, MIME: "text/html", Name: "Notes.html", Kind: teleplay.Document})
	const (
		sandbox = "sandbox; default-src 'none'"
		// a browser shows a film in a page that it creates itself, and this page must be allowed to load the film
		player = "sandbox allow-same-origin; default-src 'none'; media-src 'self'"
	)
	for _, row := range []struct {
		path, mime, kind, csp string
	}{
		{fmt.Sprintf("/api/stream/%d", film.ID), "video/mp4", "inline", player},
		{fmt.Sprintf("/api/stream/%d", song.ID), "audio/flac", "inline", player},
		{fmt.Sprintf("/api/stream/%d?download=1", film.ID), "video/mp4", "attachment", player},
		{fmt.Sprintf("/api/download/%d", film.ID), "video/mp4", "attachment", player},
		{fmt.Sprintf("/api/stream/%d", picture.ID), "image/png", "inline", sandbox},
		{fmt.Sprintf("/api/stream/%d", page.ID), "application/octet-stream", "attachment", sandbox},
	} {
		a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: row.path, Token: token})
		for name, want := range map[string]string{
			"Content-Type":                 row.mime,
			"Content-Security-Policy":      row.csp,
			"X-Content-Type-Options":       "nosniff",
			"Cross-Origin-Resource-Policy": "same-origin",
			"Cache-Control":                "private, max-age=86400, immutable, no-transform",
			"Vary":                         "Authorization, Cookie, Origin",
		} {
			if got := a.Header.Get(name); got != want {
				t.Errorf("%s: header %s is %q, want %q", row.path, name, got, want)
			}
		}
		if got := a.Header.Get("Content-Disposition"); !strings.HasPrefix(got, row.kind+";") {
			t.Errorf("%s: wrong Content-Disposition %q", row.path, got)
		}
	}
}
