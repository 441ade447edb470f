package api

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type lastCopiesJSON struct {
	amountJSON
	InTrash int     `json:"in_trash"`
	FileIDs []int32 `json:"file_ids,omitempty"`
}

func newLastCopiesJSON(c athome.LastCopies) lastCopiesJSON {
	return lastCopiesJSON{amountJSON: amountJSON{len(c.Files), c.Bytes}, InTrash: len(c.InTrash)}
}

// countLastCopies handles GET /api/last-copies.
func (storageRoutes) countLastCopies(ctx context.Context, q *request) error {
	folder, withIDs := cmp.Or(q.queryFolder("folder_id"), new(int32)), q.queryFlag("ids")
	if q.invalid != nil {
		return q.invalid
	}
	copies, err := q.library().LastCopies(ctx, q.viewer, *folder)
	out := newLastCopiesJSON(copies)
	if withIDs {
		out.FileIDs = append(copies.InTrash, teleplay.FileIDs(copies.Files)...)
	}
	return q.respond(200, out, err)
}

// sendLastCopies handles POST /api/last-copies/send.
func (storageRoutes) sendLastCopies(ctx context.Context, q *request) error {
	copies, err := q.library().SendLastCopies(ctx, q.viewer)
	return q.respond(202, newLastCopiesJSON(copies), err)
}
