// Package fulltext finds texts by parts of their words, also with a wrong letter. It knows neither files nor the database.
// The catalog stores results of Text and FoldLetters, so a change of them must raise keysVersion in package store.
package fulltext

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/teleplay"
	"golang.org/x/text/unicode/norm"
)

// maxWords is how many words of a search are compared. Later ones are ignored.
const maxWords = 16

// plainLetters has letters that Unicode does not split into a plain letter and an accent, although
// people type them as plain letters.
var plainLetters = map[rune]string{
	'ß': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ı': "i", 'ħ': "h", 'ŋ': "n", 'ς': "σ",
	'ة': "ه", 'ى': "ي", 'ی': "ي", 'ک': "ك", 'ـ': "",
}

// umlauts has the spellings that people use on keyboards without these letters, as in "Mueller".
var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "ae", "Ö", "oe", "Ü", "ue", "ø", "oe", "Ø", "oe", "å", "aa", "Å", "aa")

// noUmlauts turns these spellings into the letters that FoldLetters returns for ä, ö and ü.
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
	folded := FoldLetters(s)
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
	if isASCII(s) && !strings.Contains(folded, "ae") && !strings.Contains(folded, "oe") && !strings.Contains(folded, "ue") {
		return strings.Join(words, " ") // there is no other spelling
	}
	spellings := noUmlauts.Replace(folded)
	if german := umlauts.Replace(norm.NFC.String(s)); german != s {
		spellings += " " + FoldLetters(german)
	}
	for _, word := range strings.Fields(strings.ReplaceAll(spellings, "-", " ")) {
		add(word)
	}
	return strings.Join(words, " ")
}

func isASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r >= utf8.RuneSelf })
}

// Words returns the words that somebody searches for, in the form of Text. An ampersand does not
// count, so that "Romeo & Julia" also finds "Romeo und Julia".
func Words(s string) []string {
	words := strings.Fields(strings.ReplaceAll(FoldLetters(strings.ReplaceAll(s, "&", " ")), "-", " "))
	return words[:min(len(words), maxWords)]
}

// withoutApostrophes removes apostrophes and the accents that people type instead of them.
var withoutApostrophes = strings.NewReplacer("'", "", "’", "", "‘", "", "ʼ", "", "´", "", "`", "")

// FoldLetters returns s in lower case, without accents and apostrophes, and with the digits of all
// scripts as 0 to 9. It keeps hyphens and replaces all other punctuation by spaces.
func FoldLetters(s string) string {
	b := make([]byte, 0, len(s)+8)
	if !isASCII(s) || strings.ContainsAny(s, "'`") {
		s = norm.NFKD.String(withoutApostrophes.Replace(s))
	}
	for _, r := range s {
		r = teleplay.PlainDigit(unicode.ToLower(r))
		if r >= 'a' && r <= 'z' || isDigit(r) || r == ' ' { // most characters need none of the tables below
			b = append(b, byte(r))
			continue
		}
		plain, special := plainLetters[r]
		switch {
		case special:
			b = append(b, plain...)
		case unicode.In(r, unicode.Cf, unicode.Variation_Selector): // invisible characters, such as marks of direction
		case unicode.IsLetter(r), unicode.IsNumber(r), unicode.Is(unicode.So, r): // So has emoji
			b = utf8.AppendRune(b, r)
		case unicode.IsMark(r):
			if norm.NFKD.PropertiesString(string(r)).CCC() == 0 { // a vowel sign, as in Hindi, and no accent
				b = utf8.AppendRune(b, r)
			}
		case r == '-' || r == '·' || r == '‐':
			b = append(b, '-')
		case r == '&':
			b = append(b, " and "...)
		default:
			b = append(b, ' ')
		}
	}
	return norm.NFC.String(string(b))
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
