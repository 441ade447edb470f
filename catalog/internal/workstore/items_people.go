package workstore

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// peopleIndex has the people of the works whose details one user sees. It is read when an app first asks for a person.
type peopleIndex struct {
	mu     store.TxLock
	used   time.Time
	source videoWorks
	stamps map[int32]int64 // by owner; see changedWorks
	ofWork map[int32]creditedWork
	byID   map[items.PersonID]*indexedPerson
	all    []*indexedPerson // a list is faster to walk than byID; it may still have people who have lost all credits
}

type creditedWork struct {
	*indexedWork
	people []*indexedPerson
}

type indexedPerson struct {
	items.Credited
	id    items.PersonID
	key   string       // works.Key of the name
	entry *items.Entry // nil = no list has needed it yet
}

// DropIdle implements store.Shrinker.
func (n *peopleIndex) DropIdle(before time.Time, hasRoom bool) {
	if hasRoom || !n.mu.TryLock() {
		return
	}
	defer n.mu.Unlock()
	if n.used.Before(before) {
		n.source, n.ofWork, n.byID, n.all = nil, nil, nil, nil
	}
}

// People returns those of the people who have a credit that the user sees.
func (l Lists) People(ctx context.Context, user int32, ids []items.PersonID) (all map[items.PersonID]items.Credited, err error) {
	err = l.read(ctx, "read people", user, func(r workReader) error {
		all = map[items.PersonID]items.Credited{}
		return r.withPeople(func(n *peopleIndex) {
			for _, id := range ids {
				if p := n.byID[id]; p != nil {
					all[id] = items.Credited{Name: p.Name, Credits: slices.Clone(p.Credits)}
				}
			}
		})
	})
	return all, err
}

// addPeople offers the people whose names contain the search text.
func (r *itemReader) addPeople() error {
	if !r.query.Types.Has(items.Person) || r.wantsOnlyMarked() || r.source.Kind == teleplay.WorkAlbum {
		return nil
	}
	counts := func(c items.Credit) bool {
		return (r.source.Kind == "" || c.InSeries == (r.source.Kind == teleplay.WorkSeries)) && (r.query.Credit == nil || r.query.Credit(c))
	}
	add, search := r.page.NextRun(items.ByPlace), works.Key(r.source.Search)
	return r.withPeople(func(n *peopleIndex) {
		for _, p := range n.all {
			if !strings.Contains(p.key, search) || !slices.ContainsFunc(p.Credits, counts) {
				continue
			}
			if p.entry == nil {
				p.entry = &items.Entry{Type: items.Person, Name: items.NameOf(p.Name), Place: p.Name}
			}
			add(p.entry)
		}
	})
}

// withPeople calls use with the locked and updated index.
func (r workReader) withPeople(use func(*peopleIndex)) error {
	source, err := r.videoWorks()
	if err != nil {
		return err
	}
	n := cachedFor[peopleIndex](r)
	if err := n.mu.Lock(r.t); err != nil {
		return err
	}
	defer n.mu.Unlock()
	n.used = r.t.DB.Now()
	if !source.isSame(n.source) {
		if err := n.update(r, source); err != nil {
			return err
		}
	}
	use(n)
	return nil
}

func (n *peopleIndex) update(r workReader, source videoWorks) error {
	if n.source == nil {
		n.ofWork, n.byID, n.all = map[int32]creditedWork{}, map[items.PersonID]*indexedPerson{}, nil
	}
	gone, added := source.changesSince(n.source)
	n.source = nil // until the index is complete
	for _, w := range gone {
		n.remove(w.id)
	}
	// The source can be newer than the transaction that has read its people, so a pointer does not show each change.
	unread, stamps := map[int32]*indexedWork{}, map[int32]int64{}
	for _, owner := range r.view.Owners() {
		ids, newest, err := changedWorks(r.t, owner, n.stamps[owner])
		if err != nil {
			return err
		}
		stamps[owner] = newest
		for _, id := range ids {
			if w, known := n.ofWork[id]; known {
				unread[id] = w.indexedWork
				n.remove(id)
			}
		}
	}
	for _, w := range added {
		if strings.Contains(w.names, beforePerson) { // a work with private details has no names
			unread[w.id] = w
		}
	}
	if len(n.all) > 2*len(n.byID) {
		n.all = slices.DeleteFunc(n.all, func(p *indexedPerson) bool { return len(p.Credits) == 0 })
	}
	for some := range slices.Chunk(slices.Sorted(maps.Keys(unread)), outlinesPerRead) {
		people, err := peopleOf(r.t, some...)
		if err != nil {
			return err
		}
		for _, id := range some {
			n.add(unread[id], people[id])
		}
		r.t.ResetTimeout()
	}
	n.source, n.stamps = source, stamps
	return nil
}

func (n *peopleIndex) remove(work int32) {
	for _, p := range n.ofWork[work].people {
		p.Credits = slices.DeleteFunc(p.Credits, func(c items.Credit) bool { return c.Work == work })
		if len(p.Credits) == 0 {
			delete(n.byID, p.id)
		}
	}
	delete(n.ofWork, work)
}

func (n *peopleIndex) add(w *indexedWork, people []works.Person) {
	credited := creditedWork{indexedWork: w}
	for _, named := range people {
		id := items.PersonNamed(named.Name)
		p := n.byID[id]
		if p == nil {
			p = &indexedPerson{Credited: items.Credited{Name: named.Name}, id: id, key: works.Key(named.Name)}
			n.byID[id], n.all = p, append(n.all, p)
		}
		p.Credits = append(p.Credits, items.Credit{Work: w.id, InSeries: w.kind == teleplay.WorkSeries, IsDirector: named.Job == works.Director})
		credited.people = append(credited.people, p)
	}
	n.ofWork[w.id] = credited
}
