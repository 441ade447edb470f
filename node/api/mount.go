package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/valyala/fasthttp"
)

// Mount is a route of another protocol of this module. It gets the same logins, limits and forwarding to
// the leader as the routes of the API. If it Writes, it needs the scope all. Otherwise the scopes watch and
// playlists work too, and so does an app password by Basic authentication.
//
// If it Streams, Handle must only find the file, by the URL or the body, and call ServeFile: a follower repeats
// the leader's choice without Handle, and only open streams are limited.
type Mount struct {
	Method, Path string // Path may have parameters such as {id} and {rest:*}
	Effect       Effect
	Handle       func(context.Context, Call) error
	// FileID returns the file that a request to a route that Streams is for. A ticket for that file then
	// replaces the login. nil = the route takes no tickets.
	FileID func(*fasthttp.RequestCtx) (int32, error)
	// WriteError replaces the body of an error response, whose status is set. nil = the JSON of the API stays.
	WriteError func(rc *fasthttp.RequestCtx, detail string)
}

// Call is a request to a Mount whose login was accepted.
type Call struct {
	*fasthttp.RequestCtx
	View   *library.View   // nil for a ticket
	Editor *library.Editor // nil unless the route Writes
	// ServeFile responds with a file if the viewer may open it, like GET /api/stream/{id}.
	ServeFile func(id int32, download bool) error
}

func (m Mount) route(streams *streamRoutes) route {
	r := route{method: m.Method, paths: []string{m.Path}, auth: authAppPassword, right: access.Playlists, effect: m.Effect}
	if m.Effect == Writes {
		r.auth, r.right = authUser, access.Change
	}
	r.handle = func(ctx context.Context, q *request) error {
		c := Call{q.RequestCtx, q.view(), nil, func(id int32, download bool) error { return streams.serveFile(ctx, q, id, download) }}
		if m.Effect == Writes {
			c.Editor = q.editor()
		}
		return m.Handle(ctx, c)
	}
	if m.FileID != nil && m.Effect == Streams {
		r.fileID = func(q *request) (int32, error) { return m.FileID(q.RequestCtx) }
	}
	if m.WriteError != nil {
		r.rewriteError = func(q *request, err error) {
			_, detail, _ := describeError(err)
			m.WriteError(q.RequestCtx, detail)
		}
	}
	return r
}
