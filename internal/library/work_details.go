package library

import (
	"context"

	"github.com/teleplay/teleplay"
)

// WorkDetails has the pictures and the minimum ages of films, series and albums.
type WorkDetails interface {
	Picture(ctx context.Context, user, work int32, name string) (teleplay.Thumb, error)
	SetAge(ctx context.Context, user, work int32, age *int) error
}

// Picture returns a picture of a work, such as "poster".
func (v WorkView) Picture(ctx context.Context, work int32, name string) (teleplay.Thumb, error) {
	return v.library.o.WorkDetails.Picture(ctx, v.user, work, name)
}

// SetWorkAge sets the minimum age of a work; nil = the age of its rating counts again.
func (e *Editor) SetWorkAge(ctx context.Context, work int32, age *int) error {
	return e.library.o.WorkDetails.SetAge(ctx, e.user, work, age)
}
