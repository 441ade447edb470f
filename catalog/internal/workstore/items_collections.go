package workstore

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/teleplay"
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

// changesSince returns the works that only an older state has, and those that only this one has. A changed work is in both lists.
func (v videoWorks) changesSince(old videoWorks) (gone, added []*indexedWork) {
	if len(v) != len(old) {
		return slices.Concat(old...), slices.Concat(v...)
	}
	for i, now := range v {
		before := old[i]
		for len(before) > 0 && len(now) > 0 {
			switch {
			case before[0] == now[0]:
				before, now = before[1:], now[1:]
			case workOrders["title"].compare(before[0], now[0]) <= 0:
				gone, before = append(gone, before[0]), before[1:]
			default:
				added, now = append(added, now[0]), now[1:]
			}
		}
		gone, added = append(gone, before...), append(added, now...)
	}
	return gone, added
}

// seenCollections has the collections of one user's works. It is never modified.
type seenCollections struct {
	source  videoWorks
	byID    map[int32]*items.Collected
	members map[int32][]*indexedWork
}

// Collections returns the collections of the works whose details the user sees, by their ids. Callers must not change them.
func (l Lists) Collections(ctx context.Context, user int32) (all map[int32]*items.Collected, err error) {
	err = l.read(ctx, "list collections", user, func(r workReader) error {
		source, err := r.videoWorks()
		if err != nil {
			return err
		}
		cached := cachedFor[atomic.Pointer[seenCollections]](r)
		c := cmp.Or(cached.Load(), &seenCollections{byID: map[int32]*items.Collected{}, members: map[int32][]*indexedWork{}})
		if !source.isSame(c.source) {
			c = c.updated(source)
			cached.Store(c)
		}
		all = c.byID
		return nil
	})
	return all, err
}

// updated returns the collections of another source. It makes only those again whose works have changed.
func (c *seenCollections) updated(source videoWorks) *seenCollections {
	gone, added := source.changesSince(c.source)
	changed := map[int32][]*indexedWork{}
	for i, w := range slices.Concat(gone, added) {
		if w.collection == "" {
			continue
		}
		id := works.CollectionNamed(w.collection).ID
		if changed[id] == nil {
			changed[id] = slices.Clone(c.members[id])
		}
		if i < len(gone) {
			changed[id] = slices.DeleteFunc(changed[id], func(other *indexedWork) bool { return other == w })
		} else {
			changed[id] = append(changed[id], w)
		}
	}
	if len(changed) == 0 {
		return &seenCollections{source, c.byID, c.members}
	}
	next := &seenCollections{source, maps.Clone(c.byID), maps.Clone(c.members)}
	for id, members := range changed {
		delete(next.byID, id)
		delete(next.members, id)
		if len(members) > 0 {
			slices.SortFunc(members, workOrder(oldestFirst).compare)
			next.byID[id], next.members[id] = collectionOf(id, members), members
		}
	}
	return next
}

func collectionOf(id int32, members []*indexedWork) *items.Collected {
	name := members[0].collection
	c := &items.Collected{Entry: items.Entry{Type: items.Collection, ID: id, Name: items.TitleOf(name), Place: works.Key(works.SortTitle(name))}}
	for _, w := range members {
		c.Works, c.Entry.Added = append(c.Works, w.id), max(c.Entry.Added, w.added.UnixMilli())
		if !slices.Contains(c.Kinds, w.kind) {
			c.Kinds = append(c.Kinds, w.kind)
		}
	}
	return c
}
