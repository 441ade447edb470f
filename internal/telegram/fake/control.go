package fake

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxBody is the largest JSON body in bytes that the control API accepts. A list of 1,000 posts
// with long captions fits. Files are uploaded by PUT /blobs, which has no limit.
const maxBody = 8 << 20

// Handler returns the handler of the control port: the control API under /v1
// (internal/telegram/fake/README.md describes it), /login and the chat page. It refuses requests from web
// pages of other origins, also after DNS rebinding. A request that waits for changes ends when its
// context ends.
func (s *Server) Handler() http.Handler {
	mux := http.NewServeMux()
	s.infoRoutes(mux)
	s.accountRoutes(mux)
	s.settingRoutes(mux)
	s.faultRoutes(mux)
	s.chatRoutes(mux)
	s.channelRoutes(mux)
	s.memberRoutes(mux)
	s.skipRoute(mux)
	s.documentRoutes(mux)
	s.statsRoutes(mux)
	s.keyRoutes(mux)
	s.networkRoutes(mux)
	s.loginRoute(mux)
	mux.Handle("/v1/", s.ok(func(r *http.Request) (any, error) {
		return nil, teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("the control API has no call %s %s", r.Method, r.URL.Path))
	}))
	s.pageRoutes(mux)
	return s.requireLocal(mux)
}

// action handles one call of the control API and returns the body of the response.
type action func(r *http.Request) (any, error)

// empty is the response body {} of control API calls that return nothing.
type empty struct{}

// jsonObject is a response that needs no type of its own.
type jsonObject = map[string]any

// actionHandler returns an HTTP handler that runs an action of the control API. If the action
// succeeds, the response has the given status.
func (s *Server) actionHandler(status int, a action) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, maxBody)
		body, err := a(r)
		if err != nil {
			s.sendError(w, r, err)
			return
		}
		writeJSON(w, status, body)
	}
}

func (s *Server) ok(a action) http.HandlerFunc      { return s.actionHandler(http.StatusOK, a) }
func (s *Server) created(a action) http.HandlerFunc { return s.actionHandler(http.StatusCreated, a) }

// sendError sends the response for an error of the control API: the HTTP status, an error code and
// a message.
func (s *Server) sendError(w http.ResponseWriter, r *http.Request, err error) {
	status, code, message := describeError(err)
	if status == http.StatusInternalServerError {
		s.log.Error("control API call failed", "method", r.Method, "path", r.URL.Path, "err", err)
	}
	writeJSON(w, status, errorBody(code, message))
}

// errorBody returns the JSON body that every error response of the control API has.
func errorBody(code, message string) any {
	type details struct {
		Code    string `json:"code"`
		Message string `json:"message"`
	}
	return struct {
		Error details `json:"error"`
	}{details{code, message}}
}

// describeError returns the HTTP status, the error code and the message with which the control API
// reports an error.
func describeError(err error) (status int, code, message string) {
	var refused *tgerr.Error
	var large *http.MaxBytesError
	switch {
	case errors.As(err, &refused):
		return http.StatusUnprocessableEntity, "refused", refused.Message
	case errors.As(err, &large), errors.Is(err, teleplay.ErrInvalid):
		return http.StatusBadRequest, "bad_request", err.Error()
	case errors.Is(err, teleplay.ErrDenied):
		return http.StatusForbidden, "forbidden", err.Error()
	case errors.Is(err, teleplay.ErrNotFound):
		return http.StatusNotFound, "not_found", err.Error()
	case errors.Is(err, teleplay.ErrConflict):
		return http.StatusConflict, "conflict", err.Error()
	case errors.Is(err, teleplay.ErrUnavailable):
		return http.StatusServiceUnavailable, "unavailable", err.Error()
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return http.StatusServiceUnavailable, "unavailable", "the server is stopping"
	}
	return http.StatusInternalServerError, "internal", "internal error: see the server's log"
}

func writeJSON(w http.ResponseWriter, status int, body any) {
	b, err := json.Marshal(body)
	if err != nil { // a bug: the server created a response that JSON cannot express
		status, b = http.StatusInternalServerError, []byte(`{"error":{"code":"internal","message":"the response cannot be written as JSON"}}`)
	}
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_, _ = w.Write(append(b, '\n')) // Write fails only if the client has disconnected
}
