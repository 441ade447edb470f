package peer

import (
	"cmp"
	"errors"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/valyala/fasthttp"
)

// An error that another node sends keeps its code, for example "busy", "file_missing" or "here".
// "here" means that the other node does not have the chunk and was told not to download it.
var (
	errTimeout     = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "The chunk did not arrive in time.")
	errStopping    = teleplay.Fail(teleplay.ErrUnavailable, "draining", "This node is stopping.")
	errUnknownNode = teleplay.Fail(teleplay.ErrUnavailable, "unreachable", "The other node is not a member of the cluster.")
	errUnreachable = teleplay.Fail(teleplay.ErrUnavailable, "unreachable", "The other node does not answer.")
	errRefused     = teleplay.Fail(teleplay.ErrUnavailable, "refused", "The nodes do not know each other's keys yet.").After(refusedWait)
	// errUnanswered means that another node may or may not have carried out a request that changes
	// something.
	errUnanswered = teleplay.Fail(teleplay.ErrUnavailable, "unanswered", "The other node did not answer. It may have carried out the request.")
	errWrongData  = teleplay.Fail(teleplay.ErrUnavailable, "wrong", "The other node sent wrong data.")
)

// statusFloodWait is the status of an error for which teleplay.IsFloodWait is true. Telegram uses
// the same number.
const statusFloodWait = 420

// encodeError returns how an error is sent to another node: as HTTP status, error code, and wait
// before the next try.
func encodeError(err error) (code int, reason string, retry time.Duration) {
	var e *teleplay.Error
	if errors.As(err, &e) {
		reason, retry = e.Code, e.Retry
	}
	switch {
	case errors.Is(err, teleplay.ErrNotFound):
		code = fasthttp.StatusNotFound
	case errors.Is(err, teleplay.ErrConflict):
		code = fasthttp.StatusMisdirectedRequest
	case reason == errStopping.Code:
		code = fasthttp.StatusServiceUnavailable
	case teleplay.IsFloodWait(err):
		code = statusFloodWait
	case errors.Is(err, teleplay.ErrUnavailable):
		code = fasthttp.StatusTooManyRequests
	default:
		code = fasthttp.StatusInternalServerError
	}
	return code, reason, retry
}

// decodeError returns the error that another node has sent as HTTP status, error code, and wait
// before the next try.
func decodeError(code int, reason string, retry time.Duration) error {
	kind := teleplay.ErrUnavailable
	reason = cmp.Or(reason, "failed")
	switch code {
	case fasthttp.StatusForbidden:
		return errRefused
	case statusFloodWait:
		e := teleplay.Fail(kind, reason, "Telegram limits the number of requests. Try again later.")
		e.Retry, e.FloodWait = retry, true
		return e
	case fasthttp.StatusNotFound:
		kind = teleplay.ErrNotFound
	case fasthttp.StatusMisdirectedRequest:
		kind = teleplay.ErrConflict
	}
	return teleplay.Fail(kind, reason, "The other node could not carry out the request.").After(retry)
}

// writeError sends an error to another node, as HTTP status and headers.
func writeError(rc *fasthttp.RequestCtx, err error) {
	code, reason, retry := encodeError(err)
	rc.SetStatusCode(code)
	rc.Response.Header.Set(headerCode, reason)
	rc.Response.Header.Set(headerRetry, strconv.FormatInt(retry.Milliseconds(), 10))
}

// responseError returns the error that another node has sent in the headers of its response, or nil
// if the status is 200.
func responseError(resp *fasthttp.Response) error {
	if resp.StatusCode() == fasthttp.StatusOK {
		return nil
	}
	ms := parseNumber(resp.Header.Peek(headerRetry), int(time.Hour.Milliseconds()))
	return decodeError(resp.StatusCode(), string(resp.Header.Peek(headerCode)), time.Duration(max(ms, 0))*time.Millisecond)
}
