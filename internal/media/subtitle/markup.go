package subtitle

import (
	"bytes"
	"html"
	"regexp"
	"strings"
)

var (
	atTop = regexp.MustCompile(`\{[^}]*\\an[789]`)
	// otherTag matches the tags of subtitle files that the result leaves out. Other text in angle brackets is text.
	otherTag = regexp.MustCompile(`(?i)^(?:</?(?:font|span|c|v|lang|ruby|rt|s|i|b|u)(?:[ .][^<>]*)?>|<[\d:.]{9,}>)$`)
	escape   = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")

	lineBreaks = []string{"<br>", "<br/>", "<br />", "<br >"}
	// styleTags has the tags that the result keeps, and styleCodes has the ASS code for each of them.
	styleTags  = []string{"<i>", "</i>", "<b>", "</b>", "<u>", "</u>"}
	styleCodes = []string{"i1", "i0", "b1", "b0", "u1", "u0"}
)

// markup converts the text of cues to WebVTT, with no other tags than italic, bold and underlined. It
// uses the same memory for all cues, and allocates nothing for a tag.
type markup struct {
	text     bytes.Buffer
	tags     int // number of tags in text
	hasWords bool
}

// convert reads the text of a cue, and reports whether it has words.
func (m *markup) convert(text string) bool {
	m.text.Reset()
	m.tags, m.hasWords = 0, false
	words := 0 // where the text begins that is not converted yet
	for i := 0; i < len(text); i++ {
		code := codeAt(text[i:])
		if code == "" {
			continue
		}
		style, isBreak := indexFold(styleTags, code), indexFold(lineBreaks, code) >= 0
		if code[0] == '<' && style < 0 && !isBreak && !otherTag.MatchString(code) {
			continue
		}
		m.addWords(text[words:i])
		switch {
		case isBreak:
			m.text.WriteByte('\n')
		case code[0] == '<':
			m.addStyle(style)
		default:
			for command := range strings.SplitSeq(code[1:len(code)-1], `\`) {
				if end := strings.IndexAny(command, " ),"); end >= 0 {
					command = command[:end]
				}
				m.addStyle(indexFold(styleCodes, command))
			}
		}
		words = i + len(code)
		i = words - 1
	}
	m.addWords(text[words:])
	return m.hasWords
}

// codeAt returns the <tag> or the ASS code in braces with which s begins, or "".
func codeAt(s string) string {
	brackets := "<>"
	if strings.HasPrefix(s, `{\`) || strings.HasPrefix(s, `{*\`) { // programs for gradients write the star
		brackets = "{}"
	} else if s[0] != '<' {
		return ""
	}
	if end := 1 + strings.IndexAny(s[1:], brackets); s[end] == brackets[1] {
		return s[:end+1]
	}
	return ""
}

// indexFold returns the position of s in a list of ASCII texts, whatever its case, or -1.
func indexFold(list []string, s string) int {
	for i, item := range list {
		if len(item) == len(s) && strings.EqualFold(item, s) {
			return i
		}
	}
	return -1
}

func (m *markup) addWords(words string) {
	words = html.UnescapeString(words)
	m.hasWords = m.hasWords || strings.TrimSpace(words) != ""
	_, _ = escape.WriteString(&m.text, words)
}

// addStyle adds styleTags[i]; -1 = none.
func (m *markup) addStyle(i int) {
	if i >= 0 && m.tags < maxTags {
		m.tags++
		m.text.WriteString(styleTags[i])
	}
}

// writeLines writes the converted text without its empty lines, which would end the cue.
func (m *markup) writeLines(out *bytes.Buffer) {
	for line := range bytes.FieldsFuncSeq(m.text.Bytes(), func(r rune) bool { return r == '\n' || r == '\r' }) {
		out.Write(line)
		out.WriteByte('\n')
	}
}
