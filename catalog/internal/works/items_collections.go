package works

import (
	"context"
	"slices"
	"sync/atomic"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// videoWorks has the results of seenInOrder for the films and the series of each owner.
type videoWorks [][]*indexedWork

func (r workReader) videoWorks() (all videoWorks, err error) {
	for _, owner := range r.view.Owners() {
		for _, kind := range []teleplay.WorkKind{teleplay.WorkFilm, teleplay.WorkSeries} {
			list, err := r.seenInOrder(owner, kind, "title")
			if err != nil {
				return nil, err
			}
			all = append(all, list)
		}
	}
	return all, nil
}

// isSame compares only addresses, because seenInOrder replaces a list that has changed.
func (v videoWorks) isSame(other videoWorks) bool {
	return slices.EqualFunc(v, other, func(a, b []*indexedWork) bool { return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) })
}

// seenCollections has the collections of one user's works. It is never modified.
type seenCollections struct {
	source videoWorks
	byID   map[int32]*items.Collected
}

// Collections returns the collections of the works whose details the user sees, by their ids. Callers must not change them.
func (l Lists) Collections(ctx context.Context, user int32) (all map[int32]*items.Collected, err error) {
	err = l.read(ctx, "list collections", user, func(r workReader) error {
		source, err := r.videoWorks()
		if err != nil {
			return err
		}
		cached := cachedFor[atomic.Pointer[seenCollections]](r)
		c := cached.Load()
		if c == nil || !source.isSame(c.source) {
			c = &seenCollections{source, collectionsOf(source)}
			cached.Store(c)
		}
		all = c.byID
		return nil
	})
	return all, err
}

func collectionsOf(source videoWorks) map[int32]*items.Collected {
	members := slices.DeleteFunc(slices.Concat(source...), func(w *indexedWork) bool { return w.collection == "" })
	slices.SortFunc(members, workOrder(oldestFirst).compare)
	all := map[int32]*items.Collected{}
	for _, w := range members {
		id := works.CollectionNamed(w.collection).ID
		c := all[id]
		if c == nil {
			c = &items.Collected{Entry: items.Entry{Type: items.Collection, ID: id, Name: items.NameOf(w.collection), Place: works.Key(w.collection)}}
			all[id] = c
		}
		c.Works, c.Entry.Added = append(c.Works, w.id), max(c.Entry.Added, w.added.UnixMilli())
		if !slices.Contains(c.Kinds, w.kind) {
			c.Kinds = append(c.Kinds, w.kind)
		}
	}
	return all
}
