package library

import (
	"context"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// WorkView reads the films, series and albums that a logged-in viewer may see.
type WorkView struct {
	library *Library
	catalog *catalog.DB
	user    int32
}

// Works returns the viewer's view of the works.
func (v *View) Works() WorkView { return WorkView{v.library, v.catalog, v.user} }

// List returns one page of the works that match a query.
func (v WorkView) List(ctx context.Context, q works.Query) (works.Page, error) {
	page, err := v.catalog.WorkLists.List(ctx, v.user, q)
	shown := slicesx.Map(page.Works[:min(len(page.Works), MaxPrepared)], func(w works.Work) teleplay.File { return w.Play })
	v.library.notifyShown(shown...)
	return page, err
}

// FoundAsWhole returns the works whose cards stand for their files in the results of a search.
func (v WorkView) FoundAsWhole(ctx context.Context, q teleplay.FileQuery) (map[int32]bool, error) {
	return v.catalog.WorkLists.FoundAsWhole(ctx, v.user, q)
}

// Filters returns the genres and years of the works of one kind; "" = of all kinds.
func (v WorkView) Filters(ctx context.Context, kind teleplay.WorkKind) (works.Filters, error) {
	return v.catalog.WorkLists.Filters(ctx, v.user, kind)
}

// View returns a work with its texts and files.
func (v WorkView) View(ctx context.Context, id int32) (works.View, error) {
	w, err := v.catalog.WorkLists.View(ctx, v.user, id)
	if err == nil {
		v.library.notifyShown(w.Play)
	}
	return w, err
}

// FilmsIn returns the film of each listed folder that contains only one film, by the id of the folder.
func (v WorkView) FilmsIn(ctx context.Context, folders []teleplay.Folder) (map[int32]works.Work, error) {
	return v.catalog.WorkLists.FilmsIn(ctx, v.user, folders)
}

// Outlines returns those of the works that the viewer sees, by their ids.
func (v WorkView) Outlines(ctx context.Context, ids ...int32) (map[int32]works.Outline, error) {
	return v.catalog.WorkLists.Outlines(ctx, v.user, ids)
}
