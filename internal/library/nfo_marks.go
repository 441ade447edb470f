package library

import "context"

// CountNFOMarks returns how many films and episodes TakeOverNFOMarks would mark.
func (v *View) CountNFOMarks(ctx context.Context) (int, error) {
	return v.catalog.NFOMarks.Count(ctx, v.user)
}

// TakeOverNFOMarks marks films and episodes as watched for the viewer's current profile, and returns how many.
func (e *Editor) TakeOverNFOMarks(ctx context.Context) (int, error) {
	return e.catalog.NFOMarks.TakeOver(ctx, e.viewer.Watcher())
}
