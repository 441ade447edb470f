package bot

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

const rightToLeftMark, isolateStart, isolateEnd = "\u200f", "\u2068", "\u2069"

// commandInText matches a command where Telegram makes it tappable, with the number of an example such as "/login 482913".
var commandInText = regexp.MustCompile(`(?:^|[^\pL\pN_/])(/[a-z_]+(?: \d+)?)`)

// withDirection adds the invisible marks that a message in a right-to-left language needs. Telegram's apps take the
// direction of a line from its first letter, which may belong to a Latin name. They would also show the slash of a
// command at its wrong end. No mark stands inside a command, a link or an entity.
func withDirection(l *texts.Language, m teleplay.Outgoing) teleplay.Outgoing {
	if !l.RightToLeft() || !hasOwnRightToLeftWords(m) {
		return m
	}
	marks := map[int]string{} // by the index of the byte that follows them
	at := 0
	for line := range strings.Lines(m.Text) {
		if needsLineMark(line) {
			marks[at] = rightToLeftMark
		}
		at += len(line)
	}
	for _, found := range commandInText.FindAllStringSubmatchIndex(m.Text, -1) {
		before := m.Text[:found[2]]
		word := before[strings.LastIndexAny(before, " \n")+1:]
		if !strings.Contains(word, "://") && !isInValue(m, found[2]) {
			marks[found[2]] += isolateStart
			marks[found[3]] += isolateEnd
		}
	}
	m.Entities = slices.Clone(m.Entities)
	for _, at := range slices.Backward(slices.Sorted(maps.Keys(marks))) {
		offset := utf16Len(m.Text[:at])
		for i, e := range m.Entities {
			if e.Offset >= offset {
				m.Entities[i].Offset += utf16Len(marks[at])
			}
		}
		m.Text = m.Text[:at] + marks[at] + m.Text[at:]
	}
	return m
}

// hasOwnRightToLeftWords returns false for an English message to an administrator, also if it has an Arabic name.
func hasOwnRightToLeftWords(m teleplay.Outgoing) bool {
	for i, r := range m.Text {
		if texts.IsRightToLeft(r) && !isInValue(m, i) {
			return true
		}
	}
	return false
}

// isInValue reports whether the byte with this index belongs to a name or a title: it is isolated or formatted.
func isInValue(m teleplay.Outgoing, index int) bool {
	offset, line := utf16Len(m.Text[:index]), m.Text[strings.LastIndex(m.Text[:index], "\n")+1:index]
	return strings.Count(line, isolateStart) > strings.Count(line, isolateEnd) ||
		slices.ContainsFunc(m.Entities, func(e teleplay.Entity) bool { return e.Offset <= offset && offset < e.Offset+e.Length })
}

func needsLineMark(line string) bool {
	first, _ := utf8.DecodeRuneInString(line)
	isLink := strings.HasPrefix(line, "http://") || strings.HasPrefix(line, "https://")
	return first != '\n' && !texts.IsRightToLeft(first) && !isLink && !strings.HasPrefix(line, teleplay.OtherProgramNotice)
}
