package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"strconv"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node/api/errcodes"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

// defaultErrors contains the code and the message for errors that have no code or message of their
// own, by the kind of the error.
var defaultErrors = []*teleplay.Error{
	errNotFound,
	teleplay.Fail(teleplay.ErrDenied, "forbidden", "You are not allowed to do this."),
	teleplay.Fail(teleplay.ErrConflict, "bad_request", "The request conflicts with the current state of the library."),
	teleplay.Fail(teleplay.ErrInvalid, "invalid", "The request is not valid."),
	teleplay.Fail(teleplay.ErrUnavailable, "catalog_down", "The server cannot do this right now. Try again in a few seconds."),
}

// fieldError says what is wrong with one field, parameter or header of a request.
type fieldError struct {
	Field   string        `json:"field"`
	Message string        `json:"message"`
	Text    texts.Message `json:"message_text,omitzero"`
}

// invalidFields is the error for a request with invalid fields. The response has status 422 and
// names the fields.
type invalidFields struct{ fields []fieldError }

// invalidField is for a value that only a faulty program sends, so its message stays English.
func invalidField(name, message string) error {
	return &invalidFields{[]fieldError{{Field: name, Message: message}}}
}

// invalidInput is for a value that a viewer may have typed or chosen.
func invalidInput(name string, message texts.Message) error {
	return &invalidFields{[]fieldError{{name, message.String(), message}}}
}

func (e *invalidFields) Error() string { return e.fields[0].Field + ": " + e.fields[0].Message }
func (e *invalidFields) Unwrap() error { return teleplay.ErrInvalid }

// errClientGone ends a request without a response: the API closes the connection. Either the client
// has disconnected, or its login could not be refreshed right now: old apps would log out at any
// error.
var errClientGone = errors.New("the client has disconnected, or gets no response to this request")

var (
	errNotFound = teleplay.Fail(teleplay.ErrNotFound, "not_found", "The requested page or object does not exist, or you have no access to it.")
	errDraining = teleplay.Fail(teleplay.ErrUnavailable, "draining", "This node is shutting down. Try again in a minute.")

	textDeadline = texts.New("The library did not respond in time. Try again.")
	textInternal = texts.New("An internal error has occurred. The server's log has details under the ID of this request.")
)

// writeError responds with an error as JSON: a message for people, a code for programs, the ID of
// the request and, with status 422, the invalid fields.
func (a *API) writeError(q *request, err error) {
	code, detail, retry := describeError(err)
	status := errcodes.Status[code]
	body := errorJSON{Detail: detail, Code: code, RequestID: q.id}
	if q.route == nil || q.route.protocol == nil { // the apps of other protocols have none of our translations
		body.DetailText = detailText(err)
	}
	var in *invalidFields
	if errors.As(err, &in) {
		body.Errors = in.fields
	}
	if status >= 500 {
		a.o.Log.Warn("handling an HTTP request failed", slog.String("request", q.id), slog.Int("status", status), slog.Any("err", err))
	}
	header := &q.Response.Header
	switch status {
	case 401:
		header.Set("WWW-Authenticate", "Bearer")
	case 429, 503:
		header.Set("Retry-After", strconv.Itoa(max(1, int(math.Ceil(retry.Seconds())))))
	}
	q.writeJSON(status, body)
}

type errorJSON struct {
	Detail     string        `json:"detail"`
	DetailText texts.Message `json:"detail_text,omitzero"`
	Code       string        `json:"code"`
	RequestID  string        `json:"request_id"`
	Errors     []fieldError  `json:"errors,omitempty"`
}

// describeError returns the code of an error, its message for people, and how long a client should
// wait before it tries again.
func describeError(err error) (code, detail string, retry time.Duration) {
	var e *teleplay.Error
	if errors.As(err, &e) {
		code, detail, retry = e.Code, e.Detail, e.Retry
	}
	retry = cmp.Or(retry, 2*time.Second)
	for _, k := range defaultErrors {
		if errors.Is(err, k.Kind) {
			if errcodes.Status[code] == 0 {
				code = k.Code
			}
			detail = cmp.Or(detail, k.Detail)
			return code, detail, retry
		}
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return "catalog_down", textDeadline.String(), retry
	}
	return "internal", textInternal.String(), retry
}

// detailText returns the detail of describeError as a message.
func detailText(err error) texts.Message {
	_, detail, _ := describeError(err)
	if own := wording.OfError(err); own.String() == detail {
		return own
	}
	return texts.FromKey(detail)
}

// writeUnreadableRequest responds with an error to a request that fasthttp could not read, because
// it was invalid, too large or too slow.
func (a *API) writeUnreadableRequest(rc *fasthttp.RequestCtx, err error) {
	q := &request{RequestCtx: rc, id: a.requestID()}
	a.setSecurityHeaders(q)
	var small *fasthttp.ErrSmallBuffer
	var slow interface{ Timeout() bool }
	switch {
	case errors.Is(err, fasthttp.ErrBodyTooLarge):
		err = httpbody.ErrTooLarge
		if c := clientconn.Find(q.Conn()); c != nil {
			c.Linger()
		}
	case errors.As(err, &small):
		err = teleplay.Fail(teleplay.ErrInvalid, "header_too_large", "The request headers are larger than 16 KiB.")
	case errors.As(err, &slow) && slow.Timeout():
		err = httpbody.ErrSlowRequest
	default:
		err = httpbody.ErrBadRequest
	}
	a.writeError(q, err)
}

// panicError returns the error for a request whose handler panicked with the value v.
func panicError(v any) error { return fmt.Errorf("handler of an HTTP request panicked: %v", v) }
