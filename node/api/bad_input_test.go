package api_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestBadInput(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Off = true })
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	file := fmt.Sprintf("/api/files/%d", f.ID)
	for _, row := range []struct {
		method, path string
		body         any
		status       int
		code         string
	}{
		{"GET", "/api/files/abc", nil, 422, "invalid"},
		{"GET", "/api/files/0", nil, 422, "invalid"},
		{"GET", "/api/files/-1", nil, 422, "invalid"},
		{"GET", "/api/files/+1", nil, 422, "invalid"},
		{"GET", "/api/files/01", nil, 422, "invalid"},
		{"GET", "/api/files/1.0", nil, 422, "invalid"},
		{"GET", "/api/files/0x1", nil, 422, "invalid"},
		{"GET", "/api/files/2147483648", nil, 422, "invalid"},
		{"GET", "/api/files/4294967297", nil, 422, "invalid"},
		{"GET", "/api/files/99999999999999999999", nil, 422, "invalid"},
		{"GET", "/api/files/%31", nil, 422, "invalid"},
		{"GET", "/api/files/1%00", nil, 422, "invalid"},
		{"GET", "/api/stream/abc", nil, 422, "invalid"},
		{"GET", "/api/download/abc", nil, 422, "invalid"},
		{"GET", "/api/thumbnail/abc", nil, 422, "invalid"},
		{"GET", "/api/folders/abc", nil, 422, "invalid"},
		{"PATCH", "/api/folders/0", map[string]any{"name": "x"}, 422, "invalid"},
		{"DELETE", "/api/folders/0", nil, 422, "invalid"},

		{"GET", "/api/files?page=0", nil, 422, "invalid"},
		{"GET", "/api/files?page=-1", nil, 422, "invalid"},
		{"GET", "/api/files?page=x", nil, 422, "invalid"},
		{"GET", "/api/files?per_page=0", nil, 422, "invalid"},
		{"GET", "/api/files?per_page=101", nil, 422, "invalid"},
		{"GET", "/api/files?folder_id=", nil, 422, "invalid"},
		{"GET", "/api/files?folder_id=x", nil, 422, "invalid"},
		{"GET", "/api/files?sort=size;drop", nil, 422, "invalid"},
		{"GET", "/api/files?order=up", nil, 422, "invalid"},
		{"GET", "/api/files?fields=name", nil, 422, "invalid"},
		{"GET", "/api/files?cursor=garbage", nil, 422, "invalid"},
		{"GET", "/api/files?search=" + strings.Repeat("x", 257), nil, 422, "invalid"},
		{"GET", "/api/folders?all=2", nil, 422, "invalid"},
		{"GET", "/api/folders?parent_id=-1", nil, 422, "invalid"},
		{"GET", fmt.Sprintf("/api/stream/%d?download=2", f.ID), nil, 422, "invalid"},
		{"DELETE", file + "?permanent=yes", nil, 422, "invalid"},
		{"DELETE", "/api/folders/1?move_files_to=x", nil, 422, "invalid"},

		{"PATCH", file, "{", 400, "bad_request"},
		{"PATCH", file, "[]", 400, "bad_request"},
		{"PATCH", file, "null", 400, "bad_request"},
		{"PATCH", file, `"x"`, 400, "bad_request"},
		{"PATCH", file, `{} {}`, 400, "bad_request"},
		{"PATCH", file, `{"file_name":"x"}garbage`, 400, "bad_request"},
		{"PATCH", file, "\xff\xfe", 400, "bad_request"},
		{"PATCH", file, strings.Repeat("[", 100_000), 400, "bad_request"},
		{"PATCH", file, `{"a":` + strings.Repeat("[", 100_000), 400, "bad_request"},
		{"PATCH", file, `{"file_name":5}`, 422, "invalid"},
		{"PATCH", file, `{"file_name":""}`, 422, "invalid"},
		{"PATCH", file, `{"file_name":"a\u0000b"}`, 422, "invalid"},
		{"PATCH", file, `{"file_name":"` + strings.Repeat("x", 300) + `"}`, 422, "invalid"},
		{"PATCH", file, `{"folder_id":-1}`, 422, "invalid"},
		{"PATCH", file, `{"folder_id":2147483648}`, 422, "invalid"},
		{"PATCH", file, `{"folder_id":1.5}`, 422, "invalid"},
		{"PATCH", file, `{"folder_id":"1"}`, 422, "invalid"},
		{"POST", "/api/folders", `{}`, 422, "invalid"},
		{"POST", "/api/folders", nil, 422, "invalid"},
		{"POST", "/api/folders", `{"name":"x","parent_id":-1}`, 422, "invalid"},
		{"PUT", file + "/progress", `{}`, 422, "invalid"},
		{"PUT", file + "/progress", `{"position":"1"}`, 422, "invalid"},
		{"PUT", file + "/progress", `{"position":1e300}`, 422, "invalid"},
		{"PUT", file + "/progress", `{"position":1e999}`, 422, "invalid"},
		{"PUT", file + "/progress", `{"position":1,"at":"yesterday"}`, 422, "invalid"},
		{"PUT", file + "/progress", `{"position":NaN}`, 400, "bad_request"},
		{"POST", "/api/tv/progress", `{"position":1}`, 422, "invalid"},
		{"POST", "/api/tv/progress", `{"position":1,"file_id":0}`, 422, "invalid"},
		{"POST", apitest.Verify, `{}`, 422, "invalid"},
		{"POST", apitest.Verify, `{"code":"123456","wait":26}`, 422, "invalid"},
		{"POST", apitest.Verify, `{"code":"123456","wait":-1}`, 422, "invalid"},
		{"POST", apitest.Verify, `{"code":123456}`, 422, "invalid"},
		{"POST", apitest.GenerateCode, `{"device_name":1}`, 422, "invalid"},
		{"POST", "/api/auth/refresh", `{"refresh_token":1}`, 422, "invalid"},

		{"GET", "/api/nope", nil, 404, "not_found"},
		{"POST", "/api/nope", nil, 404, "not_found"},
		{"GET", "/api", nil, 404, "not_found"},
		{"GET", "/api/", nil, 404, "not_found"},
		{"GET", "/api/files/", nil, 404, "not_found"},
		{"GET", "/api/public/0123456789abcdef0123456789abcdef", nil, 404, "not_found"},
		{"GET", "/api/tv/nope", nil, 404, "not_found"},
		{"POST", "/api/auth/nope", nil, 404, "not_found"},
		{"OPTIONS", "/api/nope", nil, 404, "not_found"},

		{"DELETE", "/api/files", nil, 405, "method_not_allowed"},
		{"GET", apitest.Verify, nil, 405, "method_not_allowed"},
		{"POST", "/health", nil, 405, "method_not_allowed"},
		{"POST", "/login", nil, 405, "method_not_allowed"},
	} {
		a := srv.Do(apitest.Call{Method: row.method, Path: row.path, Body: row.body, Token: token})
		got := apitest.Decode[apitest.ErrorResponse](t, a)
		if a.StatusCode != row.status || got.Code != row.code || got.Detail == "" || got.RequestID == "" || got.RequestID != a.Header.Get("X-Request-Id") {
			t.Errorf("%s %s with body %.60v: got %d %s, want %d %s", row.method, row.path, row.body, a.StatusCode, a.Bytes, row.status, row.code)
		}
		if row.status == 405 && a.Header.Get("Allow") == "" {
			t.Errorf("%s %s: the response with status 405 has no Allow header", row.method, row.path)
		}
	}
	a := srv.WantError(422, "invalid", apitest.Call{Method: "PATCH", Path: file, Body: `{"folder_id":"1"}`, Token: token})
	if e := apitest.Decode[apitest.ErrorResponse](t, a).Errors; len(e) != 1 || e[0].Field != "folder_id" {
		t.Errorf("the invalid fields are %+v, want folder_id", e)
	}
	if o := srv.Do(apitest.Call{Method: "OPTIONS", Path: "/api/files"}); o.StatusCode != 204 || !strings.Contains(o.Header.Get("Allow"), "GET") {
		t.Errorf("OPTIONS /api/files: want status 204 and an Allow header with GET, got status %d and the headers %v", o.StatusCode, o.Header)
	}
	// The API ignores unknown JSON fields in a request, and a request with a body needs no
	// Content-Type.
	srv.WantStatus(200, apitest.Call{Method: "PATCH", Path: file, Body: `{"file_name":"New.mp4","favourite_colour":"blue"}`, Token: token})
}

