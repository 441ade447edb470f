package bot

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/teleplay/teleplay"
)

// safeText makes a text from other people safe to show. It removes control characters and the
// characters that change the direction of the text after them (Unicode UAX #9). It replaces line
// breaks and tabs by spaces.
func safeText(s string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r == utf8.RuneError, unicode.Is(unicode.Bidi_Control, r), unicode.IsControl(r) && r != '\n' && r != '\t':
			return -1
		case r == '\n', r == '\t':
			return ' '
		}
		return r
	}, s))
}

// isVisible reports whether people can see a character. Some bots send captions that have only
// invisible characters.
func isVisible(r rune) bool {
	return unicode.IsGraphic(r) && !unicode.IsSpace(r) && r != '\u2800' && !unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
}

// oneLine returns a text as one line without control characters and repeated spaces. It returns ""
// if nothing in the text is visible.
func oneLine(s string) string {
	if !strings.ContainsFunc(s, isVisible) {
		return ""
	}
	return strings.Join(strings.Fields(safeText(s)), " ")
}

// maxButtonRunes is how many characters of a name a button shows at most.
const maxButtonRunes = 48

// shortName returns a name as the text of a button. If the whole name does not fit, it returns the
// name's start and end.
func shortName(s string) string {
	r := []rune(s)
	if len(r) <= maxButtonRunes {
		return s
	}
	const tail = 12
	return string(r[:maxButtonRunes-tail-1]) + "…" + string(r[len(r)-tail:])
}

// utf16Len returns the length of s in UTF-16 code units, which Telegram uses for the positions and
// lengths of formatted text.
func utf16Len(s string) int {
	n := 0
	for _, r := range s {
		n += utf16.RuneLen(r)
	}
	return n
}

func countOf(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// withCode formats a part of a message's text as code: the first occurrence of words after the byte
// with the index from. Telegram then makes no links, mentions or commands of this part. This
// matters for the names of devices: an attacker who asks for a login can name the device "Open
// https://…".
func withCode(m teleplay.Outgoing, from int, words string) teleplay.Outgoing {
	if i := strings.Index(m.Text[from:], words); i >= 0 && words != "" {
		m.Entities = append(m.Entities, teleplay.Entity{Kind: "code", Offset: utf16Len(m.Text[:from+i]), Length: utf16Len(words)})
	}
	return m
}

// appendCode adds words to the end of a message's text, formatted as withCode does.
func appendCode(m teleplay.Outgoing, words string) teleplay.Outgoing {
	from := len(m.Text)
	m.Text += words
	return withCode(m, from, words)
}
