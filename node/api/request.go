package api

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/headers"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

// maxHeader is the maximum size of the request headers, in bytes. A larger request gets status
// 431. This leaves room for a Range header of 8 KB.
const maxHeader = 16 << 10

// request is one HTTP request. Its data is valid only while its handler runs: afterwards, fasthttp
// uses the same memory for another request.
type request struct {
	*fasthttp.RequestCtx
	id      string // random ID of the request; the response contains it, and so do log lines about the request
	address string // IPv4 address of the client, or the /64 network of its IPv6 address
	https   bool   // true = the client sent the request by HTTPS, to this node or to a proxy
	route   *route
	members func() []Member // Options.Members
	body    httpbody.Request
	leader  *leaderState  // nil = this node does not lead, or the request does not need the library
	invalid error         // the first invalid parameter that a handler has read; see parameters.go
	viewer  access.Viewer // who sent the request; the zero value until the login is checked
	granted bool          // true = this node has a grant for the request, and so waits for no leader

	useEnded error // why the valid ticket in the request no longer opens its file, or nil
}

// library returns nil if q.leader is nil.
func (q *request) library() *library.Library {
	if q.leader == nil {
		return nil
	}
	return q.leader.library
}

// accounts returns nil if q.leader is nil.
func (q *request) accounts() *access.Accounts {
	if q.leader == nil {
		return nil
	}
	return q.leader.accounts
}

func (q *request) logins() *access.Logins  { return &q.leader.accounts.Logins }
func (q *request) view() *library.View     { return q.library().View(q.viewer) }
func (q *request) editor() *library.Editor { return q.library().Editor(q.viewer) }

// requestID returns a random ID for a request: 16 hexadecimal digits. If no random bytes are
// available, it returns "0".
func (a *API) requestID() string {
	var b [8]byte
	if _, err := io.ReadFull(a.o.Rand, b[:]); err != nil {
		return "0"
	}
	return hex.EncodeToString(b[:])
}

// readBody parses the JSON object in the body of the request into v. If the body is empty, v stays
// unchanged. Unknown fields are ignored. Data after the object is an error.
func (q *request) readBody(v any) error {
	b := bytes.TrimSpace(q.PostBody())
	if len(b) == 0 {
		return nil
	}
	if b[0] != '{' {
		return teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The request body must be a JSON object.")
	}
	return decodeJSON(b, v)
}

func decodeJSON(b []byte, v any) error {
	err := json.Unmarshal(b, v)
	var wrong *json.UnmarshalTypeError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &wrong):
		name := cmp.Or(wrong.Field, "body")
		return invalidField(name, "this field does not accept the JSON value: "+wrong.Value)
	}
	return teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The request body is not valid JSON.")
}

// singleHeader returns the value of a request header, or "" if the request does not have the
// header. ok is false if the request has the header more than once.
func (q *request) singleHeader(name string) (value string, ok bool) {
	return headers.Single(q.RequestCtx, name)
}
