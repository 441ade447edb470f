package works

import (
	"bytes"
	"context"
	"iter"
	"maps"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works"
)

// filterValues has the years and genres of some works.
type filterValues struct {
	years  map[int]bool
	genres map[string]bool
}

func filterValuesOf(all iter.Seq[*indexedWork]) filterValues {
	v := filterValues{map[int]bool{}, map[string]bool{}}
	for w := range all {
		v.years[w.year] = true
		for _, genre := range w.genres {
			v.genres[genre] = true
		}
	}
	return v
}

// Filters returns the genres and years of the works of one kind that the user sees; "" = of all kinds.
func (l Lists) Filters(ctx context.Context, user int32, kind teleplay.WorkKind) (f works.Filters, err error) {
	years, genres := map[int]bool{}, map[string][]byte{}
	err = l.read(ctx, "list the filters of works", user, func(r workReader) error {
		for _, owner := range r.view.Owners() {
			values, err := fromSeenWorks(r, "filters", owner, kind, "added", filterValuesOf)
			if err != nil {
				return err
			}
			maps.Copy(years, values.years)
			for genre := range values.genres {
				genres[genre] = append(store.SortKey(genre), genre...)
			}
		}
		return nil
	})
	delete(years, 0)
	f.Genres = slices.SortedFunc(maps.Keys(genres), func(a, b string) int { return bytes.Compare(genres[a], genres[b]) })
	f.Years = slices.SortedFunc(maps.Keys(years), func(a, b int) int { return b - a })
	return f, err
}
