package api_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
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
