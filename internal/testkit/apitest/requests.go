package apitest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Call is an HTTP request that a test sends.
type Call struct {
	Method, Path string
	Token        string
	Body         any // body of the request; a string is sent unchanged, any other value as JSON
	Header       http.Header
	Host         string
}

// Response is an HTTP response. Bytes is its complete body, if somebody has read it.
type Response struct {
	*http.Response
	Bytes []byte
}

// Discard closes the body of a response from Raw, which may have no end. It reads that of an error first, so that
// the next request needs no new connection.
func (a Response) Discard() {
	if a.StatusCode >= 400 {
		_, _ = io.Copy(io.Discard, a.Body)
	}
	_ = a.Body.Close()
}

// Do sends a request, reads the response and checks it against the security headers and
// openapi.json.
func (srv *Server) Do(c Call) Response {
	srv.T.Helper()
	a := srv.Raw(c)
	var err error
	a.Bytes, err = io.ReadAll(a.Body)
	check.OK(srv.T, err)
	_ = a.Body.Close()
	CheckHeaders(srv.T, a)
	checkOpenAPI(srv.T, c.Method, a)
	return a
}

// Raw sends a request and returns the response without reading its body. The caller must close the
// body.
func (srv *Server) Raw(c Call) Response {
	srv.T.Helper()
	var body io.Reader
	switch b := c.Body.(type) {
	case nil:
	case string:
		body = strings.NewReader(b)
	default:
		enc, err := json.Marshal(b)
		check.OK(srv.T, err)
		body = bytes.NewReader(enc)
	}
	req, err := http.NewRequestWithContext(srv.T.Context(), c.Method, "http://"+srv.Addr+c.Path, body)
	check.OK(srv.T, err)
	maps.Copy(req.Header, c.Header)
	if c.Token != "" {
		req.Header.Set("Authorization", "Bearer "+c.Token)
	}
	if c.Host != "" {
		req.Host = c.Host
	}
	res, err := srv.Client.Do(req)
	check.OK(srv.T, err)
	return Response{Response: res}
}

// WantStatus sends a request and ends the test unless the response has this status.
func (srv *Server) WantStatus(status int, c Call) Response {
	srv.T.Helper()
	a := srv.Do(c)
	if a.StatusCode != status {
		srv.T.Fatalf("%s %s: got status %d, want %d: %s", c.Method, c.Path, a.StatusCode, status, a.Bytes)
	}
	return a
}

func Decode[T any](t *testing.T, a Response) T {
	t.Helper()
	var v T
	if err := json.Unmarshal(a.Bytes, &v); err != nil {
		t.Fatalf("the response %s cannot be decoded: %v", a.Bytes, err)
	}
	return v
}

type ErrorResponse struct {
	Detail, Code string
	RequestID    string `json:"request_id"`
	Errors       []struct{ Field, Message string }
}

// WantError sends a request and ends the test unless the response has this status and this error
// code.
func (srv *Server) WantError(status int, code string, c Call) Response {
	srv.T.Helper()
	a := srv.WantStatus(status, c)
	if f := Decode[ErrorResponse](srv.T, a); f.Code != code {
		srv.T.Fatalf("%s %s: got error code %q, want %q", c.Method, c.Path, f.Code, code)
	}
	return a
}

func (srv *Server) WantBody(c Call, want string) {
	srv.T.Helper()
	if got := string(srv.WantStatus(200, c).Bytes); !strings.Contains(got, want) {
		srv.T.Errorf("%s %s: got %s, want %s in it", c.Method, c.Path, got, want)
	}
}

// WantFields checks fields in the response to a GET request. A path such as "files.0.kept" leads to each
// field; "#" is the length of a list.
func (srv *Server) WantFields(token, path, fields, want string) {
	srv.T.Helper()
	body := Decode[any](srv.T, srv.WantStatus(200, Call{Method: "GET", Path: path, Token: token}))
	var got []string
	for _, field := range strings.Fields(fields) {
		v := body
		for _, step := range strings.Split(field, ".") {
			if list, ok := v.([]any); !ok {
				v = v.(map[string]any)[step]
			} else if step == "#" {
				v = len(list)
			} else {
				v = list[step[0]-'0']
			}
		}
		text, err := json.Marshal(v)
		check.OK(srv.T, err)
		got = append(got, string(text))
	}
	if strings.Join(got, " ") != want {
		srv.T.Errorf("GET %s: the fields %s are %s, want %s", path, fields, got, want)
	}
}

// WantRaw does what WantStatus does for a route that openapi.json does not describe, and returns the body.
func (srv *Server) WantRaw(status int, c Call) []byte {
	srv.T.Helper()
	a := srv.Raw(c)
	defer a.Body.Close()
	body, err := io.ReadAll(a.Body)
	if err != nil || a.StatusCode != status {
		srv.T.Fatalf("%s %s: got status %d and error %v, want status %d: %s", c.Method, c.Path, a.StatusCode, err, status, body)
	}
	return body
}

func GetWith(token, path string, args ...any) Call {
	return Call{Method: "GET", Path: fmt.Sprintf(path, args...), Token: token}
}

func Itoa(n int32) string { return strconv.Itoa(int(n)) }
