package api

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
)

var errNoToken = teleplay.Fail(teleplay.ErrDenied, "unauthenticated", "The request has no token. Log in first.")

// authByApp accepts the token of an app's login or, if the Mount takes them, item ids.
func authByApp(context.Context, *request, Mount) (access.Viewer, error) {
	return access.Viewer{}, errNoToken
}

// appToken returns the token of an app's login in a request to a Mount, or "".
func (q *request) appToken() string {
	if p := q.route.protocol; p != nil && p.Token != nil {
		return p.Token(Call{RequestCtx: q.RequestCtx})
	}
	return ""
}
