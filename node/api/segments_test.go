package api_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Each way to a file with several segments gives its bytes and the same ETag, at the leader and at a follower.
func TestFileOfSegments(t *testing.T) {
	srv := newTestServer(t)
	segments := []teleplay.Segment{{Message: 9, Size: 70_001}, {Message: 3, Size: 1}, {Message: 5, Size: 9000}}
	f := srv.Add(srv.Ada, teleplay.File{Segments: segments})
	var want []byte
	for _, s := range segments {
		want = append(want, apitest.FileBytes(s.Message, 0, int(s.Size))...)
	}
	token := srv.Login(srv.Ada).AccessToken
	ticket := srv.Ticket(token, f.ID, "play").Ticket
	_, link := srv.AddLink(token, map[string]any{"file_id": f.ID})
	playlist := string(srv.WantStatus(200, apitest.Call{Method: "GET", Token: token, Path: "/api/folders/0/playlist.m3u8"}).Bytes)
	stream := fmt.Sprintf("/api/stream/%d", f.ID)

	etags := map[string]bool{}
	for name, node := range map[string]*apitest.Server{"leader": srv, "follower": srv.FollowerOverNetwork(func(*apitest.Options) {})} {
		for way, c := range map[string]apitest.Call{
			"login":    {Path: stream, Token: token},
			"ticket":   {Path: stream + "?ticket=" + ticket},
			"playlist": {Path: strings.TrimSpace(playlist[strings.Index(playlist, "/api/"):])},
			"link":     {Path: link},
		} {
			c.Method, c.Header = "GET", http.Header{"Range": {"bytes=100-70009"}}
			a := node.WantStatus(206, c)
			if !bytes.Equal(a.Bytes, want[100:70010]) || a.Header.Get("Content-Range") != "bytes 100-70009/79002" {
				t.Errorf("%s at the %s: wrong bytes, or the wrong Content-Range %q", way, name, a.Header.Get("Content-Range"))
			}
			if way != "link" {
				etags[a.Header.Get("ETag")] = true
			}
		}
		a := node.WantStatus(200, apitest.Call{Method: "GET", Token: token, Path: fmt.Sprint("/api/archive?file_ids=", f.ID)})
		archive, err := zip.NewReader(bytes.NewReader(a.Bytes), int64(len(a.Bytes)))
		check.OK(t, err)
		if got, err := fs.ReadFile(archive, f.Name); err != nil || !bytes.Equal(got, want) {
			t.Errorf("the archive from the %s has wrong bytes: %v", name, err)
		}
	}

	// This file has the same first post and the same size.
	check.OK(t, srv.DB.PurgeFile(t.Context(), f.User, f.ID))
	segments[2].Message++
	other := srv.Add(srv.Ada, teleplay.File{Segments: segments})
	if etag := srv.WantStatus(200, apitest.Call{Method: "HEAD", Token: token, Path: fmt.Sprintf("/api/stream/%d", other.ID)}).Header.Get(
		"ETag"); len(etags) != 1 || etags[etag] {
		t.Errorf("the file has the ETags %v, and one with another last segment %s", etags, etag)
	}
}
