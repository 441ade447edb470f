// Package fulltext finds texts by parts of their words, also with a wrong letter. It knows neither files nor the database.
// The catalog stores results of Text, so a change of it must raise keysVersion in package store.
package fulltext

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/letters"
)

// maxWords is how many words of a search are compared. Later ones are ignored.
const maxWords = 16

// noUmlauts turns these spellings into the letters that letters.Fold returns for ä, ö and ü.
var noUmlauts = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u")

// Text returns the words of a text in the form in which searches compare them: without
// punctuation, accents, and differences of case and width. Each word occurs once. Some words occur in
// several forms:
//   - "Spider-Man" as "spider", "man" and "spiderman". The first two words of a text also occur as
//     one word if they have no hyphen, as "ironman" does for "Iron Man 3".
//   - Single letters, as in "M.A.S.H.", also as one word.
//   - "Müller" and "Mueller" both as "muller" and as "mueller".
func Text(s string) string {
	words := make([]string, 0, 16)
	add := func(word string) {
		if word != "" && !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	folded := letters.Fold(s)
	parts, initials := strings.Fields(folded), ""
	for _, part := range parts {
		for word := range strings.SplitSeq(part, "-") {
			add(word)
		}
		add(strings.ReplaceAll(part, "-", ""))
		if utf8.RuneCountInString(part) == 1 {
			initials += part
			continue
		}
		add(initials)
		initials = ""
	}
	add(initials)
	if len(parts) > 1 {
		add(strings.ReplaceAll(parts[0]+parts[1], "-", ""))
	}
	german, hasUmlauts := letters.SpellUmlauts(s)
	if !hasUmlauts && !strings.Contains(folded, "ae") && !strings.Contains(folded, "oe") && !strings.Contains(folded, "ue") {
		return strings.Join(words, " ") // there is no other spelling
	}
	spellings := noUmlauts.Replace(folded)
	if hasUmlauts {
		spellings += " " + letters.Fold(german)
	}
	for _, word := range strings.Fields(strings.ReplaceAll(spellings, "-", " ")) {
		add(word)
	}
	return strings.Join(words, " ")
}

// Words returns the words that somebody searches for, in the form of Text. An ampersand does not
// count, so that "Romeo & Julia" also finds "Romeo und Julia".
func Words(s string) []string {
	words := strings.Fields(strings.ReplaceAll(letters.Fold(strings.ReplaceAll(s, "&", " ")), "-", " "))
	return words[:min(len(words), maxWords)]
}

// Texts joins the results of Text for several texts.
func Texts(texts ...string) string {
	var all []string
	for _, text := range slices.Compact(texts) {
		if text != "" {
			all = append(all, Text(text))
		}
	}
	return strings.Join(all, " ")
}
