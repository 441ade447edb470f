package access

import (
	"strings"
	"unicode"
)

// MaxName is the maximum length of the names of devices, apps and app passwords, in characters. Longer names are cut off.
const MaxName = 64

// CleanText makes a text from a client safe to show: it removes line breaks, control characters and
// invisible characters, for example those that change the text direction. It returns at most
// maxLength characters.
func CleanText(s string, maxLength int) string {
	s = strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) || r == unicode.ReplacementChar {
			return -1
		}
		return r
	}, s)
	r := []rune(strings.TrimSpace(s))
	return string(r[:min(len(r), maxLength)])
}
