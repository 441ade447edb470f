package envfile

import (
	"bytes"
	"encoding/binary"
	"errors"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// invisible removes characters that an operator cannot see and did not type, such as the zero-width
// spaces in a text from a web page. It turns no-break spaces into spaces, and each line end into "\n".
var invisible = strings.NewReplacer(
	"\r\n", "\n", "\r", "\n", "\x00", "",
	"\u00a0", " ", "\u202f", " ", // no-break spaces
	"\u00ad", "", "\u200b", "", "\u2060", "", "\ufeff", "", // soft hyphen, zero-width spaces, byte order mark
	"\u200e", "", "\u200f", "", "\u202a", "", "\u202b", "", "\u202c", "", "\u202d", "", "\u202e", "", // marks for the direction of writing
	"\u2066", "", "\u2067", "", "\u2068", "", "\u2069", "",
)

// Text returns the text in a file that any editor has saved, as UTF-8, with "\n" at the end of each
// line and without invisible characters. Bytes that are neither UTF-8 nor UTF-16 stay as they are.
// The text of an error continues a sentence that begins with the name of the file.
func Text(b []byte) (string, error) {
	if bytes.HasPrefix(b, []byte(`{\rtf`)) || bytes.HasPrefix(b, []byte("PK\x03\x04")) {
		return "", errors.New("is a document of a word processor: save it as plain text")
	}
	if order := utf16Order(b); order != nil {
		units := make([]uint16, len(b)/2)
		for i := range units {
			units[i] = order.Uint16(b[2*i:])
		}
		b = []byte(string(utf16.Decode(units)))
	}
	return invisible.Replace(string(b)), nil
}

// utf16Order returns the byte order of a text in UTF-16. It returns nil if b is not UTF-16. A text
// without a byte order mark counts as UTF-16 if it begins with an ASCII character and a quarter of
// its bytes are 0.
func utf16Order(b []byte) binary.ByteOrder {
	ascii := len(b) >= 2 && bytes.Count(b, []byte{0}) >= len(b)/4
	switch {
	case bytes.HasPrefix(b, []byte{0xff, 0xfe}), ascii && b[0] != 0 && b[1] == 0:
		return binary.LittleEndian
	case bytes.HasPrefix(b, []byte{0xfe, 0xff}), ascii && b[0] == 0 && b[1] != 0:
		return binary.BigEndian
	}
	return nil
}

const quotes = "\"'“”„‟‘’‚‛«»"

// betweenQuotes matches the comma in a list such as "1", "2", with the quotation marks beside it.
var betweenQuotes = regexp.MustCompile(`[` + quotes + `]\s*,\s*[` + quotes + `]`)

// Value returns the value of a setting without the quotation marks, blanks, line ends and invisible
// characters around it. The list "1","2" becomes 1,2.
func Value(text string) string {
	text = trim(invisible.Replace(text))
	first, size := utf8.DecodeRuneInString(text)
	last, lastSize := utf8.DecodeLastRuneInString(text)
	if len(text) >= size+lastSize && strings.ContainsRune(quotes, first) && strings.ContainsRune(quotes, last) {
		text = trim(text[size : len(text)-lastSize])
	}
	return betweenQuotes.ReplaceAllString(text, ",")
}

// trim removes blanks, control characters and invisible characters at both ends of a text.
func trim(text string) string {
	return strings.TrimFunc(text, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsGraphic(r) })
}
