package workstore

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Filters returns the genres and years of the works of one kind that the user sees; "" = of all kinds.
func (l Lists) Filters(ctx context.Context, user int32, kind teleplay.WorkKind) (f works.Filters, err error) {
	years, genres := map[int]bool{}, map[string][]byte{}
	err = l.read(ctx, "list the filters of works", user, func(r workReader) error {
		for _, owner := range r.view.Owners() {
			all, err := r.seenInOrder(owner, kind, "added")
			if err != nil {
				return err
			}
			for _, w := range all {
				years[w.year] = true
				for _, genre := range w.genres {
					if genres[genre] == nil {
						genres[genre] = append(store.SortKey(genre), genre...)
					}
				}
			}
		}
		return nil
	})
	delete(years, 0)
	f.Genres = slices.SortedFunc(maps.Keys(genres), func(a, b string) int { return bytes.Compare(genres[a], genres[b]) })
	listed := map[string]bool{}
	f.Genres = slices.DeleteFunc(f.Genres, func(name string) (isRepeated bool) {
		name = strings.ToLower(name)
		isRepeated, listed[name] = listed[name], true
		return isRepeated
	})
	f.Years = slices.SortedFunc(maps.Keys(years), func(a, b int) int { return b - a })
	return f, err
}

// filterMatcher returns a function that reports whether a work passes Query.Filter, except for the mark watched. It reads no
// files, so those in one folder pass if the range of their sizes meets that of the filter.
func (r workReader) filterMatcher(q teleplay.FileQuery) (_ func(*indexedWork) bool, err error) {
	var favorites []int32
	if q.Favorite != nil {
		if favorites, err = store.List(r.t, store.ScanID, store.SelectFavoriteWorks+` ORDER BY 1`, r.view.User); err != nil {
			return nil, err
		}
	}
	parts, err := r.t.Parts(r.view, q.Folder, true)
	if err != nil {
		return nil, err
	}
	below, ofChild := parts[0], map[int32]*store.FolderTree{} // for all folders, the first part has no Tops
	takesAnyFile := below.Tops == nil && q.MinSize == 0 && q.MaxSize == nil
	seesAllBelow := below.Tops != nil && r.view.Child == nil // Parts has checked the folder, and a share includes all below it
	var isBelow map[int32]bool                               // asking the tree for each work is slower
	if below.Tops != nil {
		folders := below.Tree.Subtree(below.Tops...)
		isBelow = make(map[int32]bool, len(folders))
		for _, id := range folders {
			isBelow[id] = true
		}
	}
	if r.view.Child != nil && !takesAnyFile {
		for _, owner := range r.view.Owners() {
			if ofChild[owner], err = r.view.FileTree(r.t, owner); err != nil {
				return nil, err
			}
		}
	}
	return func(w *indexedWork) bool {
		_, isFavorite := slices.BinarySearch(favorites, w.id)
		isOfKind := q.Kind == "" || (q.Kind == teleplay.Video && w.kind != teleplay.WorkAlbum) || (q.Kind == teleplay.Audio && w.kind == teleplay.WorkAlbum)
		if passes := isOfKind && (q.Favorite == nil || *q.Favorite == isFavorite); !passes || takesAnyFile {
			return passes
		}
		for i, f := range w.files {
			f.ForChild = r.view.Child != nil && ofChild[f.Owner].HasFile(f.ID)
			hasSize := w.lengths[i].largest >= q.MinSize && (q.MaxSize == nil || w.lengths[i].smallest <= *q.MaxSize)
			if hasSize && (below.Tops == nil || isBelow[f.Folder]) && (seesAllBelow || r.view.SeesFile(f)) {
				return true
			}
		}
		return false
	}, nil
}
