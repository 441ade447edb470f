package api_test

import (
	"bytes"
	"fmt"
	"net/http"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// ranges contains Range headers for a file of 1,000 bytes, with the expected status and the
// expected bytes of the file.
var ranges = []struct {
	header   string
	status   int
	from, to int64 // positions in the file of the first and the last byte that the response must have; -1 = the response has no bytes of the file
}{
	{"bytes=0-0", 206, 0, 0},
	{"bytes=0-1", 206, 0, 1}, // Safari first asks for the first two bytes of a file
	{"bytes=0-", 206, 0, 999},
	{"bytes=-1", 206, 999, 999},
	{"bytes=-1000", 206, 0, 999},
	{"bytes=-99999", 206, 0, 999},
	{"bytes=-99999999999999999999999", 206, 0, 999},
	{"bytes=999-", 206, 999, 999},
	{"bytes=999-999", 206, 999, 999},
	{"bytes=10-19", 206, 10, 19},
	{"bytes=900-5000", 206, 900, 999},
	{"bytes=00-09", 206, 0, 9},
	{"BYTES=0-4", 206, 0, 4},
	{"ByTeS=0-4", 206, 0, 4},
	{" bytes=0-4 ", 206, 0, 4},
	{"bytes= 0-4", 206, 0, 4},
	{"bytes=0-4,", 206, 0, 4}, // a list of ranges may have empty elements, as after the comma in "0-4,"
	{"bytes=,,0-4", 206, 0, 4},
	{"bytes=5-99999999999999999999999", 206, 5, 999},
	{"bytes=1000-", 416, -1, -1},
	{"bytes=1000-2000", 416, -1, -1},
	{"bytes=2000-,3000-4000", 416, -1, -1},
	{"bytes=-0", 416, -1, -1},
	{"bytes=-00", 416, -1, -1},
	{"bytes=-0,1000-", 416, -1, -1},
	{"bytes=99999999999999999999-", 416, -1, -1},
	{"bytes=9223372036854775807-", 416, -1, -1},
	{"bytes=9223372036854775808-9223372036854775809", 416, -1, -1},
	{"bytes=18446744073709551616-18446744073709551617", 416, -1, -1},
	{"bytes=5-4", 200, 0, 999},
	{"bytes=99999999999999999999-99999999999999999998", 200, 0, 999},
	{"bytes=99999999999999999999-5", 200, 0, 999},
	{"bytes=abc", 200, 0, 999},
	{"bytes=1", 200, 0, 999},
	{"bytes=-", 200, 0, 999},
	{"bytes=", 200, 0, 999},
	{"bytes=,", 200, 0, 999},
	{"bytes=0x1-5", 200, 0, 999},
	{"bytes=1--5", 200, 0, 999},
	{"bytes=--5", 200, 0, 999},
	{"bytes=+1-5", 200, 0, 999},
	{"bytes=0 - 4", 200, 0, 999},
	{"bytes=0-4;5-6", 200, 0, 999},
	{"bytes=0-0,abc", 200, 0, 999},
	{"bytes =0-4", 200, 0, 999},
	{"bytes", 200, 0, 999},
	{"items=0-4", 200, 0, 999},
	{"0-4", 200, 0, 999},
	{"bytes=0-0,-1", 200, 0, 999},
	{"bytes=0-4,10-14", 200, 0, 999},
	{"bytes=0-4,2000-", 200, 0, 999},
	{"bytes=2000-,0-4", 200, 0, 999},
}

func TestRangesOfAFile(t *testing.T) {
	srv := newTestServer(t)
	f := srv.Add(srv.Ada, teleplay.File{Size: 1000, MIME: "video/mp4"})
	token := srv.Login(srv.Ada).AccessToken
	path := fmt.Sprintf("/api/stream/%d", f.ID)
	for _, row := range ranges {
		t.Run(row.header, func(t *testing.T) {
			a := srv.Do(apitest.Call{Method: "GET", Path: path, Token: token, Header: http.Header{"Range": {row.header}}})
			if a.StatusCode != row.status {
				t.Fatalf("the response has status %d, want %d", a.StatusCode, row.status)
			}
			checkBytes(t, f, a, row.from, row.to)
		})
	}
	t.Run("two lines", func(t *testing.T) {
		a := srv.Do(apitest.Call{Method: "GET", Path: path, Token: token, Header: http.Header{"Range": {"bytes=0-0", "bytes=1-1"}}})
		if a.StatusCode != 200 {
			t.Fatalf("a request with two Range headers got status %d, want 200", a.StatusCode)
		}
		checkBytes(t, f, a, 0, 999)
	})
	t.Run("header of 8 KB", func(t *testing.T) {
		header := "bytes=0-" + string(bytes.Repeat([]byte("9"), 8<<10))
		a := srv.Do(apitest.Call{Method: "GET", Path: path, Token: token, Header: http.Header{"Range": {header}}})
		checkBytes(t, f, a, 0, 999)
	})
}

// checkBytes checks that the body of a response has the bytes of the file from position from to
// position to, both included, and that the headers match the status.
func checkBytes(t rapid.TB, f teleplay.File, a apitest.Response, from, to int64) {
	t.Helper()
	switch a.StatusCode {
	case 416:
		if got, want := a.Header.Get("Content-Range"), fmt.Sprintf("bytes */%d", f.Size); got != want {
			t.Errorf("Content-Range %q, want %q", got, want)
		}
		return
	case 206:
		if got, want := a.Header.Get("Content-Range"), fmt.Sprintf("bytes %d-%d/%d", from, to, f.Size); got != want {
			t.Errorf("Content-Range %q, want %q", got, want)
		}
	case 200:
		if got := a.Header.Get("Content-Range"); got != "" {
			t.Errorf("a response with status 200 must have no Content-Range, but has %q", got)
		}
	}
	if got, want := a.Header.Get("Content-Length"), strconv.FormatInt(to-from+1, 10); got != want {
		t.Errorf("Content-Length %q, want %q", got, want)
	}
	if got := a.Header.Get("Accept-Ranges"); got != "bytes" {
		t.Errorf("Accept-Ranges is %q, want bytes", got)
	}
	if got := a.Header.Get("Content-Encoding"); got != "" {
		t.Errorf("Content-Encoding is %q, want none", got)
	}
	if !bytes.Equal(a.Bytes, apitest.FileBytes(f.Message, from, int(to-from+1))) {
		t.Errorf("the body has %d bytes, which are not the requested bytes of the file from offset %d on", len(a.Bytes), from)
	}
}

func TestRangesAtChunkBoundaries(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	const gib4 = int64(4) << 30
	edges := []int64{1, teleplay.ChunkSize - 1, teleplay.ChunkSize, teleplay.ChunkSize + 1, 1<<31 - 1, 1 << 31, 1<<31 + 1, gib4 - 2, gib4 - 1}
	for _, size := range edges {
		f := srv.Add(srv.Ada, teleplay.File{Size: size})
		for _, at := range append(edges, 0) {
			if at > size {
				continue
			}
			from, to := max(0, at-3), min(at+3, size-1)
			header := fmt.Sprintf("bytes=%d-%d", from, at+3)
			a := srv.Do(apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token, Header: http.Header{"Range": {header}}})
			if a.StatusCode != 206 {
				t.Fatalf("file with %d bytes, Range %s: got status %d, want 206", size, header, a.StatusCode)
			}
			checkBytes(t, f, a, from, to)
		}
		n := min(5, size)
		a := srv.Do(apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token, Header: http.Header{"Range": {"bytes=-5"}}})
		checkBytes(t, f, a, size-n, size-1)
		srv.WantError(416, "range_not_satisfiable", apitest.Call{
			Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token, Header: http.Header{"Range": {fmt.Sprintf("bytes=%d-", size)}},
		})
		h := srv.WantStatus(200, apitest.Call{Method: "HEAD", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token})
		if got := h.Header.Get("Content-Length"); got != strconv.FormatInt(size, 10) {
			t.Errorf("HEAD of a file with %d bytes: Content-Length is %s", size, got)
		}
	}
}

