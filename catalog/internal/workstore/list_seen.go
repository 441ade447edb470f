package workstore

import (
	"maps"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxPatched is after how many changes a list in memory is made again instead of updated.
const maxPatched = 2000

// cachedFor returns what is cached about the things that a user sees. A person shares it with the profiles that are no children.
func cachedFor[T any](r workReader) *T {
	if r.t.Writes { // it may be undone
		return new(T)
	}
	if r.view.Child != nil {
		return store.Cached[T](r.t.DB, r.view.User)
	}
	return store.Cached[T](r.t.DB, r.view.Person)
}

// seenIndex has the works that one user sees. After a change it checks only the changed works again.
type seenIndex struct {
	mu      store.TxLock
	tops    []int32 // see View.Tops
	byOwner map[int32]*seenWorks
}

// seenWorks has those of one owner.
type seenWorks struct {
	change  int64                  // see changedWorks
	files   *store.FolderTree      // nil = the user sees all works of the owner
	byID    map[int32]*indexedWork // a work with private details is a bare copy
	folders *store.FolderTree      // all folders of the owner, unless that is the user's person
	lists   map[listKey]*sortedWorks
}

type listKey struct {
	kind  teleplay.WorkKind // "" = all kinds
	order string
}

// sortedWorks is a list that a request has needed.
type sortedWorks struct {
	works   []*indexedWork // never modified, only replaced
	changed map[int32]bool // since then

	sketchOnce sync.Once
	sketched   []sketchedWork // for each of the works; the first search fills it
}

// seenInOrder returns an owner's works of a kind that the user sees. Callers must not change the list.
func (r workReader) seenInOrder(owner int32, kind teleplay.WorkKind, order string) ([]*indexedWork, error) {
	list, err := r.seenList(owner, listKey{kind, order})
	if err != nil {
		return nil, err
	}
	return list.works, nil
}

func (r workReader) seenList(owner int32, key listKey) (*sortedWorks, error) {
	index := cachedFor[seenIndex](r)
	if err := index.mu.Lock(r.t); err != nil {
		return nil, err
	}
	defer index.mu.Unlock()
	if tops := r.view.Tops(); index.byOwner == nil || !slices.Equal(tops, index.tops) {
		index.tops, index.byOwner = tops, map[int32]*seenWorks{}
	}
	if index.byOwner[owner] == nil {
		index.byOwner[owner] = &seenWorks{byID: map[int32]*indexedWork{}, lists: map[listKey]*sortedWorks{}}
	}
	if err := index.byOwner[owner].update(r, owner); err != nil {
		return nil, err
	}
	return index.byOwner[owner].list(r, key)
}

// update brings the works to the state of a transaction, which may be older than the previous one.
func (s *seenWorks) update(r workReader, owner int32) error {
	changed, change, err := changedWorks(r.t, owner, s.change)
	if err != nil {
		return err
	}
	var files *store.FolderTree
	if !r.view.Owns(owner) {
		if files, err = r.view.FileTree(r.t, owner); err != nil {
			return err
		}
		if s.files != nil {
			changed = append(changed, files.ChangedWorks(s.files)...)
		}
	}
	if r.view.Child != nil && s.folders != nil { // privacy also depends on files that only the child's tree lacks
		moved, err := r.movedWorks(owner, s.folders)
		if err != nil {
			return err
		}
		changed = append(changed, slices.DeleteFunc(moved, func(id int32) bool { return s.byID[id] == nil })...)
	}
	if len(changed) > 0 {
		current, err := indexedWorks(r.t, owner, changed)
		if err != nil {
			return err
		}
		maps.DeleteFunc(current, func(id int32, w *indexedWork) bool {
			if r.view.Child != nil {
				return !files.HasWork(id)
			}
			return !r.view.SeesAny(w.files)
		})
		if err := r.hidePrivateDetails(owner, current); err != nil {
			return err
		}
		s.replace(changed, current)
	}
	s.change, s.files, s.folders = change, files, r.view.Trees[owner]
	return nil
}

func (s *seenWorks) replace(changed []int32, current map[int32]*indexedWork) {
	for _, id := range changed {
		for key, list := range s.lists {
			if key.has(s.byID[id]) || key.has(current[id]) {
				list.changed[id] = true
			}
			if len(list.changed) > maxPatched {
				delete(s.lists, key)
			}
		}
		delete(s.byID, id)
	}
	maps.Copy(s.byID, current)
}

func (key listKey) has(w *indexedWork) bool {
	return w != nil && (key.kind == "" || key.kind == w.kind)
}

func (s *seenWorks) list(r workReader, key listKey) (*sortedWorks, error) {
	var kept, added []*indexedWork
	switch old := s.lists[key]; {
	case old == nil:
		added = slices.Collect(maps.Values(s.byID))
	case len(old.changed) == 0:
		return old, nil
	default:
		kept = slices.DeleteFunc(slices.Clone(old.works), func(w *indexedWork) bool { return old.changed[w.id] })
		for id := range old.changed {
			added = append(added, s.byID[id])
		}
	}
	added, err := r.asSeen(slices.DeleteFunc(added, func(w *indexedWork) bool { return !key.has(w) }), key.order)
	if err != nil {
		return nil, err
	}
	order, all := workOrders[key.order], make([]*indexedWork, 0, len(kept)+len(added))
	slices.SortFunc(added, order.compare)
	for _, w := range added {
		at, _ := slices.BinarySearchFunc(kept, w, order.compare)
		all, kept = append(append(all, kept[:at]...), w), kept[at:]
	}
	s.lists[key] = &sortedWorks{works: append(all, kept...), changed: map[int32]bool{}}
	return s.lists[key], nil
}
