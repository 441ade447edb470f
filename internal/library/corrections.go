package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/works"
)

// Corrections stores what owners say about the grouping of their videos; catalog/internal/workstore describes the method.
type Corrections interface {
	Correct(ctx context.Context, user int32, c works.Correction) (work int32, err error)
}

// CorrectGrouping stores to which film or series some videos of the viewer belong.
func (e *Editor) CorrectGrouping(ctx context.Context, c works.Correction) (work int32, err error) {
	return e.library.o.Corrections.Correct(ctx, e.user, c)
}
