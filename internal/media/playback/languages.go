package playback

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Languages are the languages that a person prefers, as BCP 47 codes, the best one first. With the zero
// value, a film plays with its default sound and subtitles.
type Languages struct {
	Audio, Subtitles []string
	Mode             SubtitleMode
	Narration, Deaf  bool         // the person prefers tracks with these purposes
	Series           SeriesChoice // for this film, or for its series
	NoSubtitles      bool         // the person has turned off this film's subtitles, also the forced ones
}

// SubtitleMode says when a person wants subtitles. Forced subtitles are shown in each mode.
type SubtitleMode string

const (
	AsMarked     SubtitleMode = "" // when the film marks some as its default
	OnlyForced   SubtitleMode = "forced"
	ForeignSound SubtitleMode = "foreign" // when the sound is in none of the languages for subtitles
	Always       SubtitleMode = "always"
)

const (
	// MaxLanguages is how many languages each list may have.
	MaxLanguages = 10
	// maxCodeSize is the length of the longest code that is read, as in RFC 5646, section 4.4.1.
	maxCodeSize = 35
)

// CleanLanguages returns a person's list with standard codes, each only once. It fails if the list is too long,
// or if a code names no language.
func CleanLanguages(codes []string) ([]string, error) {
	if len(codes) > MaxLanguages {
		return nil, wording.Fail(teleplay.ErrInvalid, "", texts.Plural(MaxLanguages, "choose at most {count} language", "choose at most {count} languages"))
	}
	clean := []string{}
	for _, given := range codes {
		code := LanguageCode(given)
		if code == "" {
			return nil, teleplay.Fail(teleplay.ErrInvalid, "", wording.Untranslated("%.40q is no language; use a code such as en, deu or pt-BR", given))
		}
		if !slices.Contains(clean, code) {
			clean = append(clean, code)
		}
	}
	return clean, nil
}

// noLanguage matches the codes for "undetermined", "several", "other", "no speech" and private use.
var noLanguage = regexp.MustCompile(`^(und|mul|mis|zxx|q[a-t][a-z])$`)

// LanguageCode returns the BCP 47 code for what a film or a person calls a language: "de" for "ger", "deu"
// and "German". It returns "" if the word names no language.
func LanguageCode(word string) string {
	if len(word) > maxCodeSize {
		return ""
	}
	common, _ := subtitle.Language(word)
	tag, err := language.Parse(cmp.Or(common, word))
	if base, _, _ := tag.Raw(); err != nil || noLanguage.MatchString(base.String()) || display.English.Languages().Name(base) == "" {
		return ""
	}
	return tag.String()
}

// LanguageName returns the English name of the language with a code, or "".
func LanguageName(code string) string {
	if code = LanguageCode(code); code == "" {
		return ""
	}
	return display.English.Tags().Name(language.Make(code))
}

// NativeName returns what the speakers of the language with a code call it, or "". They can read that in an app of any language.
func NativeName(code string) string { return display.Self.Name(language.Make(code)) }

// ThreeLetters returns the code of a language in ISO 639-2, such as "deu", or "".
func ThreeLetters(code string) string {
	if code = LanguageCode(code); code == "" {
		return ""
	}
	base, _ := language.Make(code).Base()
	return base.ISO3()
}

// distance says how well a language serves a person who has asked for another one: 0 = they are the same, 1 = they
// differ in their region, 2 = in their script. ok is false if they are different languages, or if one is unknown.
func distance(a, b string) (d int, ok bool) {
	if a, b = LanguageCode(a), LanguageCode(b); a == "" || b == "" {
		return 0, false
	}
	x, y := language.Macro.Make(a), language.Macro.Make(b) // films say "no" for "nb", and "zh" for "cmn"
	baseX, _ := x.Base()
	baseY, _ := y.Base()
	scriptX, _ := x.Script()
	scriptY, _ := y.Script()
	switch {
	case baseX != baseY:
		return 0, false
	case scriptX != scriptY:
		return 2, true
	case x != y:
		return 1, true
	}
	return 0, true
}

// IsAmong reports whether a language is one of the others, in any region and script.
func IsAmong(code string, others ...string) bool {
	return slices.ContainsFunc(others, func(other string) bool {
		_, ok := distance(code, other)
		return ok
	})
}

// commonLanguages are the languages that films most often have.
const commonLanguages = "ar bg bn ca cs da de el en es es-419 et fa fi fil fr he hi hr hu id is it ja kk kn " +
	"ko lt lv mk ml mr ms nl no pa pl pt pt-BR ro ru sk sl sq sr sv ta te th tr uk ur uz vi yue zh zh-Hant"

// Offered returns the codes that a menu offers to a person, sorted by their names: the common languages and the person's own.
func (l Languages) Offered() []string {
	names := map[string]string{}
	for _, code := range slices.Concat(strings.Fields(commonLanguages), l.Audio, l.Subtitles) {
		names[code] = LanguageName(code)
	}
	return slices.SortedFunc(maps.Keys(names), func(a, b string) int { return cmp.Or(cmp.Compare(names[a], names[b]), cmp.Compare(a, b)) })
}
