package items

import (
	"cmp"
	"hash/maphash"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/works"
)

// Selector counts the entries that match a query, and finds those of its page. It sorts only the page, so most
// entries cost one comparison.
type Selector struct {
	q        Query
	seed     maphash.Seed
	initials works.Initials // of q.BestFor
	total    int
	tally    Tally
	run      int32
	rows     []row // the candidates for the page and for those before it
	bound    row   // entries after it cannot be on the page; zero = not known yet

	work        *Work // the last one that Takes has checked
	workMatches bool
}

// SourceOrder is the order of the entries in one run.
type SourceOrder uint8

const (
	ByPlace     SourceOrder = iota // by Place, and then by ID
	NewestFirst                    // by Added, and then by ID
)

type row struct {
	*Entry
	run   int32
	order SourceOrder
	rank  works.Rank
}

// minSurplus is how many needless candidates a Selector collects at least before it drops them.
const minSurplus = 64

// NewSelector returns a selector without entries.
func NewSelector(q Query) *Selector {
	return &Selector{q: q, seed: maphash.MakeSeed(), initials: q.BestFor.Initials()}
}

// Add offers the next entry of the source.
func (s *Selector) Add(e *Entry) {
	s.run++
	s.add(row{Entry: e, run: s.run})
}

// AddSteps offers the episodes or the songs of one work. If the work alone puts them after the page, it only counts them.
func (s *Selector) AddSteps(steps []Entry) {
	q := &s.q
	if len(steps) > 0 && q.Favorite == nil && q.Watched == nil && len(q.Conditions) == 0 && !q.Tally && s.isWorkAfterPage(&steps[0]) {
		if q.Types.Has(steps[0].Type) && s.Takes(steps[0].Work) {
			s.total += len(steps)
		}
		return
	}
	for i := range steps {
		s.Add(&steps[i])
	}
}

// isWorkAfterPage reports whether the first orders put all steps of a step's work after the page.
func (s *Selector) isWorkAfterPage(step *Entry) bool {
	for _, o := range s.q.Orders {
		if s.bound.Entry == nil || !slices.Contains(keysOfWork, o.Key) {
			break
		}
		if c := s.compareBy(o.Key, step, s.bound.Entry); c != 0 {
			return c > 0 != o.Descending
		}
	}
	return false
}

// keysOfWork are the keys by which all steps of a work are equal.
var keysOfWork = []Key{ByNameOrWork, ByWork, ByArtist, ByYear, ByMinAge, ByAudienceRating}

// NextRun returns a function that offers the next entries of the source. It takes them in any order.
func (s *Selector) NextRun(order SourceOrder) func(*Entry) {
	s.run++
	run := s.run
	return func(e *Entry) { s.add(row{Entry: e, run: run, order: order}) }
}

// Takes reports whether a work meets the WorkConditions.
func (s *Selector) Takes(w *Work) bool {
	if len(s.q.WorkConditions) == 0 {
		return true
	}
	if w != s.work {
		s.work = w
		s.workMatches = w != nil && !slices.ContainsFunc(s.q.WorkConditions, func(holds func(*Work) bool) bool { return !holds(w) })
	}
	return s.workMatches
}

func (s *Selector) add(r row) {
	q := &s.q
	if !q.Types.Has(r.Type) || (q.Favorite != nil && *q.Favorite != r.Favorite) || (q.Watched != nil && *q.Watched != r.Watched) {
		return
	}
	if len(q.WorkConditions) > 0 && !s.Takes(r.Work) && !r.Type.Has(Artist|Genre) {
		return
	}
	for _, holds := range q.Conditions {
		if !holds(r.Entry) {
			return
		}
	}
	s.total++
	if q.Tally {
		s.tally.add(r.Entry)
	}
	if s.initials&^r.Name.initials != 0 {
		r.rank = works.NoBeginning
	} else if q.BestFor != "" {
		r.rank = q.BestFor.Rank(r.Name.words)
	}
	if q.Limit == 0 || (s.bound.Entry != nil && s.compare(r, s.bound) > 0) {
		return
	}
	s.rows = append(s.rows, r)
	if (len(s.rows)-minSurplus)/2-q.Limit > q.Offset { // Offset + Limit may overflow
		end := q.Offset + q.Limit
		s.partition(s.rows, end)
		s.rows, s.bound = s.rows[:end], s.rows[end]
	}
}

