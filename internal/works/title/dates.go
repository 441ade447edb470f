package title

import (
	"fmt"
	"strconv"
	"strings"
)

// Years that the name of a film can have. In names such as "Blade Runner 2049", a higher number
// belongs to the title.
const firstYear, lastYear = 1900, 2040

func (n *fileName) isYear(i int) bool {
	y := number(n.word(i))
	if next := n.word(i + 1); n.gap(i+1) == "-" && len(next) == 2 && number(next) == (y+1)%100 {
		return false // "New Year 2022-23" names two years, so 2022 is not the year of a film
	}
	if (n.gap(i+1) == "-" && number(n.word(i+1)) > y) || (n.gap(i) == "-" && number(n.word(i-1)) >= firstYear && number(n.word(i-1)) < y) {
		return false // "The Beatles 1962-1966" names a period, so neither year is the year of a film
	}
	return y >= firstYear && (y < lastYear || (y < 2100 && n.words[i].bracket > 0))
}

// findYear returns the index of the word before word end that is the year of the film or the series,
// or -1. A year in brackets takes precedence. The first word of a name never counts as its year.
func (n *fileName) findYear(end int) int {
	found := -1
	for i := 1; i < end; i++ {
		if !n.isYear(i) || titlesWithYear[nameLetters(n.s[:n.words[i].end])] || (oneOf(n.word(i-1), []string{"of", "von"}) && n.words[i].bracket == 0) {
			continue
		}
		inBrackets := n.words[i].bracket > 0
		if found >= 0 && n.words[found].bracket > 0 && !inBrackets {
			continue
		}
		if found >= 0 && n.titleEnd(0) <= i && !inBrackets {
			continue
		}
		found = i
	}
	return found
}

// beforeYear returns where the title ends that stands before the year in word end. Words such as
// "Extended" directly before the year do not belong to it.
func (n *fileName) beforeYear(end int) int {
	year := end
	for end > 1 && n.words[end-1].bracket == 0 {
		switch w := n.word(end - 1); {
		case strings.EqualFold(w, "german") && n.words[year].bracket == 0 && !n.laterWord(year, w):
			// German releases often have the language before the year, as in "Film.German.2006".
		case oneOf(w, editions), n.isEdition(end - 1):
		case strings.EqualFold(w, "edition") && (n.isEdition(end-2) || n.words[end-2].use != titleWord): // but not in "The Morning Edition"
		default:
			return end
		}
		end--
	}
	return end
}

// laterWord reports whether word occurs again after the year. Then it belongs to the title before the
// year, as in "The.Good.German.2006.GERMAN".
func (n *fileName) laterWord(year int, word string) bool {
	for i := year + 1; i < len(n.words); i++ {
		if strings.EqualFold(n.word(i), word) {
			return true
		}
	}
	return false
}

var (
	editions = []string{"extended", "uncut", "unrated", "remaster", "remastered", "theatrical", "repack", "proper", "se", "3d"}

	titlesWithYear = map[string]bool{
		"deathrace2000": true, "space1999": true, "cherry2000": true, "dracula2000": true, "godzilla2000": true, "wonderwoman1984": true,
	}
)

// nameLetters returns the letters and digits of s in lower case.
func nameLetters(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case 'A' <= r && r <= 'Z':
			return r + 'a' - 'A'
		case 'a' <= r && r <= 'z', '0' <= r && r <= '9':
			return r
		}
		return -1
	}, s)
}

// dateInName is a date in a file name: the words start ≤ i < end. If there is none, end is 0.
type dateInName struct {
	start, end int
	text       string // the date, as in "2024-07-12"
}

// findDate finds the first date in the file name, as in "Panorama.15-05-2018" and
// "video_20240712".
func (n *fileName) findDate() dateInName {
	for i := range n.words {
		a, b, c := n.word(i), n.word(i+1), n.word(i+2)
		date, end := "", i+3
		switch {
		case len(a) == 8:
			date, end = dateText(a[:4], a[4:6], a[6:]), i+1
		case len(a) == 6 && i == 0:
			date, end = dateText("20"+a[:2], a[2:4], a[4:]), i+1
		case len(a) == 4 && len(b) == 2 && (n.gap(i+1) == "-" || n.gap(i+1) == "_") && n.gap(i+2) != n.gap(i+1):
			if date = dateText(a, b, "1"); date != "" { // a month without a day, as in "Holiday 2024-07"
				date, end = date[:len("2024-07")], i+2
			}
		case n.gap(i+1) == ". " && len(c) == 4: // a date with the name of the month, as in "12. Juli 2024"
			date = dateText(c, monthNumber(b), a)
		case !closeTogether(n.gap(i+1)) || !closeTogether(n.gap(i+2)):
		case len(a) == 4:
			date = dateText(a, b, c)
		case len(c) == 4 && number(b) > 0 && n.gap(i+1) != n.gap(i+2): // "8.1-2.1963" is no date
		case len(c) == 4 && number(b) > 0:
			if date = dateText(c, b, a); date == "" {
				date = dateText(c, a, b) // American dates begin with the month, as in "7-25-2024"
			}
		case len(c) == 4:
			date = dateText(c, monthNumber(b), strings.TrimRight(a, "stndrh"))
		case len(a) == 2 && len(b) == 2 && len(c) == 2 && i > 0 && n.gap(i+1) == n.gap(i+2) && strings.ContainsAny(n.gap(i+1), ".-"):
			if dateText("20"+a, b, c) != "" || dateText("20"+c, b, a) != "" {
				date = n.s[n.words[i].start:n.words[i+2].end] // a year with two digits can come first or last, as in "Show 24-07-12" and "Show 12.07.24"
			}
		}
		if date != "" {
			return dateInName{i, end, date}
		}
	}
	return dateInName{}
}

func closeTogether(gap string) bool { return len(gap) == 1 && strings.ContainsAny(gap, " .-_/") }

// dateText returns a date in the form 2024-07-12, or "" if the words are no date.
func dateText(year, month, day string) string {
	y, m, d := number(year), number(month), number(day)
	if y < firstYear || y >= 2100 || m < 1 || m > 12 || d < 1 || d > 31 {
		return ""
	}
	return fmt.Sprintf("%04d-%02d-%02d", y, m, d)
}

// months has the beginnings of the English and German names of the twelve months.
var months = []string{"jan", "feb", "mar mär", "apr", "may mai", "jun", "jul", "aug", "sep", "oct okt", "nov", "dec dez"}

// monthNumber returns the number of the month that an English or German word names, and "" for any
// other word.
func monthNumber(word string) string {
	word = strings.ToLower(word)
	for i, names := range months {
		for name := range strings.FieldsSeq(names) {
			if strings.HasPrefix(word, name) {
				return strconv.Itoa(i + 1)
			}
		}
	}
	return ""
}
