package title

import (
	"cmp"
	"strings"
)

// wholeWords say that a file has all episodes.
var wholeWords = []string{"combined", "complete", "completa", "completo", "komplett", "merged", "full", "all", "episodes"}

// wholeSeason reads a name without an episode, such as "Mill City S01 720p". The result is empty unless the name surely is that of
// a season, which "Open Season 2 1080p" and "Galaxy S21 4K" are not.
func (n *fileName) wholeSeason(isRelease bool) Title {
	for i := 1; i < len(n.words); i++ {
		c, ok := n.seasonAt(i, -1)
		if !ok || c.spelled || c.Season != Always || c.value >= 100 {
			continue
		}
		t := n.seriesBefore(i)
		isPadded := beginsWithZero(strings.TrimLeft(n.word(c.end-1), "sS"))
		if rest := n.afterTechnical(c.end); (n.isYear(c.end) && !isPadded) || (rest != "" && !isDiscNumber(rest)) {
			return Title{} // a sequel, or an episode with a title
		}
		sure := t.Year > 0 || (isRelease && c.end == i+1) || isPadded
		for k := c.end; k < len(n.words) && n.words[k].use != technicalWord; k++ {
			if _, end := n.partAt(k); end > 0 {
				k = end - 1
			} else if oneOf(n.word(k), wholeWords) {
				sure = sure || !strings.EqualFold(n.word(k), "full") // as in "Full HD"
			} else if n.words[k].use == titleWord && !n.isYear(k) {
				return Title{} // as in "Mill City S01 Recap"
			}
		}
		t.Season = c.value
		if sure && t.Series != "" && !n.technicalBefore(i) {
			return t
		}
	}
	return Title{}
}

// seriesBefore returns the Series and the Year that stand before the season at word i.
func (n *fileName) seriesBefore(i int) (t Title) {
	end := min(i, n.titleEnd(0))
	if year := n.findYear(i); year >= 0 {
		t.Year, end = number(n.word(year)), min(end, year)
	}
	t.Series = n.text(0, end)
	return t
}

// partOfSeason returns the 2 of "Season 3 Part 2", or 0.
func (n *fileName) partOfSeason() int {
	for i := range n.words {
		part, _ := n.partAt(i)
		for k := max(i-2, 0); part > 0 && k < i; k++ {
			if c, ok := n.seasonAt(k, -1); ok && c.end == i {
				return part
			}
		}
	}
	return 0
}

// partAt reads "Part 2", "Part II", "Cour2" or "2nd Cour" at word i. It also returns the index of the word behind that, or 0.
func (n *fileName) partAt(i int) (part, end int) {
	for _, word := range []string{"part", "cour", "pt", "parte", "partie", "teil", "vol", "volume"} {
		if part, rest, ok := cutNumber(n.word(i), word); ok && rest == "" {
			return part, i + 1
		}
		if strings.EqualFold(n.word(i), word) {
			spelled, _ := n.spelledAt(i + 1)
			part = cmp.Or(number(n.word(i+1)), spelled)
		} else if strings.EqualFold(n.word(i+1), word) {
			if value, rest, _ := cutNumber(n.word(i), ""); MeaningOf(rest).Ending {
				part = value
			}
		}
		if part > 0 {
			return part, i + 2
		}
	}
	return 0, 0
}