// A request that is too large or not valid HTTP gets an error response in the usual format.
func TestInvalidHTTP(t *testing.T) {
	srv := newTestServer(t)
	for name, row := range map[string]struct {
		text   string
		status int
	}{
		"not HTTP":         {"hello\r\n\r\n", 400},
		"headers too long": {"GET / HTTP/1.1\r\nHost: x\r\nX-Long: " + strings.Repeat("x", 64<<10) + "\r\n\r\n", 431},
		"body too long":    {"POST /api/auth/refresh HTTP/1.1\r\nHost: x\r\nContent-Length: 2000000\r\n\r\n", 413},
		"negative length":  {"POST /api/auth/refresh HTTP/1.1\r\nHost: x\r\nContent-Length: -5\r\n\r\n", 400},
	} {
		t.Run(name, func(t *testing.T) {
			c, err := net.Dial("tcp", srv.Addr)
			check.OK(t, err)
			defer c.Close()
			_, _ = io.WriteString(c, row.text)
			res, err := http.ReadResponse(bufio.NewReader(c), &http.Request{URL: &url.URL{Path: "/"}})
			check.OK(t, err)
			body, _ := io.ReadAll(res.Body)
			_ = res.Body.Close()
			if res.StatusCode != row.status || !strings.Contains(string(body), `"request_id"`) {
				t.Errorf("the response to an invalid HTTP request has the wrong status %d, or no request ID: %s", res.StatusCode, body)
			}
			apitest.CheckHeaders(t, apitest.Response{Response: res})
		})
	}
}

// Operators find a failed request in the log by its id.
func TestRequestIDsDiffer(t *testing.T) {
	srv := newTestServer(t)
	id := func() string {
		return srv.WantStatus(404, apitest.Call{Method: "GET", Path: "/api/nope"}).Header.Get("X-Request-Id")
	}
	if first, second := id(), id(); first == second {
		t.Errorf("two requests have the same id %q", first)
	}
}
