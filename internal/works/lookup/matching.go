package lookup

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

const (
	// Results of a search do not have alternative titles. So many of the first results with other titles are read whole.
	maxOtherTitles = 5
	// maxEqualTitles is how many results with an equal title are compared. With more, there is no match.
	maxEqualTitles = 8
	// A film fits its entry if their lengths differ by at most fitShare: PAL is 4 % faster. It is another film if
	// they differ by more than cutShare, which most other cuts do not.
	fitShare, cutShare = 0.05, 0.25
	// An entry with the same title and year is another film if one is maxFactor times as long as the other.
	maxFactor = 2
	// A video below shortestFilm seconds may be a sample or a part, so its length contradicts nothing.
	shortestFilm = 20 * 60
)

// decide returns the entry of a work, or a nil provider if none is certain. A person's choice comes first, then an
// id in a name, then one in an NFO file, then a search.
func decide(ctx context.Context, providers []provider, m Match, q details.Question) (provider, entry, error) {
	if m != Automatic {
		return byIDs(ctx, providers, m.ids(), details.ByPerson)
	}
	if p, e, err := byIDs(ctx, providers, q.Name.IDs, details.ByName); p != nil || err != nil {
		return p, e, err
	}
	if p, e, err := byIDs(ctx, providers, q.NFO.IDs, details.ByNFO); (p != nil && !contradict(q.Name.IDs, e.IDs)) || err != nil {
		return p, e, err
	}
	title, year := cmp.Or(q.NFO.Title, q.Name.Title), cmp.Or(q.NFO.Year, q.Name.Year)
	if title == "" || (year == 0 && q.Name.Kind == teleplay.WorkFilm && q.Duration == 0) {
		return nil, entry{}, nil
	}
	for _, p := range providers {
		equal, complete, err := withEqualTitle(ctx, p, title, year, q)
		if err != nil {
			return nil, entry{}, err
		}
		if len(equal) == 0 && complete {
			continue
		}
		// After a doubt no other provider is asked: it may only seem certain because it lacks the right work.
		if e, ok := choose(equal, year, q); ok && complete && !contradict(q.Name.IDs, e.IDs) && !contradict(q.NFO.IDs, e.IDs) {
			e.Source.DecidedBy = details.BySearch
			return p, e, nil
		}
		break
	}
	return nil, entry{}, nil
}

func byIDs(ctx context.Context, providers []provider, ids teleplay.ProviderIDs, decidedBy string) (provider, entry, error) {
	for _, p := range providers {
		var e entry
		id, err := p.resolve(ctx, ids)
		if err == nil {
			e, err = p.entry(ctx, id)
		}
		if err == nil {
			e.Source.DecidedBy = decidedBy
			return p, e, nil
		} else if unlessNotFound(err) != nil {
			return nil, entry{}, err
		}
	}
	return nil, entry{}, nil
}

// withEqualTitle returns the whole entries that have this title and year. If none of them may have the film's
// length, it adds those of the years before and after. complete is false if there may be more.
func withEqualTitle(ctx context.Context, p provider, title string, year int, q details.Question) (equal []entry, complete bool, err error) {
	rounds := [][]int{{year}}
	if year != 0 {
		rounds = append(rounds, []int{year - 1, year + 1})
	}
	key := works.Key(title)
	for _, years := range rounds {
		for _, year := range years {
			results, all, err := p.search(ctx, title, year)
			if err != nil {
				return nil, false, err
			}
			ids, equalTitles := worthReading(results, key, year)
			// A common word has many pages. Within one year, the first of them have the equal titles.
			if equalTitles > maxEqualTitles || (!all && year == 0) {
				return nil, false, nil
			}
			for _, id := range ids {
				if e, err := p.entry(ctx, id); unlessNotFound(err) != nil {
					return nil, false, err
				} else if err == nil && e.hasTitle(key) {
					equal = append(equal, e)
				}
			}
		}
		if slices.ContainsFunc(equal, func(e entry) bool { return mayBeCut(e, q) }) {
			break
		}
	}
	return equal, true, nil
}

// worthReading returns the ids of the results that may have a title, and how many are known to have it.
func worthReading(results []entry, key string, year int) (ids []int, equalTitles int) {
	for _, r := range results {
		switch {
		case year != 0 && r.Year != year, slices.Contains(ids, r.id): // pages may overlap
		case r.hasTitle(key):
			ids, equalTitles = append(ids, r.id), equalTitles+1
		case len(ids)-equalTitles < maxOtherTitles:
			ids = append(ids, r.id)
		}
	}
	return ids, equalTitles
}

func (e entry) hasTitle(key string) bool {
	return slices.ContainsFunc(append([]string{e.Title, e.OriginalTitle}, e.otherTitles...), func(t string) bool { return t != "" && works.Key(t) == key })
}

// choose returns the one of these entries with an equal title that is certainly the work.
func choose(equal []entry, year int, q details.Question) (_ entry, ok bool) {
	left := slicesx.Filter(equal, func(e entry) bool { return len(equal) == 1 || mayWinTie(e, q) })
	if len(left) != 1 {
		return entry{}, false
	}
	e := left[0]
	if q.Name.Kind == teleplay.WorkSeries {
		// Without a year, a much shorter series only has the same title. The provider may not know the newest season yet.
		return e, year != 0 || missingSeasons(e, q) <= 1
	}
	difference, known := lengthDifference(e, q)
	if len(equal) > 1 || year == 0 { // the length must confirm it
		return e, known && difference <= fitShare
	}
	video, listed := q.Duration, 60*float64(e.minutes)
	return e, mayBeCut(e, q) || (e.Year == year && max(video, listed) < maxFactor*min(video, listed))
}

// mayBeCut is false if the lengths show that the video is hardly a cut of this film.
func mayBeCut(e entry, q details.Question) bool {
	difference, known := lengthDifference(e, q)
	return !known || q.Duration < shortestFilm || difference <= cutShare
}

// missingSeasons returns how many seasons the library's last one comes after that of the entry. Seasons that are
// years say nothing, because providers may number them in another way.
func missingSeasons(e entry, q details.Question) int {
	if len(q.Seasons) == 0 || len(e.seasons) == 0 || slices.Max(q.Seasons) >= firstYear {
		return 0
	}
	return slices.Max(q.Seasons) - slices.Max(e.seasons)
}

// mayWinTie is false for a film with another length, and for a series that ends before the library's last season.
func mayWinTie(e entry, q details.Question) bool {
	if q.Name.Kind == teleplay.WorkSeries {
		return missingSeasons(e, q) <= 0
	}
	difference, known := lengthDifference(e, q)
	return !known || difference <= 2*fitShare
}

// lengthDifference returns by which share of the entry's length the video differs.
func lengthDifference(e entry, q details.Question) (share float64, known bool) {
	if e.minutes <= 0 || q.Duration <= 0 {
		return 0, false
	}
	return math.Abs(q.Duration/60/float64(e.minutes) - 1), true
}

// contradict reports whether a and b have different ids of one provider.
func contradict(a, b teleplay.ProviderIDs) bool {
	return differ(a.TMDB, b.TMDB) || differ(a.TVDB, b.TVDB) || differ(a.TVmaze, b.TVmaze) || differ(a.IMDb, b.IMDb)
}

func differ[T comparable](a, b T) bool {
	var unknown T
	return a != b && a != unknown && b != unknown
}
