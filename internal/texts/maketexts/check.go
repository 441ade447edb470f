package main

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/language"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/extract"
	"github.com/teleplay/teleplay/internal/texts/po"
)

// telegramLimits has the most characters that Telegram accepts for the texts of a context.
var telegramLimits = map[string]int{"bot command": 256}

func tagOf(name string) string { return strings.TrimSuffix(filepath.Base(name), ".po") }

// checkFile lists the missing translations of a file, and returns an error with a line for each wrong one.
func checkFile(name string, file, template po.File, out io.Writer) error {
	rules, translations, translated := rulesOf(name), byKey(file.Entries), 0
	var problems []error
	if err := checkHeader(tagOf(name), file, rules); err != nil {
		problems = append(problems, fmt.Errorf("%s: %w", name, err))
	}
	for _, english := range template.Entries {
		e := translations[english.Key()]
		if !e.Translated() {
			fmt.Fprintf(out, "%s:%d: missing: %q\n", name, max(e.Line, 1), english.ID)
		} else if err := checkEntry(english, e.Forms, rules); err != nil {
			problems = append(problems, fmt.Errorf("%s:%d: %q: %w", name, e.Line, e.ID, err))
		} else {
			translated++
		}
	}
	fmt.Fprintf(out, "%s: %d of %d texts are translated\n", name, translated, len(template.Entries))
	return errors.Join(problems...)
}

func checkHeader(tag string, file po.File, rules pluralRules) error {
	base, _ := language.Make(tag).Base()
	declared, _ := language.Make(file.Field("Language")).Base() // tools write zh_CN or zh_Hans for zh
	switch direction := file.Field("X-Direction"); {
	case base.String() != tag || tag == "en":
		return errors.New("the file must be named after the code of a language other than English, without a region, such as pt.po")
	case declared != base:
		return fmt.Errorf(`the header needs "Language: %s"`, tag)
	case file.Field("X-Language-Name") == "":
		return errors.New("the header needs X-Language-Name, with the name that the language has for itself")
	case direction != "ltr" && direction != "rtl":
		return errors.New(`the header needs "X-Direction: ltr" or "X-Direction: rtl"`)
	}
	return rules.checkHeader(file.Field("Plural-Forms"))
}

func checkEntry(english po.Entry, forms []string, rules pluralRules) error {
	if want := rules.formsOf(english); len(forms) != want {
		return fmt.Errorf("the number of forms is %d, and must be %d", len(forms), want)
	}
	for i, form := range forms {
		want, got := extract.Placeholders(english.ID), extract.Placeholders(form)
		if english.Plural != "" && len(rules[i]) == 1 { // the form can say its only number in words
			got = extract.Placeholders(form + "{count}")
		}
		switch limit := telegramLimits[english.Context]; {
		case strings.TrimSpace(form) == "":
			return errors.New("the translation has only spaces")
		case !slices.Equal(got, want):
			return fmt.Errorf("%q has the placeholders %v, and needs %v", form, extract.Placeholders(form), want)
		case otherBraces(form) != otherBraces(english.ID):
			return fmt.Errorf("%q differs in braces that belong to no placeholder", form)
		case !slices.Equal(commandsIn(form), commandsIn(english.ID)):
			return fmt.Errorf("%q has the commands %v, and needs %v, which no letter may touch", form, commandsIn(form), commandsIn(english.ID))
		case strings.HasPrefix(form, "\n") != strings.HasPrefix(english.ID, "\n"), strings.HasSuffix(form, "\n") != strings.HasSuffix(english.ID, "\n"):
			return fmt.Errorf("%q differs in a line break at its beginning or end", form)
		case limit > 0 && utf8.RuneCountInString(form) > limit:
			return fmt.Errorf("the translation is too long: Telegram accepts %d characters", limit)
		}
	}
	return nil
}

func otherBraces(text string) int {
	text = texts.Placeholder.ReplaceAllString(text, "")
	return strings.Count(text, "{") + strings.Count(text, "}")
}

// command matches "/start", but not "and/or", "{size}/s" or an address. Telegram finds no command that touches a letter.
var command = regexp.MustCompile(`(?:^|[^\pL\pM\pN_/}])(/[A-Za-z][\pL\pN_]*)`)

func commandsIn(text string) (commands []string) {
	for _, found := range command.FindAllStringSubmatch(text, -1) {
		commands = append(commands, found[1])
	}
	slices.Sort(commands)
	return slices.Compact(commands)
}