func TestWholeFiles(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	for _, size := range []int64{1, teleplay.PartSize, teleplay.ChunkSize - 1, teleplay.ChunkSize, teleplay.ChunkSize + 1, 5*teleplay.ChunkSize + 7} {
		f := srv.Add(srv.Ada, teleplay.File{Size: size})
		for _, path := range []string{"/api/stream/%d", "/api/download/%d", "/api/stream/%d/Any%%20name.mp4"} {
			a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf(path, f.ID), Token: token})
			checkBytes(t, f, a, 0, size-1)
		}
	}
}

func TestEmptyFile(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 0})
	for _, header := range []string{"", "bytes=0-", "bytes=0-0", "bytes=-1", "bytes=-0", "bytes=5-", "bytes=5-4", "items=1-2"} {
		h := http.Header{}
		if header != "" {
			h.Set("Range", header)
		}
		for _, method := range []string{"GET", "HEAD"} {
			a := srv.WantStatus(200, apitest.Call{Method: method, Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token, Header: h})
			if got := a.Header.Get("Content-Length"); got != "0" || len(a.Bytes) != 0 {
				t.Errorf("%s request with Range %q for an empty file: want no bytes, got Content-Length %q and %d bytes", method, header, got, len(a.Bytes))
			}
		}
	}
}

