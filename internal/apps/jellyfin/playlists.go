package jellyfin

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// coverFiles is how many files at the beginning of a playlist can give it its picture.
const coverFiles = 3

func playlistItem(id int32) access.Item { return access.Item{Kind: kindPlaylist, Object: id} }

func playlistEntry(l lists.Flat) entry {
	return entry{item: playlistItem(l.ID), kind: typePlaylist, name: l.Name, duration: l.Duration}
}

// playlistTypes returns the playlists that MediaTypes allows. They are folders with the media type of their items.
func (q *request) playlistTypes() (all items.Type) {
	for name, t := range map[string]items.Type{"Audio": items.SongPlaylist, "Video": items.VideoPlaylist} {
		if q.lists("mediatypes", name) && q.lists("includeitemtypes", string(typePlaylist)) {
			all |= t
		}
	}
	return all
}

func (r reader) playlistEntries(ctx context.Context) ([]*items.Entry, error) {
	ids, err := r.view.Lists().PlaylistIDs(ctx)
	if err != nil {
		return nil, err
	}
	all, err := r.view.Lists().Flat(ctx, ids...)
	return slicesx.Map(all, func(l lists.Flat) *items.Entry {
		e := playlistEntry(l).listed()
		e.Place = works.Key(l.Name)
		if l.HasVideo {
			e.Type = items.VideoPlaylist
		} else if len(l.Files) > 0 {
			e.Type = items.SongPlaylist
		}
		return e
	}), err
}

func (d *describer) playlist(ctx context.Context, l lists.Flat) (item, error) {
	out := d.newItem(playlistEntry(l))
	out.ParentID, out.ChildCount, out.RecursiveItemCount, out.MediaType = d.id(playlistsView), len(l.Files), len(l.Files), "Audio"
	if l.HasVideo {
		out.MediaType = "Video"
	}
	for _, id := range l.Files[:min(len(l.Files), coverFiles)] {
		w, _ := d.stepOf(d.files[id].File)
		out.setPictures(cmp.Or(out.primary, posterOf(w), thumbnailOf(d.files[id].File)), picture{})
	}
	canEdit, err := d.canEdit(ctx, l.ID)
	out.CanDelete = canEdit && l.ID != lists.WatchLater
	return out, err
}

func (r reader) canEdit(ctx context.Context, list int32) (bool, error) {
	err := r.view.Lists().CheckKeep(ctx, list)
	if errors.Is(err, teleplay.ErrDenied) {
		return false, nil
	}
	return err == nil, err
}

// flat returns a playlist of the viewer, or ErrNotFound.
func (r reader) flat(ctx context.Context, it access.Item) (lists.Flat, error) {
	if it.Kind != kindPlaylist {
		return lists.Flat{}, teleplay.ErrNotFound
	}
	all, err := r.view.Lists().Flat(ctx, it.Object)
	if len(all) == 0 {
		return lists.Flat{}, cmp.Or(err, teleplay.ErrNotFound)
	}
	return all[0], err
}

// findInPlaylist applies a query to the items of a playlist.
func (r reader) findInPlaylist(ctx context.Context, s selection, q items.Query) (items.Page, error) {
	l, err := r.flat(ctx, *s.parent)
	if len(l.Files) == 0 {
		return items.Page{}, err
	}
	if search := works.Key(s.search); search != "" {
		q.Conditions = append(q.Conditions, func(e *items.Entry) bool { return strings.Contains(works.Key(e.Name.Text), search) })
	}
	return r.view.Items(ctx, items.Source{Files: l.Files}, q)
}

// withPlaylist returns a handler that reads the playlist in the path, and calls h.
func withPlaylist(h func(context.Context, *request, lists.Flat) (any, error)) handler {
	return func(ctx context.Context, q *request) (any, error) {
		it, err := q.item()
		if err != nil {
			return nil, err
		}
		l, err := q.reader.flat(ctx, it)
		if err != nil {
			return nil, err
		}
		return h(ctx, q, l)
	}
}

// getPlaylist says that a playlist is private: each belongs to one profile.
func getPlaylist(_ context.Context, q *request, l lists.Flat) (any, error) {
	ids := slicesx.Map(l.Files, func(file int32) string { return q.reader.id(fileItem(file)) })
	return object{"OpenAccess": false, "Shares": []any{}, "ItemIds": ids}, nil
}

// getPlaylistRights tells apps whether to offer changes.
func getPlaylistRights(ctx context.Context, q *request, l lists.Flat) (any, error) {
	canEdit, err := q.reader.canEdit(ctx, l.ID)
	return object{"UserId": userID(q, q.Viewer), "CanEdit": canEdit}, err
}

func listPlaylistItems(ctx context.Context, q *request, l lists.Flat) (any, error) {
	wanted := q.unfiltered()
	rest := l.Files[min(wanted.Offset, len(l.Files)):]
	entries := slicesx.Map(rest[:min(wanted.Limit, len(rest))], func(file int32) *items.Entry { return &items.Entry{ID: file} })
	q.reader.inPlaylist = true
	return q.send(ctx, items.Page{Entries: entries, Total: len(l.Files)}, nil)
}
