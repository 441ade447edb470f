package works

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Key returns the form in which two titles are compared: only letters and digits, in lower case and
// without accents. "&" counts as "and". A title that has only signs keeps them.
// Keys are stored and identify works with their progress, so Key does not follow the changes of package letters.
func Key(title string) string {
	var key strings.Builder
	key.Grow(len(title))
	accented := false // marks are accents only in some scripts; in others they are vowels
	for _, r := range norm.NFKD.String(strings.ToLower(title)) {
		switch {
		case (r >= 'a' && r <= 'z') || (r >= '0' && r <= '9'): // the usual case needs no tables
			key.WriteByte(byte(r))
			accented = true
		case unicode.IsMark(r):
			if !accented {
				key.WriteRune(r)
			}
		case plainLetters[r] != "":
			key.WriteString(plainLetters[r])
			accented = true
		case unicode.IsLetter(r) || unicode.IsNumber(r):
			key.WriteRune(unicode.ToLower(r))
			accented = r < unicode.MaxASCII || r == 'е' || unicode.In(r, unicode.Latin, unicode.Greek)
		default:
			accented = true
		}
	}
	if key.Len() == 0 {
		return strings.TrimSpace(title)
	}
	return key.String()
}

// plainLetters has the letters that people replace although Unicode does not take them apart.
var plainLetters = map[rune]string{'&': "and", 'ß': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ı': "i", 'ς': "σ"}
