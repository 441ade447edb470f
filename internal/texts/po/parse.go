package po

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Parse reads a file in UTF-8. It leaves out obsolete entries. An error begins with the number of the line.
func Parse(content string) (File, error) {
	p := parser{seen: map[string]int{}}
	for line := range strings.Lines(strings.TrimPrefix(content, "\ufeff")) {
		p.line++
		if err := p.read(strings.TrimSpace(line)); err != nil {
			return File{}, fmt.Errorf("line %d: %w", p.line, err)
		}
	}
	if err := p.finish(); err != nil {
		return File{}, fmt.Errorf("line %d: %w", p.line, err)
	}
	return p.file, nil
}

type parser struct {
	file    File
	line    int
	seen    map[string]int // the line of each key
	entry   Entry
	keyword string  // the entry's last one; "" = it has only comments so far
	target  *string // the text that a line in quotes continues
}

func (p *parser) read(line string) error {
	switch {
	case !utf8.ValidString(line) || strings.Contains(line, "\x00"):
		return errors.New("the file must be saved as UTF-8")
	case line == "":
		return nil
	case line[0] == '#':
		if err := p.finish(); err != nil {
			return err
		}
		p.comment(line)
		return nil
	}
	quote := strings.IndexByte(line, '"')
	if quote < 0 || (quote == 0 && p.target == nil) {
		return fmt.Errorf(`want a keyword and a text in straight quotes, such as msgstr "…": %s`, line)
	}
	if quote > 0 {
		if err := p.begin(strings.TrimSpace(line[:quote])); err != nil {
			return err
		}
	}
	text, err := strconv.Unquote(line[quote:])
	if err != nil || strings.Contains(knownEscapes.Replace(line), `\`) {
		return fmt.Errorf(`a text must end with a quote, and has \" for a quote and \\ for a backslash: %s`, line)
	}
	*p.target += text
	return nil
}

// knownEscapes removes the escapes that gettext and all three programs read in the same way.
var knownEscapes = strings.NewReplacer(`\\`, "", `\"`, "", `\n`, "", `\r`, "", `\t`, "")

func (p *parser) comment(line string) {
	e, mark := &p.entry, line[:min(2, len(line))]
	text := strings.TrimSpace(line[len(mark):])
	switch mark {
	case "#.":
		e.Notes = append(e.Notes, text)
	case "#:":
		e.Sources = append(e.Sources, strings.Fields(text)...)
	case "#,":
		e.Flags = append(e.Flags, strings.FieldsFunc(text, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })...)
	case "#|":
		e.Previous = append(e.Previous, text)
	case "#~":
		*e = Entry{} // the comments above belong to the obsolete entry
	default:
		e.Comments = append(e.Comments, strings.TrimSpace(line[1:]))
	}
}

func (p *parser) begin(keyword string) error {
	if keyword == "msgctxt" || (keyword == "msgid" && p.keyword != "msgctxt") {
		if err := p.finish(); err != nil {
			return err
		}
	}
	e := &p.entry
	switch {
	case keyword == "msgctxt":
		p.target = &e.Context
	case keyword == "msgid":
		p.target, e.Line = &e.ID, p.line
	case keyword == "msgid_plural" && p.keyword == "msgid":
		p.target = &e.Plural
	case keyword == "msgstr" && p.keyword == "msgid", e.Plural != "" && keyword == fmt.Sprintf("msgstr[%d]", len(e.Forms)):
		e.Forms = append(e.Forms, "")
		p.target = &e.Forms[len(e.Forms)-1]
	default:
		return fmt.Errorf("%s is not expected here, at the text %q", keyword, e.ID)
	}
	p.keyword = keyword
	return nil
}

// finish adds the current entry to the file, if one has begun.
func (p *parser) finish() error {
	e := p.entry
	switch {
	case p.keyword == "":
		return nil
	case len(e.Forms) == 0:
		return fmt.Errorf("the text %q has no msgstr", e.ID)
	case p.seen[e.Key()] > 0:
		return fmt.Errorf("the text %q is already in line %d", e.ID, p.seen[e.Key()])
	case e.Key() == "":
		p.file.Header = e
	default:
		p.file.Entries = append(p.file.Entries, e)
	}
	p.seen[e.Key()] = e.Line
	p.entry, p.keyword, p.target = Entry{}, "", nil
	return nil
}
