package api

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// reportPlaying handles POST /api/files/{id}/playing.
func (rt *streamRoutes) reportPlaying(_ context.Context, q *request, f teleplay.File) error {
	state := playing.State(q.queryText("state"))
	if !slices.Contains([]playing.State{playing.Loading, playing.Playing, playing.Paused, playing.Stalled, playing.Stopped}, state) {
		q.refuse(invalidField("state", "state must be loading, playing, paused, stalled or stopped"))
	}
	if q.invalid != nil {
		return q.invalid
	}
	if cause := rt.streams.ReportPlaying(q.viewer, q.address, f, state); cause != "" {
		q.Response.Header.Set("Held-For", string(cause))
	}
	q.SetStatusCode(204)
	return nil
}

// listPlaying handles GET /api/admin/playing.
func listPlaying(ctx context.Context, q *request) error {
	list, err := q.view().NowPlaying(ctx, q.accounts())
	return q.respond(200, list, err)
}
