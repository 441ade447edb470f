package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/items"
)

// Items returns one page of the items in a source. The first request for a source reads all of it, so it counts as a listing.
func (v *View) Items(ctx context.Context, from items.Source, q items.Query) (items.Page, error) {
	release, err := v.library.listings.Wait(ctx)
	if err != nil {
		return items.Page{}, err
	}
	defer release()
	return v.catalog.WorkLists.Items(ctx, v.user, from, q)
}

// ItemDetails returns what the viewer sees of some files and works.
func (v *View) ItemDetails(ctx context.Context, files, works []int32, fields items.Fields) (items.Details, error) {
	return v.catalog.WorkLists.Details(ctx, v.user, files, works, fields)
}

// FoldersByID returns those of the folders that the viewer sees.
func (v *View) FoldersByID(ctx context.Context, ids []int32) ([]teleplay.Folder, error) {
	return v.catalog.WorkLists.FoldersByID(ctx, v.user, ids)
}

// Credited returns those of the actors and directors whom the viewer sees. The first request reads all of them, so it counts as a listing.
func (v *View) Credited(ctx context.Context, ids []items.PersonID) (map[items.PersonID]items.Credited, error) {
	release, err := v.library.listings.Wait(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	return v.catalog.WorkLists.People(ctx, v.user, ids)
}

// Collections returns the collections that the viewer sees, by their ids. Callers must not change them.
func (v *View) Collections(ctx context.Context) (map[int32]*items.Collected, error) {
	return v.catalog.WorkLists.Collections(ctx, v.user)
}
