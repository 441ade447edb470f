package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// Picture returns a picture of a work, such as "poster".
func (v WorkView) Picture(ctx context.Context, work int32, name string) (teleplay.Thumb, error) {
	return v.catalog.WorkDetails.Picture(ctx, v.user, work, name)
}

// SetWorkAge sets the minimum age of a work; nil = the age of its rating counts again.
func (e *Editor) SetWorkAge(ctx context.Context, work int32, age *int) error {
	return e.catalog.WorkDetails.SetAge(ctx, e.user, work, age)
}

// DescribeWork sets or resets the plot and the poster of a work.
func (e *Editor) DescribeWork(ctx context.Context, work int32, c details.Choice) error {
	c, err := c.Prepare(ctx)
	if err != nil {
		return err
	}
	return e.catalog.WorkDetails.Choose(ctx, e.user, work, c)
}

// SetWorkAges is SetWorkAge for some works and for those of some files. It returns the ids of all these works.
func (e *Editor) SetWorkAges(ctx context.Context, ids, files []int32, age int) ([]int32, error) {
	return e.catalog.WorkDetails.SetAges(ctx, e.user, ids, files, age)
}

// UnratedWorks counts the films and series without an age that some folders would open to a child.
func (e *Editor) UnratedWorks(ctx context.Context, folders []int32) (works.Unrated, error) {
	return e.catalog.WorkDetails.Unrated(ctx, e.user, folders)
}
