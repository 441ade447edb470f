package api

import "context"

type nfoMarksJSON struct {
	Count int `json:"count"`
}

// countNFOMarks handles GET /api/progress/from-nfo.
func (progressRoutes) countNFOMarks(ctx context.Context, q *request) error {
	n, err := q.view().CountNFOMarks(ctx)
	return q.respond(200, nfoMarksJSON{n}, err)
}

// takeOverNFOMarks handles POST /api/progress/from-nfo.
func (progressRoutes) takeOverNFOMarks(ctx context.Context, q *request) error {
	n, err := q.editor().TakeOverNFOMarks(ctx)
	return q.respond(200, nfoMarksJSON{n}, err)
}
