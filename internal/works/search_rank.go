package works

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Rank says how well a title fits a search. All apps list the lower ranks first.
type Rank int8

const (
	SameTitle Rank = iota
	TitleBegins
	WordBegins
	NoBeginning
)

// Words is a title or a search in the form in which Rank compares them: the Key of each word, each after a space.
type Words string

// WordsOf splits a text at spaces and dashes.
func WordsOf(text string) Words {
	var words strings.Builder
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Pd, r) }) {
		words.WriteByte(' ')
		words.WriteString(strings.Map(asTyped, Key(word)))
	}
	return Words(words.String())
}

// asTyped drops the marks that Key keeps and searches ignore, such as the hamza in Arabic, and joins letters that people mix up.
func asTyped(r rune) rune {
	switch {
	case r == 'ة':
		return 'ه'
	case r == 'ى':
		return 'ي'
	case r > unicode.MaxASCII && norm.NFKD.PropertiesString(string(r)).CCC() != 0:
		return -1
	}
	return r
}

// Initials has a bit for the first byte of each word; some bytes share a bit. A title that lacks one of a search's initials
// has the rank NoBeginning. Checking that is much faster than reading the title.
type Initials uint64

func (w Words) Initials() (set Initials) {
	for i := 1; i < len(w); i++ {
		if w[i-1] == ' ' {
			set |= 1 << (w[i] % 64)
		}
	}
	return set
}

// Rank compares a title with this search. The search may leave out a leading article.
func (search Words) Rank(title Words) Rank {
	wanted, whole := string(search), string(title)
	if !strings.Contains(whole, wanted) {
		return NoBeginning
	}
	wanted, whole = strings.TrimPrefix(wanted, " "), strings.TrimPrefix(whole, " ")
	short := SortTitle(whole)
	switch {
	case whole == wanted || short == wanted:
		return SameTitle
	case strings.HasPrefix(whole, wanted) || strings.HasPrefix(short, wanted):
		return TitleBegins
	}
	return WordBegins
}
