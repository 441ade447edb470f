package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var errNoToken = teleplay.Fail(teleplay.ErrDenied, "unauthenticated", "The request has no token. Log in first.")

// authByApp accepts the token of an app's login. Without a token, it accepts item ids if the Mount takes them.
func authByApp(ctx context.Context, q *request, m Mount) (access.Viewer, error) {
	apps, token := q.accounts().Apps, appToken(q)
	switch {
	case apps == nil:
		return access.Viewer{}, errNotFound
	case token != "":
		return apps.ByToken(ctx, token)
	case m.Login == ByAppToken:
		return access.Viewer{}, errNoToken
	}
	ids := m.IDs(Call{RequestCtx: q.RequestCtx})
	if m.Login == ByPictureID {
		return apps.ByPictureID(ctx, ids[0])
	}
	return apps.ByFileID(ctx, ids[0], ids[1:]...)
}

func authByKey(ctx context.Context, q *request) (access.Viewer, error) {
	return q.accounts().ByAppPassword(ctx, appToken(q), q.address)
}

// appToken returns the token of an app's login in a request to a Mount, or "".
func appToken(q *request) string {
	if p := q.route.protocol; p != nil && p.Token != nil {
		return p.Token(Call{RequestCtx: q.RequestCtx})
	}
	return ""
}
