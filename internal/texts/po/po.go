// Package po reads and writes gettext's PO files. It is strict, so that the check of translations can name the line of a mistake.
package po

import (
	"fmt"
	"slices"
	"strings"
)

// File is a template or the translations of one language.
type File struct {
	Header  Entry // its only form has the fields, one on each line
	Entries []Entry
}

// Entry is one text.
type Entry struct {
	Line     int      // of its msgid
	Comments []string // by translators
	Notes    []string // for translators
	Sources  []string // the files that use the text
	Flags    []string
	Previous []string // the lines with the earlier English of a fuzzy entry

	Context, ID, Plural string
	Forms               []string // the translation, or one for each plural form
}

// Key returns the ID, behind the context if there is one.
func (e Entry) Key() string {
	if e.Context == "" {
		return e.ID
	}
	return e.Context + "\x04" + e.ID
}

// Fuzzy reports whether a translator must still check the entry.
func (e Entry) Fuzzy() bool { return slices.Contains(e.Flags, "fuzzy") }

// Translated reports whether the programs use the entry.
func (e Entry) Translated() bool {
	return len(e.Forms) > 0 && !slices.Contains(e.Forms, "") && !e.Fuzzy()
}

// Field returns a field of the header, or "".
func (f File) Field(name string) string {
	for line := range strings.Lines(strings.Join(f.Header.Forms, "")) {
		if field, value, _ := strings.Cut(line, ":"); strings.EqualFold(field, name) {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// String returns the content of the file. Lines are not wrapped, so that a search finds a whole sentence.
func (f File) String() string {
	var b strings.Builder
	f.Header.write(&b)
	for _, e := range f.Entries {
		b.WriteByte('\n')
		e.write(&b)
	}
	return b.String()
}

func (e Entry) write(b *strings.Builder) {
	comments := func(mark string, lines ...string) {
		for _, line := range lines {
			fmt.Fprintln(b, strings.TrimSpace(mark+" "+line))
		}
	}
	comments("#", e.Comments...)
	comments("#.", e.Notes...)
	comments("#:", e.Sources...)
	if len(e.Flags) > 0 {
		comments("#,", strings.Join(e.Flags, ", "))
	}
	comments("#|", e.Previous...)
	if e.Context != "" {
		writeString(b, "msgctxt", e.Context)
	}
	writeString(b, "msgid", e.ID)
	if e.Plural == "" {
		writeString(b, "msgstr", strings.Join(e.Forms, ""))
		return
	}
	writeString(b, "msgid_plural", e.Plural)
	for i, form := range e.Forms {
		writeString(b, fmt.Sprintf("msgstr[%d]", i), form)
	}
}

var escaper = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`)

func writeString(b *strings.Builder, keyword, text string) {
	lines := slices.Collect(strings.Lines(text))
	if len(lines) != 1 {
		lines = slices.Insert(lines, 0, "")
	}
	b.WriteString(keyword + " ")
	for _, line := range lines {
		fmt.Fprintf(b, "\"%s\"\n", escaper.Replace(line))
	}
}
