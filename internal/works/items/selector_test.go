package items_test

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

func TestPageIsPartOfTheSortedList(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		q := items.Query{
			Types:  items.Song,
			Orders: []items.Order{{Key: items.ByAdded, Descending: seed%2 == 0}},
			Offset: []int{0, 1, random.IntN(500), math.MaxInt32}[random.IntN(4)],
			Limit:  []int{0, 1, random.IntN(100), math.MaxInt32}[random.IntN(4)],
		}
		s, want := items.NewSelector(q), []*items.Entry(nil)
		for range random.IntN(2000) {
			e := &items.Entry{Type: items.Song << random.IntN(2), Added: random.Int64N(50)}
			if s.Add(e); e.Type == items.Song {
				want = append(want, e)
			}
		}
		slices.SortStableFunc(want, func(a, b *items.Entry) int { return cmp.Compare(a.Added, b.Added) })
		if q.Orders[0].Descending {
			slices.Reverse(want)
		}
		got, rest := s.Page(), want[min(q.Offset, len(want)):]
		if got.Total != len(want) || !slices.Equal(got.Entries, rest[:min(q.Limit, len(rest))]) {
			t.Fatalf("seed %d: %+v selects the wrong %d of %d entries; %d match", seed, q, len(got.Entries), got.Total, len(want))
		}
	}
}

func TestStepsOfAWorkCountAsSingleEntries(t *testing.T) {
	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 0))
		order := func() items.Order {
			return items.Order{Key: items.Key(random.IntN(int(items.AtRandom))), Descending: random.IntN(2) == 0}
		}
		q := items.Query{Types: items.Song, Orders: []items.Order{order(), order()}, Offset: random.IntN(9), Limit: random.IntN(9)}
		switch seed % 8 {
		case 0:
			q.Favorite = new(true)
		case 1:
			q.Watched = new(false)
		case 2:
			q.Conditions = append(q.Conditions, func(e *items.Entry) bool { return e.Number > 1 })
		case 3:
			q.WorkConditions = append(q.WorkConditions, func(w *items.Work) bool { return w.Year > 1 })
		case 4:
			q.Tally = true
		}
		name := func() items.Name { return items.NameOf(string(rune('a' + random.IntN(5)))) }
		single, together := items.NewSelector(q), items.NewSelector(q)
		for range 150 {
			w := &items.Work{Title: name(), Artist: name(), Year: random.IntN(5), MinAge: random.IntN(5), AudienceRating: random.Float64()}
			steps, of := make([]items.Entry, random.IntN(8)), []items.Type{items.Song, items.Song, items.Episode}[random.IntN(3)]
			for i := range steps {
				steps[i] = items.Entry{Type: of, Work: w, Name: name(), Number: random.Int32N(5), Favorite: random.IntN(2) == 0, Watched: i%2 == 0}
				single.Add(&steps[i])
			}
			together.AddSteps(steps)
		}
		got, want := together.Page(), single.Page()
		if got.Total != want.Total || !slices.Equal(got.Entries, want.Entries) || got.Tally.Count(items.Song) != want.Tally.Count(items.Song) {
			t.Fatalf("seed %d: %+v selects the wrong entries, or counts %d instead of %d", seed, q, got.Total, want.Total)
		}
	}
}

func TestBestTitlesComeFirst(t *testing.T) {
	s := items.NewSelector(items.Query{Types: items.Film, BestFor: works.WordsOf("night t"), Limit: 10})
	for _, title := range []string{"Midnight Tram", "Tram at Night", "Last Night Tram", "Night Tram", "Night T"} {
		s.Add(&items.Entry{Type: items.Film, Name: items.TitleOf(title)})
	}
	var got []string
	for _, e := range s.Page().Entries {
		got = append(got, e.Name.Text)
	}
	if want := []string{"Night T", "Night Tram", "Last Night Tram", "Midnight Tram", "Tram at Night"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
