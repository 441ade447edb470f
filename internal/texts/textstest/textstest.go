// Package textstest has the test language, which shows whether a text is translated.
package textstest

import (
	"regexp"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/internal/texts/po"
)

// Tag is the usual tag for English with accents.
const Tag = "en-XA"

// Language returns a language that has each text of the template as Translate writes it. Run "make texts" after you add a text.
func Language() *texts.Language { return language() }

var language = sync.OnceValue(func() *texts.Language {
	template, err := po.Parse(languages.Template)
	if err != nil {
		panic(err)
	}
	translations := map[string][]string{}
	for _, e := range template.Entries {
		forms := []string{Translate(e.ID)}
		if e.Plural != "" {
			forms = append(forms, Translate(e.Plural))
		}
		translations[e.Key()] = forms
	}
	return texts.NewLanguage(texts.Options{Tag: Tag, Name: Translate("Test"), Translations: translations})
})

const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

var (
	accented            = []rune("áƀçďéƒĝĥíĵķĺɱñóþǫŕšţúṽŵẋýžÁƁÇĎÉƑĜĤÍĴĶĹṀÑÓÞǪŔŠŢÚṼŴẊÝŽ")
	placeholderOrLetter = regexp.MustCompile(texts.Placeholder.String() + `|[A-Za-z]`)
)

// Translate gives each ASCII letter outside the placeholders an accent, and makes the text 40 % longer.
func Translate(english string) string {
	padding := strings.Repeat("ø", (utf8.RuneCountInString(english)*4+9)/10)
	return placeholderOrLetter.ReplaceAllStringFunc(english, func(match string) string {
		if len(match) > 1 {
			return match
		}
		return string(accented[strings.Index(letters, match)])
	}) + padding
}
