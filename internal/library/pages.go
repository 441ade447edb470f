package library

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// FolderPages reads parts of the folders that a user sees; catalog/internal/browse describes the methods.
type FolderPages interface {
	In(ctx context.Context, user, parent int32, name string, offset, limit int) ([]teleplay.Folder, error)
	Highest(ctx context.Context, user int32, limit int) ([]teleplay.Folder, error)
	WithParents(ctx context.Context, user int32, ids []int32) ([]teleplay.Folder, error)
}

// SeriesPages reads parts of the series that a user sees; catalog/internal/workstore describes the methods.
type SeriesPages interface {
	SeriesIn(ctx context.Context, user, folder int32, offset, limit int) ([]teleplay.Series, error)
	SeriesWith(ctx context.Context, user int32, posts *teleplay.PostFilter, offset, limit int) ([]teleplay.Series, error)
}

func (v *View) FoldersIn(ctx context.Context, parent int32, name string, offset, limit int) ([]teleplay.Folder, error) {
	return v.library.o.FolderPages.In(ctx, v.user, parent, name, offset, limit)
}

func (v *View) HighestFolders(ctx context.Context, limit int) ([]teleplay.Folder, error) {
	return v.library.o.FolderPages.Highest(ctx, v.user, limit)
}

func (v *View) FoldersWithParents(ctx context.Context, ids []int32) ([]teleplay.Folder, error) {
	return v.library.o.FolderPages.WithParents(ctx, v.user, ids)
}

// FindFoldersWithParents returns the result of FindFolders, followed by the other folders above them.
func (v *View) FindFoldersWithParents(ctx context.Context, search string, limit int) ([]teleplay.Folder, error) {
	found, err := v.FindFolders(ctx, search, limit)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	var ids, parents []int32
	for _, f := range found {
		ids, parents = append(ids, f.ID), append(parents, f.Parent)
	}
	above, err := v.FoldersWithParents(ctx, parents)
	return append(found, slices.DeleteFunc(above, func(f teleplay.Folder) bool { return slices.Contains(ids, f.ID) })...), err
}

func (v *View) SeriesIn(ctx context.Context, folder int32, offset, limit int) ([]teleplay.Series, error) {
	return v.library.o.SeriesPages.SeriesIn(ctx, v.user, folder, offset, limit)
}

func (v *View) SeriesWith(ctx context.Context, posts *teleplay.PostFilter, offset, limit int) ([]teleplay.Series, error) {
	return v.library.o.SeriesPages.SeriesWith(ctx, v.user, posts, offset, limit)
}
