package api_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/upload"
)

const pieceType = "application/offset+octet-stream"

func beginUpload(token, name string, size int64, metadata string) apitest.Call {
	return apitest.Call{Method: "POST", Path: "/api/uploads", Token: token, Header: http.Header{
		"Tus-Resumable": {"1.0.0"}, "Upload-Length": {fmt.Sprint(size)},
		"Upload-Metadata": {"filename " + base64.StdEncoding.EncodeToString([]byte(name)) + metadata},
	}}
}

func piece(token, path string, offset int, data []byte) apitest.Call {
	return apitest.Call{
		Method: "PATCH", Path: path, Token: token, Body: string(data), Header: http.Header{"Upload-Offset": {fmt.Sprint(offset)}, "Content-Type": {pieceType}},
	}
}

// uploadFile adds a file of at most 1 MiB with this content to the root folder, and returns its ID.
func uploadFile(srv *apitest.Server, token, name string, data []byte) int32 {
	srv.T.Helper()
	path := srv.WantStatus(201, beginUpload(token, name, int64(len(data)), "")).Header.Get("Location")
	srv.WantStatus(204, piece(token, path, 0, data))
	return apitest.Decode[struct{ Files []struct{ ID int32 } }](srv.T,
		srv.WantStatus(200,
			apitest.Call{Method: "GET", Path: "/api/files?search=" + url.QueryEscape(name) + "&max_size=" +
				fmt.Sprint(len(data)) + "&min_size=" + fmt.Sprint(len(data)), Token: token})).Files[0].ID
}

// sequentialNode starts a node as other programs do, which have only the exported names.
func sequentialNode(srv *apitest.Server) *apitest.Server {
	r := &upload.Receiver{Channel: srv.Posts, Catalog: srv.DB, Added: func(teleplay.File) {}}
	return srv.AnotherNode(func(o *apitest.Options) { o.Released = &api.Leader{Library: srv.DB, WriteUpload: r.Write} })
}

func TestSequentialUploadContinues(t *testing.T) {
	srv := sequentialNode(newTestServer(t))
	token, film := srv.Login(srv.Ada).AccessToken, apitest.FileBytes(1, 0, 1_600_000)
	begin := beginUpload(token, `C:\Films\video.mp4`, int64(len(film)), ",fingerprint MTIz")
	path := srv.WantStatus(201, begin).Header.Get("Location")
	wantOffset := func(want, status int, c apitest.Call) {
		t.Helper()
		if got := srv.WantStatus(status, c).Header.Get("Upload-Offset"); got != fmt.Sprint(want) {
			t.Fatalf("%s: the offset is %s, want %d", c.Method, got, want)
		}
	}
	const part = teleplay.UploadPartSize
	wantOffset(part, 204, piece(token, path, 0, film[:part+1000])) // only whole parts count
	srv.WantError(409, "wrong_offset", piece(token, path, 0, film[:part]))
	srv.WantError(422, "invalid", piece(token, path, part, film[part:part+1000]))

	srv = sequentialNode(srv)
	wantOffset(part, 200, apitest.Call{Method: "HEAD", Path: path, Token: token})
	wantOffset(part, 201, begin)
	if list := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/uploads", Token: token}).Bytes; !bytes.Contains(list,
		[]byte(`"file_name":"video.mp4"`)) {
		t.Errorf("the list of unfinished uploads is %s", list)
	}
	wantOffset(3*part, 204, piece(token, path, part, film[part:3*part]))
	srv.WantError(422, "invalid", piece(token, path, 3*part, film[:part]))

	clear(srv.Posts.Files) // Telegram loses the parts
	srv.WantError(409, "wrong_offset", piece(token, path, 3*part, film[3*part:]))
	wantOffset(0, 201, begin)
	wantOffset(2*part, 204, piece(token, path, 0, film[:2*part]))
	wantOffset(len(film), 204, piece(token, path, 2*part, film[2*part:]))
	wantOffset(len(film), 201, begin)

	list, err := srv.DB.Files(t.Context(), srv.Ada.ID, teleplay.FileQuery{})
	check.OK(t, err)
	if len(list.Files) != 1 || list.Files[0].Name != "video.mp4" || list.Files[0].Kind != teleplay.Video {
		t.Fatalf("the library has %+v", list.Files)
	}
	if got := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/stream/" + apitest.Itoa(list.Files[0].ID), Token: token}).Bytes; !bytes.Equal(got,
		film) {
		t.Error("the file has other bytes than were uploaded")
	}
}

func TestUploadIsRefusedAtOnce(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	if most := srv.WantStatus(204, apitest.Call{Method: "OPTIONS", Path: "/api/uploads"}).Header.Get("Tus-Max-Size"); most != "137438953472" {
		t.Errorf("Tus-Max-Size is %s", most)
	}
	srv.WantError(413, "too_large", beginUpload(token, "a.mkv", teleplay.MaxSegmentedSize+1, ""))
	path := srv.WantStatus(201, beginUpload(token, "a.mkv", teleplay.MaxSegmentedSize, "")).Header.Get("Location")
	srv.WantError(422, "invalid", beginUpload(token, "a.mkv", 0, ""))
	srv.WantError(422, "invalid", beginUpload(token, " ", 1, ""))
	srv.WantError(422, "invalid", beginUpload(token, "a.mkv", 1, ",filetype video/mp4"))
	foreign := base64.StdEncoding.EncodeToString([]byte(apitest.Itoa(srv.NewObject(srv.Bob, "folder"))))
	srv.WantError(404, "not_found", beginUpload(token, "a.mkv", 1, ",folder_id "+foreign))

	c := piece(token, path, 0, []byte("x"))
	c.Header.Set("Content-Type", "text/plain")
	srv.WantError(415, "unsupported_media_type", c)
	c.Header.Set("Tus-Resumable", "0.2.2")
	srv.WantError(412, "precondition_failed", c)
	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: path, Token: token})
	srv.WantError(404, "not_found", piece(token, path, 0, []byte("x")))
}
