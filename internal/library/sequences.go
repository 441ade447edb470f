package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Next is the file that plays after another one.
type Next struct {
	teleplay.File
	MissingSeason, MissingEpisode int // see works.MissingBetween
}

// Next returns the episode or music track after a file, or nil.
func (v *View) Next(ctx context.Context, id int32) (*Next, error) {
	f, err := v.catalog.Next(ctx, v.user, id)
	if err != nil || f == nil {
		return nil, err
	}
	v.library.notifyShown(*f)
	next := &Next{File: *f}
	if seriesOf(*f) == 0 {
		return next, nil
	}
	played, err := v.catalog.File(ctx, v.user, id)
	next.MissingSeason, next.MissingEpisode = works.MissingBetween(played.Work, f.Work)
	return next, err
}

// Versions returns the versions of a film or an episode, if it has several.
func (v *View) Versions(ctx context.Context, id int32) ([]works.FileVersion, error) {
	return v.catalog.Versions(ctx, v.user, id)
}
