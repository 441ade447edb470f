package api

import (
	"context"
	"errors"
	"fmt"

	"github.com/teleplay/teleplay/internal/apps/apk"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

// androidRoutes offer the Android app. Each node answers them from its own file, without a login and without the leader.
type androidRoutes struct{ finder *apk.Finder }

type androidAppJSON struct {
	Available   bool   `json:"available"`
	Version     string `json:"version"`
	VersionCode int32  `json:"version_code"`
}

// describeApp handles GET /api/app.
func (rt androidRoutes) describeApp(_ context.Context, q *request) error {
	f, err := rt.finder.Find()
	if err != nil { // GET /app says why
		return q.respond(200, androidAppJSON{}, nil)
	}
	return q.respond(200, androidAppJSON{true, f.Version, f.VersionCode}, nil)
}

// sendApp handles GET and HEAD /app: it sends the APK, or a page that says how to supply it.
func (rt androidRoutes) sendApp(_ context.Context, q *request) error {
	f, err := rt.finder.Find()
	if err != nil { // the page has status 200, because a download program may show only the number of an error
		var problem string
		if !errors.Is(err, apk.ErrMissing) {
			problem = err.Error()
		}
		return writeLinkPage(q, 200, "no app", problem)
	}
	const cache = "no-cache, no-transform"
	e := headers.Validators{ETag: fmt.Sprintf(`"%x"`, f.SHA256[:16])}
	switch e.Evaluate(q.RequestCtx) {
	case headers.PreconditionFailed:
		return headers.ErrPreconditionFailed
	case headers.NotModified:
		e.Set(q.RequestCtx, cache)
		q.SetStatusCode(304)
		return nil
	}
	size := int64(len(f.Bytes))
	part, status, err := e.RequestedPart(q.RequestCtx, size)
	if err != nil {
		return err
	}
	headers.SetPart(q.RequestCtx, status, part, size)
	e.Set(q.RequestCtx, cache)
	q.Response.Header.SetContentType("application/vnd.android.package-archive")
	q.Response.Header.Set("Content-Disposition", `attachment; filename="`+apk.FileName+`"`) // Android's URLUtil finds the name only if nothing follows it
	q.Response.SetBodyRaw(f.Bytes[part.Start:part.End()])
	return nil
}
