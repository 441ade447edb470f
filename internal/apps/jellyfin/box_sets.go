package jellyfin

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/items"
)

// boxSetItem returns the item of a collection of the library, which Jellyfin calls a box set.
func boxSetItem(id int32) access.Item { return access.Item{Kind: kindBoxSet, Object: id} }

// boxSet describes a collection. It has the first pictures that its works have.
func (d *describer) boxSet(c *items.Collected) item {
	e, unwatched := entry{item: boxSetItem(c.Entry.ID), kind: typeBoxSet, name: c.Entry.Name.Text}, 0
	var files []int32
	var poster, backdrop picture
	for _, id := range c.Works {
		w := d.outlines[id]
		e, files = e.withMarksOf(w.Steps), append(files, filesOf(w.Steps)...)
		poster, backdrop = cmp.Or(poster, posterOf(w)), cmp.Or(backdrop, backdropOf(w))
		if !w.Watched {
			unwatched++
		}
	}
	e.watched, e.favorite = unwatched == 0, false
	out := d.newItem(e)
	out.ParentID, out.ProductionYear = d.id(boxSetsView), d.outlines[c.Works[0]].Year
	out.watched, out.ChildCount, out.RecursiveItemCount, out.UserData.UnplayedItemCount = files, len(c.Works), len(c.Works), &unwatched
	out.setPictures(poster, backdrop)
	return out
}

// boxSetEntries returns the collections with a work of a kind; "" = all. They have their marks only if the query depends on them.
func (r reader) boxSetEntries(ctx context.Context, kind teleplay.WorkKind, q items.Query) (all []*items.Entry, err error) {
	seen, err := r.view.Collections(ctx)
	for _, c := range seen {
		if kind == "" || slices.Contains(c.Kinds, kind) {
			all = append(all, &c.Entry)
		}
	}
	if err != nil || (q.Watched == nil && !q.SortsBy(items.ByPlayed, items.WatchedFirst, items.UnwatchedFirst)) {
		return all, err
	}
	described, err := r.describeBriefly(ctx, slicesx.Map(all, itemOf))
	return slicesx.Map(described, func(it item) *items.Entry {
		e := it.entry.listed()
		e.Place = seen[e.ID].Entry.Place
		return e
	}), err
}

// requireBoxSet limits a query to the works of a collection. The oldest comes first, unless the query has an order.
func (r reader) requireBoxSet(ctx context.Context, q *items.Query, id int32) error {
	seen, err := r.view.Collections(ctx)
	if seen[id] == nil {
		return cmp.Or(err, teleplay.ErrNotFound)
	}
	q.WorkConditions = append(q.WorkConditions, isAmong(seen[id].Works))
	if q.Orders == nil {
		q.Orders = []items.Order{{Key: items.ByYear}}
	}
	return nil
}

func isAmong(ids []int32) workCondition {
	isWanted := inSet(ids)
	return func(w *items.Work) bool { return isWanted(w.ID) }
}

func inSet(ids []int32) func(int32) bool {
	set := make(map[int32]bool, len(ids))
	for _, id := range ids {
		set[id] = true
	}
	return func(id int32) bool { return set[id] }
}
