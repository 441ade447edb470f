package jellyfin

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/items"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// maxAdded is how many entries one request may add to a playlist.
const maxAdded = 20_000

var errNotDeletable = teleplay.Fail(teleplay.ErrDenied, "forbidden", "This app can delete only playlists. Delete files in TelePlay's web app.")

// namedItems returns the items in a parameter, which may be a JSON array. All ids must be valid.
func (q *request) namedItems(name string) ([]access.Item, error) {
	var ids []string
	if text := q.text(name); !strings.HasPrefix(text, "[") {
		ids = q.words(name)
	} else if json.Unmarshal([]byte(text), &ids) != nil {
		return nil, badRequest("The parameter %s must be a list of ids.", name)
	}
	all := q.reader.parseAll(ids)
	if len(all) < len(ids) {
		return nil, teleplay.ErrNotFound
	}
	return all, q.invalid
}

// namedFiles is like namedItems for the items that a playlist has.
func (q *request) namedFiles(name string) ([]int32, error) {
	all, err := q.namedItems(name)
	if slices.ContainsFunc(all, func(it access.Item) bool { return it.Kind != access.ItemFile }) {
		return nil, badRequest("The parameter %s may name only videos and songs.", name)
	}
	return slicesx.Map(all, func(it access.Item) int32 { return it.Object }), err
}

// newEntries returns the entries for the items in the parameter Ids.
func (q *request) newEntries(ctx context.Context) (all []lists.Ref, err error) {
	wanted, err := q.namedItems("ids")
	if err != nil {
		return nil, err
	}
	for some := range slices.Chunk(wanted, itemsAtOnce) {
		described, err := q.reader.describeBriefly(ctx, some)
		if len(described) < len(some) {
			return nil, cmp.Or(err, teleplay.ErrNotFound)
		}
		for _, it := range described {
			refs, err := q.reader.entriesFor(ctx, it)
			if err != nil {
				return nil, err
			}
			if all = append(all, refs...); len(all) > maxAdded {
				return nil, badRequest("At most %d items can be added at once.", maxAdded)
			}
		}
	}
	return all, nil
}

// entriesFor returns one entry for a work or a file, as our own apps make it. Any other item stands for what it contains.
func (r reader) entriesFor(ctx context.Context, it item) ([]lists.Ref, error) {
	s, q := selection{parent: &it.entry.item}, items.Query{Limit: maxAdded + 1}
	switch {
	case it.Type == typePlaylist:
		return r.view.Lists().Refs(ctx, it.entry.item.Object)
	case !it.IsFolder, it.entry.item.Kind == kindWork:
		return []lists.Ref{refOf(it.entry.listed())}, nil
	case it.Type == typeFolder:
		s.recursive = true
		q.Orders = []items.Order{{Key: items.ByNameOrWork}, {Key: items.BySeason}, {Key: items.ByNumber}}
	}
	s.types = items.Film | items.Series | items.Album | items.Episode | items.Song | items.Video
	q.Types = s.types
	found, err := r.find(ctx, s, q)
	return slicesx.Map(found.Entries, refOf), err
}

func refOf(e *items.Entry) lists.Ref {
	if e.Type.Has(items.Film | items.Series | items.Album) {
		return lists.Ref{Work: e.Work.ID}
	}
	return lists.Ref{File: e.ID}
}

func createPlaylist(ctx context.Context, q *request) (any, error) {
	refs, err := q.newEntries(ctx)
	if err != nil {
		return nil, err
	}
	l, err := q.View.Lists().Create(ctx, q.text("name"), refs...)
	return object{"Id": q.reader.id(playlistItem(l.ID))}, err
}

// updatePlaylist takes another name, all items in their order, or both.
func updatePlaylist(ctx context.Context, q *request, l lists.Flat) (any, error) {
	files, err := q.namedFiles("ids")
	if err == nil && q.has("name") && q.text("name") != l.Name {
		_, err = q.View.Lists().Rename(ctx, l.ID, q.text("name"))
	}
	if err != nil || !q.has("ids") {
		return nil, err
	}
	return nil, q.View.Lists().Arrange(ctx, l.ID, func([]int32) []int32 { return files })
}

func addToPlaylist(ctx context.Context, q *request, l lists.Flat) (any, error) {
	position := q.count("position", len(l.Files))
	refs, err := q.newEntries(ctx)
	if err != nil {
		return nil, err
	}
	if err := q.View.Lists().Add(ctx, l.ID, refs...); err != nil || position >= len(l.Files) {
		return nil, err
	}
	return nil, q.View.Lists().Arrange(ctx, l.ID, func(files []int32) []int32 { return movedTo(files, position, withoutFiles(files, l.Files)) })
}

func removeFromPlaylist(ctx context.Context, q *request, l lists.Flat) (any, error) {
	removed, err := q.namedFiles("entryids")
	if err != nil {
		return nil, err
	}
	return nil, q.View.Lists().Arrange(ctx, l.ID, func(files []int32) []int32 { return withoutFiles(files, removed) })
}

func moveInPlaylist(ctx context.Context, q *request, l lists.Flat) (any, error) {
	position, err := strconv.Atoi(q.Param("number"))
	if err != nil || position < 0 {
		return nil, badRequest("The new position must be a number, and must not be negative.")
	}
	file, err := parseFile(q.reader.keys, q.Param("source"))
	if err != nil {
		return nil, err
	}
	return nil, q.View.Lists().Arrange(ctx, l.ID, func(files []int32) []int32 {
		if !slices.Contains(files, file) { // another device has removed it
			return files
		}
		return movedTo(files, position, []int32{file})
	})
}

func withoutFiles(files, removed []int32) []int32 {
	return slices.DeleteFunc(slices.Clone(files), inSet(removed))
}

func movedTo(files []int32, position int, moved []int32) []int32 {
	rest := withoutFiles(files, moved)
	return slices.Insert(rest, min(position, len(rest)), moved...)
}

// deleteItem deletes a playlist, and never a file.
func deleteItem(ctx context.Context, q *request) (any, error) {
	it, err := q.describeItem(ctx, false)
	if err != nil || it.Type != typePlaylist {
		return nil, cmp.Or[error](err, errNotDeletable)
	}
	return nil, q.View.Lists().Delete(ctx, it.entry.item.Object)
}
