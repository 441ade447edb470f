package library

import "context"

// NFOMarks takes over watched marks from NFO files; catalog/internal/workstore describes the methods.
type NFOMarks interface {
	Count(ctx context.Context, user int32) (int, error)
	TakeOver(ctx context.Context, user int32) (int, error)
}

// CountNFOMarks returns how many films and episodes TakeOverNFOMarks would mark.
func (v *View) CountNFOMarks(ctx context.Context) (int, error) {
	return v.library.o.NFOMarks.Count(ctx, v.user)
}

// TakeOverNFOMarks marks films and episodes as watched for the viewer's current profile, and returns how many.
func (e *Editor) TakeOverNFOMarks(ctx context.Context) (int, error) {
	return e.library.o.NFOMarks.TakeOver(ctx, e.viewer.Watcher())
}
