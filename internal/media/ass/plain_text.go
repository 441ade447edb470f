package ass

import (
	"slices"
	"strings"
)

var (
	// keptCodes are those that plain subtitles can show: italic, bold, underlined, and at the top.
	keptCodes = []string{"i1", "i0", "b1", "b0", "u1", "u0", "an7", "an8", "an9"}
	escapes   = strings.NewReplacer(`\N`, "\n", `\n`, " ", `\h`, "\u00a0", `\{`, "{", `\}`, "}")
)

// plainText is the text of a dialogue without its comments and drawings.
type plainText struct {
	text   string // with line ends and keptCodes
	words  string // without codes, and with single spaces
	placed bool   // true = it has a position of its own, as signs do
}

// plainTextOf reads a text as players do: nothing in braces is shown, and a code can stand anywhere in them.
func plainTextOf(rest string) (p plainText) {
	var text, words strings.Builder
	text.Grow(len(rest))
	for drawing := false; rest != ""; {
		var shown, block string
		shown, block, rest = cutBlock(rest)
		if !drawing {
			if strings.Contains(shown, `\`) {
				shown = escapes.Replace(shown)
			}
			text.WriteString(shown)
			words.WriteString(shown)
		}
		_, codes, _ := strings.Cut(block, `\`)
		for code := range strings.SplitSeq(codes, `\`) {
			code = strings.TrimSpace(code)
			if end := strings.IndexAny(code, " (),{"); end >= 0 {
				code = code[:end]
			}
			switch {
			case code == "pos" || code == "move":
				p.placed = true
			case len(code) > 1 && code[0] == 'p' && code[1] >= '0' && code[1] <= '9':
				drawing = code[1] != '0'
			case slices.ContainsFunc(keptCodes, func(kept string) bool { return strings.EqualFold(kept, code) }):
				text.WriteString(`{\`)
				text.WriteString(code)
				text.WriteByte('}')
			}
		}
	}
	p.text, p.words = text.String(), withSingleSpaces(words.String())
	return p
}

// cutBlock splits a text at its first pair of braces. A brace after a backslash is text, unless a code follows it.
func cutBlock(text string) (before, block, after string) {
	for i := range len(text) {
		if text[i] != '{' || (i > 0 && text[i-1] == '\\' && !strings.HasPrefix(text[i+1:], `\`)) {
			continue
		}
		if block, after, closed := strings.Cut(text[i+1:], "}"); closed {
			return text[:i], block, after
		}
		break
	}
	return text, "", ""
}

func withSingleSpaces(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for word := range strings.FieldsSeq(text) {
		if b.Len() > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(word)
	}
	return b.String()
}
