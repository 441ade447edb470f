package tags

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"github.com/teleplay/teleplay/internal/media/charset"
)

// misread matches what becomes of another script, or of UTF-8, when a program converts it from Latin-1 to Unicode.
var misread = regexp.MustCompile(`[\x{80}-\x{ff}]{4}|[ÂÃÄÅÐÑ][\x{80}-\x{bf}]|â€`)

// decoderFor returns the function that turns the texts of one song into UTF-8. Old tags do not say their encoding,
// and all texts together show it better than each.
func decoderFor(texts []string) func(string) string {
	original := func(s string) string { return s }
	if slices.ContainsFunc(texts, func(s string) bool { return utf8.ValidString(s) && misread.MatchString(s) }) {
		original = westernBytes
	}
	var old []byte
	for _, text := range texts {
		if text = original(text); !utf8.ValidString(text) {
			old = append(append(old, text...), '\n')
		}
	}
	decoder := charset.Guess(old, "").NewDecoder()
	return func(s string) string {
		if s = original(s); !utf8.ValidString(s) {
			s, _ = decoder.String(s)
		}
		return strings.TrimSuffix(s, "\ufffd") // a field has ended inside a character
	}
}

// westernBytes returns a text in Latin-1 or Windows-1252, or else unchanged.
func westernBytes(text string) string {
	var raw []byte
	for _, r := range text {
		b, ok := charmap.Windows1252.EncodeRune(r)
		if r <= 0xff {
			b = byte(r)
		} else if !ok {
			return text
		}
		raw = append(raw, b)
	}
	return string(raw)
}
