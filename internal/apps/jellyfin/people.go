package jellyfin

import (
	"cmp"
	"context"
	"encoding/binary"
	"net/url"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// credit is Jellyfin's BaseItemPerson.
type credit struct {
	namedID
	Type, Role string
}

var personTypes = map[string]string{works.Actor: "Actor", works.Director: "Director"}

func personItem(name string) access.Item {
	id := items.PersonNamed(name)
	return access.Item{Kind: kindPerson, Object: int32(binary.BigEndian.Uint32(id[:])), Part: binary.BigEndian.Uint16(id[4:])}
}

func personID(it access.Item) (id items.PersonID) {
	binary.BigEndian.PutUint32(id[:], uint32(it.Object))
	binary.BigEndian.PutUint16(id[4:], it.Part)
	return id
}

// peopleAmong returns the people among some items that the viewer sees.
func (r reader) peopleAmong(ctx context.Context, among ...access.Item) (map[items.PersonID]items.Credited, error) {
	var ids []items.PersonID
	for _, it := range among {
		if it.Kind == kindPerson {
			ids = append(ids, personID(it))
		}
	}
	if ids == nil {
		return nil, nil
	}
	return r.view.Credited(ctx, ids)
}

// credits lists the actors first, as apps expect for their row of the cast.
func (d *describer) credits(people []works.Person) []credit {
	all := slicesx.Map(people, func(p works.Person) credit {
		return credit{namedID{p.Name, d.id(personItem(p.Name))}, personTypes[p.Job], p.Role}
	})
	slices.SortStableFunc(all, func(a, b credit) int { return cmp.Compare(a.Type, b.Type) })
	return all
}

// person describes a person. Apps show their films and series only if they are counted.
func (d *describer) person(it access.Item, p items.Credited) item {
	out, counted := d.newItem(entry{item: it, kind: typePerson, name: p.Name}), map[int32]bool{}
	for _, c := range p.Credits {
		switch {
		case counted[c.Work]:
		case c.InSeries:
			out.SeriesCount++
		default:
			out.MovieCount++
		}
		counted[c.Work] = true
	}
	out.ChildCount = len(counted)
	return out
}

// addPeople translates the parameters that select people by their jobs, and works by their people.
func (q *request) addPeople(ctx context.Context, out *items.Query) error {
	wants := func(job string) bool {
		return !q.lists("excludepersontypes", personTypes[job]) && (!q.has("persontypes") || q.lists("persontypes", personTypes[job]))
	}
	actors, directors := wants(works.Actor), wants(works.Director)
	out.Credit = func(c items.Credit) bool { return (c.IsDirector && directors) || (!c.IsDirector && actors) }
	wanted := q.reader.parseAll(q.words("personids"))
	if q.has("person") {
		wanted = append(wanted, personItem(q.text("person")))
	} else if !q.has("personids") {
		return nil
	}
	return q.reader.requirePeople(ctx, out, wanted...)
}

// requirePeople limits a query to the works of some people.
func (r reader) requirePeople(ctx context.Context, q *items.Query, wanted ...access.Item) error {
	people, err := r.peopleAmong(ctx, wanted...)
	var ids []int32
	for _, p := range people {
		for _, c := range p.Credits {
			if q.Credit == nil || q.Credit(c) {
				ids = append(ids, c.Work)
			}
		}
	}
	q.WorkConditions = append(q.WorkConditions, isAmong(ids))
	return err
}

func listPeople(ctx context.Context, q *request) (any, error) {
	query, err := q.query(ctx)
	if err != nil {
		return nil, err
	}
	if q.has("appearsinitemid") {
		in, err := q.reader.describeID(ctx, q.text("appearsinitemid"))
		if err != nil {
			return nil, err
		}
		work, hasJob := in.entry.work, query.Credit
		query.Credit = func(c items.Credit) bool { return work != nil && c.Work == work.ID && hasJob(c) }
	}
	query.Types = items.Person
	found, err := q.findNamed(ctx, items.Person, query)
	return q.send(ctx, found, err)
}

func getPerson(ctx context.Context, q *request) (any, error) {
	name, err := url.PathUnescape(q.Param("name"))
	if err != nil {
		return nil, teleplay.ErrNotFound
	}
	return q.reader.describeID(ctx, q.reader.id(personItem(name)))
}
