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
