package charset

import (
	"path"
	"slices"
	"strings"
	"unicode"
)

// subtitleNotes are words that may follow the language in the name of a file.
var subtitleNotes = strings.Fields("forced sdh cc hi sub subs default full foreign sync synced")

// LanguageAtEnd returns the language with which the name of a file ends, or "". A word further ahead belongs to the title, as
// in The.Italian.Job.srt. language looks up one word.
func LanguageAtEnd(name string, language func(word string) (code, name string)) string {
	name = strings.ToLower(strings.TrimSuffix(name, path.Ext(name)))
	if code, _ := language(strings.TrimPrefix(path.Ext(name), ".")); strings.Contains(code, "-") { // it has a region, as in zh-TW
		return code
	}
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for _, word := range slices.Backward(words) {
		if isCounter := len(word) == 1 && unicode.IsDigit(rune(word[0])); !isCounter && !slices.Contains(subtitleNotes, word) {
			code, _ := language(word)
			return code
		}
	}
	return ""
}
