package texts

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/feature/plural"
	"golang.org/x/text/language"
	"golang.org/x/text/message"
	"golang.org/x/text/unicode/bidi"
)

// Options describe a language.
type Options struct {
	Tag         string // such as "ru"
	Name        string // in the language itself
	RightToLeft bool
	// Translations has one form for each key, or all forms of a plural. A missing text appears in English.
	Translations map[string][]string
}

// Language translates messages. nil is English. All methods are safe for concurrent use.
type Language struct {
	o       Options
	tag     language.Tag
	forms   []plural.Form // those of the numbers 0 to 199, in CLDR's order
	numbers *message.Printer
}

// NewLanguage returns a language with CLDR's rules for its plurals and numbers.
func NewLanguage(o Options) *Language {
	l := &Language{o: o, tag: language.Make(o.Tag), numbers: message.NewPrinter(language.Make(o.Tag + "-u-nu-latn"))}
	used := map[plural.Form]bool{}
	for n := range int64(200) {
		used[l.category(n)] = true
	}
	for _, form := range []plural.Form{plural.Zero, plural.One, plural.Two, plural.Few, plural.Many, plural.Other} {
		if used[form] {
			l.forms = append(l.forms, form)
		}
	}
	return l
}

// Tag returns the language's code, such as "ru" or "en".
func (l *Language) Tag() string {
	if l == nil {
		return "en"
	}
	return l.o.Tag
}

// Name returns what the language calls itself.
func (l *Language) Name() string {
	if l == nil {
		return "English"
	}
	return l.o.Name
}

// RightToLeft reports whether the language is written from right to left.
func (l *Language) RightToLeft() bool { return l != nil && l.o.RightToLeft }

// Has reports whether l has a translation of m. English has none.
func (l *Language) Has(m Message) bool { return l != nil && len(l.o.Translations[m.key]) > 0 }

// Text returns m in this language, or in English if it has no translation.
func (l *Language) Text(m Message) string {
	if !l.Has(m) {
		return m.String()
	}
	forms := l.o.Translations[m.key]
	return m.fill(forms[min(l.PluralForm(m.count()), len(forms)-1)], l)
}

// T is short for Text of New.
func (l *Language) T(text string, values ...Values) string { return l.Text(New(text, values...)) }

// TIn is short for Text of NewIn.
func (l *Language) TIn(context, text string, values ...Values) string {
	return l.Text(NewIn(context, text, values...))
}

// Plural is short for Text of Plural.
func (l *Language) Plural(count int, one, other string, values ...Values) string {
	return l.Text(Plural(count, one, other, values...))
}

// PluralForm returns the index of the form that a count needs. l must not be nil.
func (l *Language) PluralForm(count int64) int {
	if i := slices.Index(l.forms, l.category(count)); i >= 0 {
		return i
	}
	return len(l.forms) - 1
}

func (l *Language) category(count int64) plural.Form {
	// The rules look only at the last digits, and at whether there are more. So the number also fits into 32 bits.
	const limit = 10_000_000
	n := int(max(count%limit, -(count % limit)))
	if count/limit != 0 {
		n += limit
	}
	return plural.Cardinal.MatchPlural(l.tag, n, 0, 0, 0, 0)
}

// Isolate marks a name or a title, if its direction could disturb the text around it. English is never marked.
func (l *Language) Isolate(text string) string {
	disturbs := func(r rune) bool { return IsRightToLeft(r) || unicode.Is(unicode.Bidi_Control, r) }
	if l == nil || text == "" || (!l.o.RightToLeft && !strings.ContainsFunc(text, disturbs)) {
		return text
	}
	// The text must neither end its isolate, as the end of a paragraph does too, nor leave another one open.
	open := 0
	text = strings.Map(func(r rune) rune {
		switch properties, _ := bidi.LookupRune(r); properties.Class() {
		case bidi.B:
			return ' '
		case bidi.LRI, bidi.RLI, bidi.FSI:
			open++
		case bidi.PDI:
			if open == 0 {
				return -1
			}
			open--
		}
		return r
	}, text)
	return "\u2068" + text + strings.Repeat("\u2069", open+1)
}

// IsRightToLeft reports whether a character makes its text run from right to left.
func IsRightToLeft(r rune) bool {
	properties, _ := bidi.LookupRune(r)
	class := properties.Class()
	return class == bidi.R || class == bidi.AL || class == bidi.RLO || class == bidi.RLE
}
