package items

import (
	"cmp"
	"maps"
	"math/bits"
	"slices"
	"strings"
)

// Tally sums up all entries that match a query, also those on other pages.
type Tally struct {
	counts [32]int // by the bit of the type
	works  []*Work // a work may be repeated
}

func (t *Tally) add(e *Entry) {
	t.counts[bits.TrailingZeros32(uint32(e.Type))]++
	if n := len(t.works); e.Work != nil && (n == 0 || t.works[n-1] != e.Work) {
		t.works = append(t.works, e.Work)
	}
}

// Count returns how many entries have this one type.
func (t *Tally) Count(of Type) int { return t.counts[bits.TrailingZeros32(uint32(of))] }

// Genres returns the genres of the entries' works by name. Spellings that differ only in case count as one.
func (t *Tally) Genres() []string {
	all := map[string]int{}
	for _, w := range t.works {
		for _, genre := range w.Genres {
			all[genre] = 0
		}
	}
	return sortedByRank(all)
}

// Ratings returns the age ratings of the entries' works, first those for the youngest.
func (t *Tally) Ratings() []string {
	ages := map[string]int{}
	for _, w := range t.works {
		if w.Rating != "" {
			ages[w.Rating] = max(ages[w.Rating], w.MinAge)
		}
	}
	return sortedByRank(ages)
}

// Years returns the years of the entries' works, the newest first.
func (t *Tally) Years() []int {
	all := map[int]bool{}
	for _, w := range t.works {
		all[w.Year] = true
	}
	delete(all, 0)
	return slices.SortedFunc(maps.Keys(all), func(a, b int) int { return b - a })
}

// sortedByRank sorts texts by their numbers, and then by name.
func sortedByRank(ranks map[string]int) (texts []string) {
	var names []Name
	for text := range ranks {
		names = append(names, NameOf(text))
	}
	slices.SortFunc(names, func(a, b Name) int {
		return cmp.Or(ranks[a.Text]-ranks[b.Text], a.compare(&b), strings.Compare(a.Text, b.Text))
	})
	for _, name := range names {
		texts = append(texts, name.Text)
	}
	return slices.CompactFunc(texts, strings.EqualFold)
}
