package api_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestPreviews(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Streams = 1 })
	file := srv.NewObject(srv.Ada, "file")
	ticket := srv.Ticket(srv.Login(srv.Ada).AccessToken, file, "").Ticket
	at := func(seconds string) apitest.Call {
		return apitest.GetWith("", "/api/files/%d/previews/%s?ticket=%s", file, seconds, ticket)
	}
	for range 2 { // a missing preview leaves no stream open
		if a := srv.WantStatus(204, at("0")); a.Header.Get("Cache-Control") != "no-store" {
			t.Errorf("a missing preview has Cache-Control %q, but it may be there in a moment", a.Header.Get("Cache-Control"))
		}
	}
	for _, seconds := range []string{"-1", "1.5", "NaN", "1000001"} {
		srv.WantStatus(422, at(seconds))
	}
	srv.AnotherNode(func(o *apitest.Options) { o.Converter = nil }).WantStatus(204, at("60"))
	a := srv.WantStatus(200, at("60"))
	if string(a.Bytes) != "jpeg" || a.Header.Get("Content-Type") != "image/jpeg" || !strings.HasPrefix(a.Header.Get("Cache-Control"), "private") {
		t.Errorf("got %q with the headers %v", a.Bytes, a.Header)
	}
}

func TestPictureOfAPhoto(t *testing.T) {
	srv := newTestServer(t)
	picture := apitest.GetWith(srv.Login(srv.Ada).AccessToken, "/api/files/%d/picture", srv.NewObject(srv.Ada, "file"))
	if a := srv.WantStatus(200, picture); string(a.Bytes) != "photo" || a.Header.Get("Content-Type") != "image/jpeg" {
		t.Errorf("got %q with the headers %v", a.Bytes, a.Header)
	}
	srv.AnotherNode(func(o *apitest.Options) { o.Converter = nil }).WantStatus(503, picture)
}
