package bot

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

const leftToRightMark, rightToLeftMark, isolateStart, isolateEnd = "\u200e", "\u200f", "\u2068", "\u2069"

// commandInText matches a command where Telegram makes it tappable, with the number of an example such as "/login 482913".
var commandInText = regexp.MustCompile(`(?:^|[^\pL\pN_/])(/[a-z_]+(?: \d+)?)`)

// withDirection adds the invisible marks that a translated message needs. Telegram's apps take the direction of a line or
// a button from its first letter, which may belong to a name in another script. In a right-to-left line, they would also
// show the slash of a command at its wrong end. No mark stands inside a command, a link or an entity.
func withDirection(l *texts.Language, m teleplay.Outgoing) teleplay.Outgoing {
	if l == nil || (l.RightToLeft() && !hasOwnRightToLeftWords(m)) {
		return m
	}
	m.Buttons = slices.Clone(m.Buttons)
	for i, row := range m.Buttons {
		m.Buttons[i] = slices.Clone(row)
		for j, b := range row {
			m.Buttons[i][j].Text = markBeforeName(l, b.Text) + b.Text
		}
	}
	marks := map[int]string{} // by the index of the byte that follows them
	at := 0
	for line := range strings.Lines(m.Text) {
		if !l.RightToLeft() {
			marks[at] = markBeforeName(l, line)
		} else if needsLineMark(line) {
			marks[at] = rightToLeftMark
		}
		at += len(line)
	}
	for _, found := range commandInText.FindAllStringSubmatchIndex(m.Text, -1) {
		before := m.Text[:found[2]]
		word := before[strings.LastIndexAny(before, " \n")+1:]
		if l.RightToLeft() && !strings.Contains(word, "://") && !isInValue(m, found[2]) {
			marks[found[2]] += isolateStart
			marks[found[3]] += isolateEnd
		}
	}
	return insertMarks(m, marks)
}

func insertMarks(m teleplay.Outgoing, marks map[int]string) teleplay.Outgoing {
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

// markBeforeName returns the mark of the language's direction if the first letter of a line is isolated, and otherwise "".
func markBeforeName(l *texts.Language, line string) string {
	switch first := strings.IndexFunc(line, unicode.IsLetter); {
	case first < 0 || !isInValue(say(line), first):
		return ""
	case l.RightToLeft():
		return rightToLeftMark
	}
	return leftToRightMark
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
