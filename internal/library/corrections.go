package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/works"
)

// CorrectGrouping stores to which film or series some videos of the viewer belong.
func (e *Editor) CorrectGrouping(ctx context.Context, c works.Correction) (work int32, err error) {
	return e.catalog.Correct(ctx, e.user, c)
}
