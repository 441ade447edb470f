package subtitle

import (
	"path"
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"
)

// Description has the details from the name of a subtitle file, such as its language.
type Description struct {
	Language string // as in "pt-BR"; "" = unknown
	Label    string // as in "English (forced)"; "" = the name says nothing
	Forced   bool   // true = the file has only the lines that are not in the film's language
}

// Describe reads the words that the name of a subtitle file has after the name of its film: "en" and
// "forced" in "Film.en.forced.srt". If film is "", it reads the words after the first dot.
func Describe(film, name string) (d Description) {
	parts := strings.Split(strings.TrimSuffix(name, path.Ext(name)), ".")
	skip := strings.Count(strings.TrimSuffix(film, path.Ext(film)), ".") + 1
	var notes []string
	for _, part := range parts[min(skip, len(parts)):] {
		words := []string{part}
		if code, _ := Language(part); code == "" {
			words = strings.FieldsFunc(part, func(r rune) bool { return strings.ContainsRune("-_ ()[]", r) })
		}
		for _, word := range words {
			code, label := Language(word)
			flag := slices.Contains([]string{"sdh", "cc", "sub", "hi"}, strings.ToLower(word)) && (d.Language != "" || len(word) > 2)
			if code != "" && !flag && (d.Language == "" || film == "") {
				d.Language, d.Label = code, label
				continue
			}
			notes, d.Forced = append(notes, word), d.Forced || strings.EqualFold(word, "forced")
		}
	}
	if note := strings.Join(notes, ", "); d.Label == "" {
		d.Label = note
	} else if note != "" {
		d.Label += " (" + note + ")"
	}
	return d
}

// otherCodes has codes that people use for languages, and that a standard lacks or uses for another one.
var otherCodes = map[string]string{"chs": "zh-Hans", "cht": "zh-Hant", "pob": "pt-BR", "pb": "pt-BR", "jap": "ja", "esp": "es", "ger": "de", "fre": "fr", "dut": "nl", "chi": "zh", "cze": "cs", "gre": "el", "rum": "ro", "per": "fa", "slo": "sk", "ice": "is", "alb": "sq", "may": "ms", "mac": "mk", "baq": "eu"}

// codesByName has the code of each common language, by its English name in lower case.
var codesByName = sync.OnceValue(func() map[string]string {
	codes := map[string]string{}
	for _, base := range display.Values.BaseLanguages() {
		if len(base.String()) == 2 {
			codes[strings.ToLower(display.English.Languages().Name(base))] = base.String()
		}
	}
	return codes
})

// Language returns the standard code and the English name of a language, for "de", "ger", "deu" or
// "German". Both are "" if the word names no common language.
func Language(word string) (code, name string) {
	word = strings.ToLower(word)
	for _, codes := range []map[string]string{otherCodes, codesByName()} {
		if known, ok := codes[word]; ok {
			word = known
		}
	}
	tag, err := language.Parse(word)
	base, _, _ := tag.Raw()
	if err != nil || len(base.String()) != 2 && base.String() != "fil" {
		return "", ""
	}
	return tag.String(), display.English.Tags().Name(tag)
}
