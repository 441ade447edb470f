package library

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay"
)

// Home lists what a user is in the middle of, and removes works from the home screen.
type Home interface {
	Started(ctx context.Context, user int32, limit int) ([]teleplay.File, error)
	Dismiss(ctx context.Context, user, file int32) error
}

// Started returns one file of each film, series and book that the viewer is in the middle of, the last played first.
func (v *View) Started(ctx context.Context, limit int) ([]teleplay.File, error) {
	files, err := v.library.o.Home.Started(ctx, v.user, limit)
	v.library.notifyShown(files...)
	return files, err
}

// Dismiss removes the work of a file from Continue watching and Next up, and keeps its marks.
func (e *Editor) Dismiss(ctx context.Context, file int32) error {
	return e.library.o.Home.Dismiss(ctx, e.viewer.Watcher(), file)
}

// begunFiles is the Home of a program that gives package api only a Catalog.
type begunFiles struct{ catalog Catalog }

func (b begunFiles) Started(ctx context.Context, user int32, limit int) (files []teleplay.File, err error) {
	const checked = 100 // the largest page
	list, err := b.catalog.Files(ctx, user, teleplay.FileQuery{Begun: true, Sort: "watched_at", PerPage: checked, WithoutTotal: true})
	for _, f := range list.Files {
		sameWork := func(other teleplay.File) bool {
			return f.Work != nil && other.Work != nil && f.Work.ID == other.Work.ID
		}
		if f.IsStarted() && len(files) < limit && !slices.ContainsFunc(files, sameWork) {
			files = append(files, f)
		}
	}
	return files, err
}

func (begunFiles) Dismiss(context.Context, int32, int32) error {
	return teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot remove anything from the home screen.")
}
