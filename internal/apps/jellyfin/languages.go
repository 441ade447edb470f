package jellyfin

import (
	"cmp"
	"context"
	"slices"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"github.com/teleplay/teleplay/internal/media/playback"
)

// An app has one language for sound and one for subtitles, with three letters and no region. It stands for the first
// language in the profile's list.

type culture struct {
	Name, DisplayName                                    string
	TwoLetterISOLanguageName, ThreeLetterISOLanguageName string
	ThreeLetterISOLanguageNames                          []string
}

func listCultures(ctx context.Context, q *request) (any, error) {
	own, err := q.Library().Languages(ctx, q.Viewer)
	return cultures(own), err
}

// cultures returns the languages of ISO 639-1 and those of TelePlay's menu. They include the profile's own, because an
// app would save "any language" in place of one that its menu lacks.
func cultures(own playback.Languages) (all []culture) {
	codes := own.Offered()
	for _, base := range display.Values.BaseLanguages() {
		if code := base.String(); len(code) == 2 && playback.LanguageCode(base.ISO3()) == code {
			codes = append(codes, code)
		}
	}
	for _, code := range codes {
		base := baseLanguage(code)
		name := playback.LanguageName(base.String())
		all = append(all, culture{name, name, base.String(), base.ISO3(), []string{base.ISO3()}})
	}
	order := func(a, b culture) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ThreeLetterISOLanguageName, b.ThreeLetterISOLanguageName))
	}
	slices.SortFunc(all, order)
	return slices.CompactFunc(all, func(a, b culture) bool { return order(a, b) == 0 })
}

func baseLanguage(code string) language.Base {
	base, _ := language.Make(code).Base()
	return base
}

// firstLanguage returns "" for an empty list. Apps show that as "any language".
func firstLanguage(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return baseLanguage(list[0]).ISO3()
}

// withFirstLanguage returns a list after an app has saved a language. If the list has this language with a region, the
// region stays. A full list loses its last language, and "any language" empties the list.
func withFirstLanguage(list []string, saved string) ([]string, error) {
	switch saved {
	case firstLanguage(list):
		return list, nil
	case "":
		return nil, nil
	}
	code := playback.LanguageCode(saved)
	if code == "" {
		return nil, badRequest("%.40q is no language. Use a code such as eng or deu.", saved)
	}
	if i := slices.IndexFunc(list, func(own string) bool { return own == code || baseLanguage(own).String() == code }); i >= 0 {
		return slices.Concat(list[i:i+1], list[:i], list[i+1:]), nil
	}
	return append([]string{code}, list[:min(len(list), playback.MaxLanguages-1)]...), nil
}
