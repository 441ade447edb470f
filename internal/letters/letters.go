// Package letters says which letters count as the same when titles are searched, ranked and compared with a post's text.
// The catalog stores its results, so a change of them must raise keysVersion in package store.
package letters

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// plainLetters has letters that Unicode does not split into a plain letter and an accent, although
// people type them as plain letters.
var plainLetters = map[rune]string{
	'ß': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ı': "i", 'ħ': "h", 'ŋ': "n", 'ς': "σ",
	'ة': "ه", 'ى': "ي", 'ی': "ي", 'ک': "ك", 'ـ': "",
}

// umlauts has the spellings that people use on keyboards without these letters, as in "Mueller".
var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "ae", "Ö", "oe", "Ü", "ue", "ø", "oe", "Ø", "oe", "å", "aa", "Å", "aa")

// withoutApostrophes removes apostrophes and the accents that people type instead of them.
var withoutApostrophes = strings.NewReplacer("'", "", "’", "", "‘", "", "ʼ", "", "´", "", "`", "")

// Fold returns s in lower case, without accents and apostrophes, and with the digits of all
// scripts as 0 to 9. It keeps hyphens and replaces all other punctuation by spaces.
func Fold(s string) string {
	b := make([]byte, 0, len(s)+8)
	if !isASCII(s) || strings.ContainsAny(s, "'`") {
		s = norm.NFKD.String(withoutApostrophes.Replace(s))
	}
	for _, r := range s {
		r = teleplay.PlainDigit(unicode.ToLower(r))
		if (r >= 'a' && r <= 'z') || (r >= '0' && r <= '9') || r == ' ' { // most characters need none of the tables below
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

// Compact is Fold without spaces and hyphens.
func Compact(s string) string {
	return strings.ReplaceAll(strings.ReplaceAll(Fold(s), " ", ""), "-", "")
}

// SpellUmlauts returns "Mueller" for "Müller", and reports whether s has such a letter. Fold gives the other spelling, "muller".
func SpellUmlauts(s string) (spelled string, has bool) {
	if isASCII(s) {
		return s, false
	}
	s = norm.NFC.String(s)
	spelled = umlauts.Replace(s)
	return spelled, spelled != s
}

func isASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r >= utf8.RuneSelf })
}
