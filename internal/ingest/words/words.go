// Package words tells the words of file names and captions that say what a file shows from those of cameras, apps and adverts.
package words

import (
	"strings"
	"unicode"
)

// Of returns the words of a text in lower case.
func Of(s string) []string {
	return strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !IsWordRune(r) })
}

// IsWordRune reports whether a character can be part of a word.
func IsWordRune(r rune) bool {
	return (unicode.IsLetter(r) || unicode.IsMark(r) || unicode.IsDigit(r)) && IsVisible(r)
}

// Letters returns the letters and digits of a name, which stay when an app replaces its spaces and signs.
func Letters(name string) string { return strings.Join(Of(name), "") }

// IsVisible reports whether people can see a character. Some bots send captions that have only
// invisible characters.
func IsVisible(r rune) bool {
	return unicode.IsGraphic(r) && !unicode.IsSpace(r) && r != '\u2800' &&
		!unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
}

// Map returns a map with all words of the given lists. The value of a word is that of its list.
func Map[V any](lists map[string]V) map[string]V {
	all := map[string]V{}
	for list, value := range lists {
		for _, word := range strings.Fields(list) {
			all[word] = value
		}
	}
	return all
}

// Set returns the words of a list.
func Set(words string) map[string]bool { return Map(map[string]bool{words: true}) }
