package jellyfin

import (
	"context"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// setViews returns the views of the sets, which are the box sets and the playlists. It leaves out an empty one.
func (r reader) setViews(ctx context.Context) (all []entry, err error) {
	add := func(view access.Item, sets int) {
		if sets > 0 {
			all = append(all, entry{item: view, kind: typeCollection, name: collections[view.Object].name})
		}
	}
	boxSets, err := r.view.Collections(ctx)
	if err != nil {
		return nil, err
	}
	playlists, err := r.view.Lists().PlaylistIDs(ctx)
	add(boxSetsView, len(boxSets))
	add(playlistsView, len(playlists))
	return all, err
}

// findWithSets finds items among those of a source and the sets.
func (r reader) findWithSets(ctx context.Context, from items.Source, q items.Query) (page items.Page, err error) {
	var boxSets, playlists []*items.Entry
	if from.Folder == nil && q.Types.Has(items.Collection) {
		boxSets, err = r.boxSetEntries(ctx, from.Kind, q)
	}
	if from.Folder == nil && q.Types.Has(items.Playlist) && err == nil {
		playlists, err = r.playlistEntries(ctx)
	}
	if err != nil {
		return page, err
	}
	search := works.Key(from.Search)
	from.Others = slices.DeleteFunc(append(boxSets, playlists...), func(e *items.Entry) bool {
		return search != "" && !strings.Contains(works.Key(e.Name.Text), search)
	})
	return r.view.Items(ctx, from, q)
}

// loadSets reads the sets among some objects, and adds the works and files that describe them.
func (d *describer) loadSets(ctx context.Context, objects map[access.ItemKind][]int32) (err error) {
	if objects[kindBoxSet] != nil {
		if d.boxSets, err = d.view.Collections(ctx); err != nil {
			return err
		}
	}
	for _, id := range objects[kindBoxSet] {
		if c := d.boxSets[id]; c != nil {
			objects[kindWork] = append(objects[kindWork], c.Works...)
		}
	}
	d.playlists, err = d.view.Lists().Flat(ctx, objects[kindPlaylist]...)
	for _, l := range d.playlists {
		objects[access.ItemFile] = append(objects[access.ItemFile], l.Files[:min(len(l.Files), coverFiles)]...)
	}
	return err
}