func TestHeadIsGetWithoutBytes(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 3 * teleplay.ChunkSize, MIME: "video/mp4"})
	for _, path := range []string{"/api/stream/%d", "/api/download/%d", "/api/stream/%d/x.mp4", "/api/stream/%d?download=1"} {
		c := apitest.Call{Method: "GET", Path: fmt.Sprintf(path, f.ID), Token: token}
		get := srv.WantStatus(200, c)
		c.Method, c.Header = "HEAD", http.Header{"Range": {"bytes=0-4"}}
		head := srv.WantStatus(200, c)
		for _, name := range []string{"Content-Length", "Content-Type", "Content-Disposition", "ETag",
			"Last-Modified", "Accept-Ranges", "Cache-Control", "Vary", "Content-Security-Policy"} {
			if get.Header.Get(name) != head.Header.Get(name) || head.Header.Get(name) == "" {
				t.Errorf("%s: header %s is %q for GET and %q for HEAD", path, name, get.Header.Get(name), head.Header.Get(name))
			}
		}
	}
}

func TestOtherMethodsOnStream(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	for _, path := range []string{"/api/stream/%d", "/api/download/%d", "/api/thumbnail/%d", "/api/stream/%d/x.mp4"} {
		for _, method := range []string{"POST", "PUT", "DELETE", "TRACE", "PATCH"} {
			if method+path == "PUT/api/thumbnail/%d" {
				continue
			}
			a := srv.WantError(405, "method_not_allowed", apitest.Call{Method: method, Path: fmt.Sprintf(path, f.ID), Token: token})
			for _, allowed := range []string{"GET", "HEAD"} {
				if !bytes.Contains([]byte(a.Header.Get("Allow")), []byte(allowed)) {
					t.Errorf("%s %s: the Allow header must list GET and HEAD, but is %q", method, path, a.Header.Get("Allow"))
				}
			}
		}
	}
}

func TestETagDependsOnChannelMessageAndSize(t *testing.T) {
	tag := func(channel int64, skip int32, f teleplay.File) string {
		srv := newTestServer(t, func(o *apitest.Options) { o.Channel = channel })
		srv.Uploads = skip
		f = srv.Add(srv.Ada, f)
		return srv.WantStatus(200,
			apitest.Call{Method: "HEAD", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: srv.Login(srv.Ada).AccessToken}).Header.Get("ETag")
	}
	one := tag(apitest.Channel, 0, teleplay.File{Size: 100})
	if other := tag(apitest.Channel, 0, teleplay.File{Size: 100, Name: "another name.mkv"}); other != one {
		t.Errorf("two nodes have different ETags for one file: %s %s", one, other)
	}
	for what, other := range map[string]string{
		"channel": tag(apitest.Channel-1, 0, teleplay.File{Size: 100}),
		"message": tag(apitest.Channel, 1, teleplay.File{Size: 100}),
		"size":    tag(apitest.Channel, 0, teleplay.File{Size: 101}),
	} {
		if other == one {
			t.Errorf("a file with another %s has the same ETag", what)
		}
	}
}
