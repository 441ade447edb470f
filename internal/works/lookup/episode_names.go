package lookup

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// onlyCounts reports whether the name of an episode says nothing but its number, as TMDB's name for an episode without a translation does.
// That is one word before or after the number, and perhaps a short affix: "Folge 5", "5. Bölüm", "5-р анги" and "第 5 集".
// It needs no list of words, so it works for each language.
func onlyCounts(name string, episode int) bool {
	const maxAffix, maxIdeographs = 2, 2
	numbers := strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsDigit(r) })
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Cf) })
	isAffix := func(word string) bool { return utf8.RuneCountInString(word) <= maxAffix }
	ideographs := 0 // each is a word, without a space before it
	for _, r := range name {
		if unicode.Is(unicode.Han, r) {
			ideographs++
		}
	}
	return len(numbers) == 1 && valueOf(numbers[0]) == episode && ideographs <= maxIdeographs &&
		(len(words) == 1 || (len(words) == 2 && slices.ContainsFunc(words, isAffix)))
}

// valueOf reads the digits of any script. Unicode has the digits of each script in a row, from 0 to 9.
func valueOf(digits string) (n int) {
	for _, digit := range digits {
		first := digit
		for unicode.IsDigit(first - 1) {
			first--
		}
		n = 10*n + int(digit-first)%10
	}
	return n
}
