package main

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/texts/po"
)

func byKey(entries []po.Entry) map[string]po.Entry {
	return slicesx.ByKey(entries, po.Entry.Key)
}

// merge returns the entries of the template, with the header, the translations and the translators' comments of file.
// It leaves out the source files, so that moving code changes only the template.
func merge(file, template po.File, rules pluralRules) po.File {
	merged, translations := po.File{Header: file.Header}, byKey(file.Entries)
	for _, e := range template.Entries {
		old := translations[e.Key()]
		e.Comments, e.Sources, e.Forms = old.Comments, nil, make([]string, rules.formsOf(e))
		switch {
		case strings.Join(old.Forms, "") == "":
		case old.Fuzzy() || old.Plural != e.Plural:
			copy(e.Forms, old.Forms)
			e.Flags, e.Previous = slices.Concat([]string{"fuzzy"}, e.Flags), old.Previous
		default:
			e.Forms = old.Forms
		}
		merged.Entries = append(merged.Entries, e)
	}
	return merged
}
