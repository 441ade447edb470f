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

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/po"
)

//go:embed *.po
var files embed.FS

// Template lists all texts. Only tests use it, so the linker leaves it out of the program.
//
//go:embed template.pot
var Template string

var byTag = loaders(files)

// loaders returns a function for each file, which parses it on the first call.
func loaders(files fs.FS) map[string]func() *texts.Language {
	all := map[string]func() *texts.Language{}
	names, _ := fs.Glob(files, "*.po") // the pattern is valid
	for _, name := range names {
		tag := strings.TrimSuffix(name, ".po")
		all[tag] = sync.OnceValue(func() *texts.Language { return load(files, tag, ".go") })
	}
	return all
}

// load parses the texts of the source files whose paths contain source. It skips the others, which saves time and memory.
func load(files fs.FS, tag, source string) *texts.Language {
	// A broken file fails the tests. In a program that was built nevertheless, its texts are English.
	content, _ := fs.ReadFile(files, tag+".po")
	entries := slices.DeleteFunc(strings.Split(string(content), "\n\n"), func(entry string) bool {
		return strings.Contains(entry, "#:") && !strings.Contains(entry, source)
	})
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
func All() (all []*texts.Language) {
	for _, tag := range Tags() {
		all = append(all, byTag[tag]())
	}
	return all
}

// OfSource is All with only the texts of one source file. It is fast, and keeps nothing in memory.
func OfSource(path string) (all []*texts.Language) {
	for _, tag := range Tags() {
		all = append(all, load(files, tag, path))
	}
	return all
}
