// Package languages has the translations, one gettext file for each language. The web app and the Android app are built from the same files.
package languages

import (
	"embed"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/language"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/po"
)

//go:embed *.po
var files embed.FS

// Template lists all texts, each with the source files that use it.
//
//go:embed template.pot
var Template string

var byTag = loaders(files, Template)

// loaders returns a function for each file, which parses it on the first call.
func loaders(files fs.FS, template string) map[string]func() *texts.Language {
	all := map[string]func() *texts.Language{}
	names, _ := fs.Glob(files, "*.po") // the pattern is valid
	for _, name := range names {
		tag := strings.TrimSuffix(name, ".po")
		all[tag] = sync.OnceValue(func() *texts.Language { return load(files, tag, unusedBy(".go", template)) })
	}
	return all
}

// unusedBy returns the template's texts, as englishOf writes them, that occur in no source file whose path contains source.
func unusedBy(source, template string) map[string]bool {
	unused := map[string]bool{}
	for entry := range strings.SplitSeq(template, "\n\n") {
		if strings.Contains(entry, "#:") && !strings.Contains(entry, source) {
			unused[englishOf(entry)] = true
		}
	}
	return unused
}

// englishOf returns the context and the English text of an entry, however an editor has wrapped their lines. It is much faster than parsing.
func englishOf(entry string) string {
	english, inside := "", false
	for line := range strings.Lines(entry) {
		keyword, text, _ := strings.Cut(strings.TrimSpace(line), `"`)
		if keyword != "" {
			inside = keyword == "msgctxt " || keyword == "msgid "
		}
		if inside {
			english += keyword + strings.TrimSuffix(text, `"`)
		}
	}
	return english
}

// load parses the file of a language. It skips the unused texts, which saves time and memory.
func load(files fs.FS, tag string, unused map[string]bool) *texts.Language {
	// A broken file fails the tests. In a program that was built nevertheless, its texts are English.
	content, _ := fs.ReadFile(files, tag+".po")
	entries := slices.DeleteFunc(strings.Split(string(content), "\n\n"), func(entry string) bool { return unused[englishOf(entry)] })
	file, _ := po.Parse(strings.Join(entries, "\n"))
	translations := map[string][]string{}
	for _, e := range file.Entries {
		if e.Translated() { // without copies, the whole content would stay in memory
			for i, form := range e.Forms {
				e.Forms[i] = strings.Clone(form)
			}
			translations[strings.Clone(e.Key())] = e.Forms
		}
	}
	return texts.NewLanguage(texts.Options{
		Tag: tag, Name: file.Field("X-Language-Name"), RightToLeft: file.Field("X-Direction") == "rtl", Translations: translations,
	})
}

// Match returns our tag for a tag such as "es-MX" or "en_GB", or "" if TelePlay lacks the language.
func Match(tag string) string {
	code, _, _ := strings.Cut(strings.ReplaceAll(tag, "_", "-"), "-")
	code = language.Make(code).String() // replaces old codes, such as "in" for Indonesian
	if code != "en" && byTag[code] == nil {
		return ""
	}
	return code
}

// For returns the language of the first tag that has a Match. It returns nil, which is English, if none has.
func For(tags ...string) *texts.Language {
	for _, tag := range tags {
		if code := Match(tag); code == "en" {
			break
		} else if code != "" {
			return byTag[code]()
		}
	}
	return nil
}

// Accepted returns the first language of an Accept-Language header that TelePlay has. Browsers list the best one first.
func Accepted(accept string) *texts.Language {
	const most = 32 // a guest must not cause much work
	var tags []string
	for _, entry := range strings.SplitN(accept, ",", most) {
		if tag, weight, _ := strings.Cut(entry, ";"); strings.TrimRight(strings.TrimSpace(weight), "0.") != "q=" {
			tags = append(tags, strings.TrimSpace(tag))
		}
	}
	return For(tags...)
}

// Tags returns the sorted tags of all languages except English.
func Tags() []string { return slices.Sorted(maps.Keys(byTag)) }

// All returns the languages of Tags.
func All() []*texts.Language {
	return slicesx.Map(Tags(), func(tag string) *texts.Language { return byTag[tag]() })
}

// OfSource is All with only the texts of one source file. It is fast, and keeps nothing in memory.
func OfSource(path string) (all []*texts.Language) {
	unused := unusedBy(path, Template)
	return slicesx.Map(Tags(), func(tag string) *texts.Language { return load(files, tag, unused) })
}
