package store

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// MaxName is the length in bytes of the longest name that a file or folder may have. Many file
// systems have the same limit.
const MaxName = 255

// ValidName removes white space around a name that a person has typed for a file or folder, and
// fails if the name is not allowed. Slashes are allowed ("AC/DC"), because names are not used as
// paths.
func ValidName(s string) (string, error) {
	s = strings.TrimSpace(s)
	switch {
	case s == "":
		return "", teleplay.Fail(teleplay.ErrInvalid, "", "The name is empty. Enter at least one character.")
	case len(s) > MaxName:
		return "", teleplay.Fail(teleplay.ErrInvalid, "", "This name is too long. It can have 255 plain letters, or fewer with accents or in other scripts.")
	case !utf8.ValidString(s), strings.ContainsFunc(s, unicode.IsControl):
		return "", teleplay.Fail(teleplay.ErrInvalid, "", "A name must be a single line of text. Remove line breaks and control characters.")
	}
	return s, nil
}

// SanitizeName makes a valid file name from any text, because a file is never refused for its name.
// It shortens a name that is too long, but keeps an extension such as ".mp4".
func SanitizeName(s string) string {
	s = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, strings.ToValidUTF8(s, "\uFFFD"))
	if s = strings.TrimSpace(s); s == "" {
		return "file"
	}
	if len(s) <= MaxName {
		return s
	}
	ext := ""
	// The end of a file name counts as its extension only if it has at most 16 bytes, with the dot.
	if dot := strings.LastIndexByte(s, '.'); dot > 0 && len(s)-dot <= 16 {
		ext = s[dot:]
	}
	return truncate(s, MaxName-len(ext)) + ext
}

// truncate shortens a text to the given number of bytes or a little less, because it does not cut a
// character in two.
func truncate(s string, most int) string {
	if len(s) <= most {
		return s
	}
	for !utf8.RuneStart(s[most]) {
		most--
	}
	return strings.TrimSpace(s[:most])
}