// Page returns the result for the offered entries.
func (s *Selector) Page() Page {
	s.partition(s.rows, s.q.Offset)
	rows := s.rows[min(s.q.Offset, len(s.rows)):]
	s.partition(rows, s.q.Limit)
	rows = rows[:min(s.q.Limit, len(rows))]
	slices.SortFunc(rows, s.compare)
	page := Page{make([]*Entry, len(rows)), s.total, s.tally}
	for i, r := range rows {
		page.Entries[i] = r.Entry
	}
	return page
}

// partition puts the row of rank n in its place, and all earlier rows before it. The algorithm is quickselect.
func (s *Selector) partition(rows []row, n int) {
	for n >= 0 && n < len(rows) {
		pivot, last, at := rand.IntN(len(rows)), len(rows)-1, 0
		rows[pivot], rows[last] = rows[last], rows[pivot]
		for i, r := range rows {
			if i == last || s.compare(r, rows[last]) < 0 {
				rows[i], rows[at] = rows[at], r
				at++
			}
		}
		if n < at-1 {
			rows = rows[:at-1]
		} else {
			rows, n = rows[at:], n-at
		}
	}
}

func (s *Selector) compare(a, b row) int {
	for _, o := range s.q.Orders {
		if c := s.compareBy(o.Key, a.Entry, b.Entry); c != 0 && o.Descending {
			return -c
		} else if c != 0 {
			return c
		}
	}
	if a.rank != b.rank {
		return cmp.Compare(a.rank, b.rank)
	}
	if len(s.q.Orders) > 0 && s.q.Orders[0].Descending {
		a, b = b, a
	}
	switch {
	case a.run != b.run:
		return cmp.Compare(a.run, b.run)
	case a.order == NewestFirst:
		return cmp.Or(cmp.Compare(b.Added, a.Added), cmp.Compare(b.ID, a.ID))
	}
	return cmp.Or(strings.Compare(a.Place, b.Place), cmp.Compare(a.ID, b.ID))
}

func (s *Selector) compareBy(key Key, a, b *Entry) int {
	switch key {
	case ByName, ByNameOrWork, ByWork, ByArtist:
		return a.name(key).compare(b.name(key))
	case ByAdded:
		return cmp.Compare(a.Added, b.Added)
	case ByPlayed:
		return cmp.Compare(a.Played, b.Played)
	case ByYear:
		return cmp.Compare(a.work().Year, b.work().Year)
	case ByMinAge:
		return cmp.Or(slicesx.TrueFirst(!a.work().HasMinAge, !b.work().HasMinAge), cmp.Compare(a.work().MinAge, b.work().MinAge))
	case ByAudienceRating:
		return cmp.Compare(a.work().AudienceRating, b.work().AudienceRating)
	case ByDuration:
		return cmp.Compare(a.Duration, b.Duration)
	case BySeason:
		return cmp.Compare(a.Season, b.Season)
	case ByNumber:
		return cmp.Compare(a.Number, b.Number)
	case UnwatchedFirst:
		return slicesx.TrueFirst(!a.Watched, !b.Watched)
	case WatchedFirst:
		return slicesx.TrueFirst(a.Watched, b.Watched)
	case GroupsFirst:
		return slicesx.TrueFirst(Groups.Has(a.Type), Groups.Has(b.Type))
	case FavoritesFirst:
		return slicesx.TrueFirst(a.Favorite, b.Favorite)
	case AtRandom:
		return cmp.Compare(maphash.Comparable(s.seed, a), maphash.Comparable(s.seed, b))
	}
	return 0
}

var noName = Name{}

func (e *Entry) name(key Key) *Name {
	switch {
	case key == ByName, key == ByNameOrWork && (e.Work == nil || !e.Type.Has(Season|Episode|Song)):
		return &e.Name
	case e.Work == nil:
		return &noName
	case key == ByArtist:
		return &e.Work.Artist
	}
	return &e.Work.Title
}

var noWork = Work{}

func (e *Entry) work() *Work {
	if e.Work == nil {
		return &noWork
	}
	return e.Work
}
