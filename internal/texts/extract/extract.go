// Package extract collects the texts in the sources of the server, the web app and the Android app.
package extract

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/po"
)

// Texts returns the texts of a repository in the order of their first use. If some calls are wrong, it returns the other
// texts, and an error with a line for each of these calls.
func Texts(repository fs.FS) ([]po.Entry, error) {
	c := collector{repository: repository, index: map[string]int{}}
	err := c.readFolder(".")
	return c.entries, errors.Join(append(c.problems, err)...)
}

// Placeholders returns the placeholders of a text, sorted and each once.
func Placeholders(text string) []string { return sortedSet(texts.Placeholder.FindAllString(text, -1)) }

func sortedSet(list []string) []string { return slices.Compact(slices.Sorted(slices.Values(list))) }

type collector struct {
	repository fs.FS
	entries    []po.Entry
	index      map[string]int // of the entries, by their keys
	problems   []error
}

type source struct{ path, content string }

var (
	// skipped matches tests, build output, and a node's data.
	skipped = regexp.MustCompile(`(^|/)(\.[^/]*|node_modules|testdata|target)$|^(bin|data|web/dist|web/src/testing)$|_test\.go$|\.test\.tsx?$`)
	appFile = regexp.MustCompile(`^web/src/.*\.tsx?$|^android/[^/]+/src/main/.*\.kt$`)
)

func (c *collector) readFolder(folder string) error {
	list, err := fs.ReadDir(c.repository, folder)
	if err != nil {
		return err
	}
	var goFiles []source
	for _, entry := range list {
		name := path.Join(folder, entry.Name())
		var content []byte
		switch {
		case skipped.MatchString(name):
		case entry.IsDir():
			err = c.readFolder(name)
		case path.Ext(name) == ".go":
			content, err = fs.ReadFile(c.repository, name)
			goFiles = append(goFiles, source{name, string(content)})
		case appFile.MatchString(name):
			content, err = fs.ReadFile(c.repository, name)
			c.readAppFile(source{name, string(content)})
		}
		if err != nil {
			return err
		}
	}
	return c.readGoPackage(goFiles)
}

// signature has the positions of a function's arguments, from 1; 0 = it has no such argument. The values follow them.
type signature struct{ context, text, plural int }

var (
	plainText     = signature{text: 1}
	textInContext = signature{context: 1, text: 2}
	pluralText    = signature{text: 2, plural: 3}
)

// call is a place in a source that names a text.
type call struct {
	source
	signature
	offset    int
	arguments []argument
}

type argument struct {
	literal  string   // "" = it is no constant string
	names    []string // of the values that it gives
	hasNames bool     // false = the names cannot be seen in the call
}

func (c call) literal(position int) string {
	if position == 0 || position > len(c.arguments) {
		return ""
	}
	return c.arguments[position-1].literal
}

func (c call) entry() (po.Entry, error) {
	e := po.Entry{Context: c.literal(c.context), ID: c.literal(c.text), Plural: c.literal(c.plural), Forms: []string{""}}
	if e.ID == "" || (c.context > 0 && e.Context == "") || (c.plural > 0 && e.Plural == "") {
		return e, errors.New("the text must be a literal, so that it can be collected: write one call for each case, with placeholders")
	}
	placeholders := Placeholders(e.ID)
	if len(placeholders) > 0 && !strings.ContainsAny(texts.Placeholder.ReplaceAllString(e.ID+e.Plural, ""), "{}") {
		e.Flags = []string{"python-brace-format"} // translators' tools then check the placeholders
	}
	var given []string
	if e.Plural != "" {
		if !slices.Contains(placeholders, "{count}") || !slices.Equal(placeholders, Placeholders(e.Plural)) {
			return e, fmt.Errorf("%q: both forms need {count}, and the same placeholders", e.ID)
		}
		e.Forms, given = []string{"", ""}, []string{"{count}"}
	}
	for _, values := range c.arguments[max(c.text, c.plural):] {
		if !values.hasNames {
			return e, nil
		}
		for _, name := range values.names {
			given = append(given, "{"+name+"}")
		}
	}
	if given = sortedSet(given); !slices.Equal(given, placeholders) {
		return e, fmt.Errorf("%q needs the values %v, but gets %v", e.ID, placeholders, given)
	}
	return e, nil
}

// note returns the comment for translators that stands directly above the line of the call, or "".
func (c call) note() string {
	before := c.content[:c.offset]
	start := strings.LastIndex(before, "Translators:")
	if start < 0 {
		return ""
	}
	found := noteAtEnd.FindStringSubmatch(before[start:])
	if found == nil {
		return ""
	}
	return strings.Join(strings.Fields(commentMarks.ReplaceAllString(found[1], " ")), " ")
}

var (
	// A formatter may break the line before the call, for example after "name: () =>".
	noteAtEnd    = regexp.MustCompile(`^Translators:(.*(?:\n\s*(?://|\*).*)*)\n(?:.*(?:=>|->|=|:)\r?\n)?.*$`)
	commentMarks = regexp.MustCompile(`\s*\*/\}?|\n\s*(//|\*)`)
)

func (c *collector) add(call call) {
	e, err := call.entry()
	i, known := c.index[e.Key()]
	if err == nil && known && c.entries[i].Plural != e.Plural {
		err = fmt.Errorf("%q has the plural %q here, but %q in %s", e.ID, e.Plural, c.entries[i].Plural, c.entries[i].Sources[0])
	}
	if err != nil {
		c.problems = append(c.problems, fmt.Errorf("%s:%d: %w", call.path, 1+strings.Count(call.content[:call.offset], "\n"), err))
		return
	}
	if !known {
		i = len(c.entries)
		c.index[e.Key()], c.entries = i, append(c.entries, e)
	}
	entry := &c.entries[i]
	entry.Sources = sortedSet(append(entry.Sources, call.path))
	if note := call.note(); note != "" {
		entry.Notes = sortedSet(append(entry.Notes, note))
	}
}
