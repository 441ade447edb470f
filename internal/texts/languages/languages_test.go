package languages

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestFor(t *testing.T) {
	for tags, want := range map[string]string{
		"": "en", "RU": "ru", "es-MX": "es", "zh_TW": "zh", "zh-hans-raw": "zh", "in": "id", "und": "en", "*": "en",
		",ar": "ar", "tlh,hi,ru": "hi", "en-GB,ru": "en",
	} {
		if got := For(strings.Split(tags, ",")...).Tag(); got != want {
			t.Errorf("%q: got %s, want %s", tags, got, want)
		}
	}
	if For("ru").Name() != "Русский" || For("ru").RightToLeft() || !For("ar").RightToLeft() {
		t.Error("a name or a direction differs from the header of its file")
	}
}

func TestUnfinishedTranslationsAreEnglish(t *testing.T) {
	all := loaders(fstest.MapFS{"fr.po": {Data: []byte("broken")}, "de.po": {Data: []byte(`
msgid "Yes"
msgstr "Ja"
#, fuzzy
msgid "No"
msgstr "Nie"
msgid "Stop"
msgstr ""
msgid "{count} day"
msgid_plural "{count} days"
msgstr[0] "{count} Tag"
msgstr[1] ""`)}}, "")
	for tag, want := range map[string]string{"de": "Ja No Stop 2 days", "fr": "Yes No Stop 2 days"} {
		l := all[tag]()
		if got := strings.Join([]string{l.T("Yes"), l.T("No"), l.T("Stop"), l.Plural(2, "{count} day", "{count} days")}, " "); got != want {
			t.Errorf("%s: got %q, want %q", tag, got, want)
		}
	}
}

func TestTextsOfTheAppsAreLeftOut(t *testing.T) {
	const template = `
#: android/Login.kt
#: bot/login.go
msgid "Yes"
msgstr ""

#: web/login.ts
msgctxt "answer"
msgid "Yes"
msgstr ""

#: web/login.ts
msgid "Not now"
msgstr ""

#: web/login.ts
msgid "No"
msgstr ""

#: bot/login.go
msgid "Stop"
msgstr ""`
	l := loaders(fstest.MapFS{"de.po": {Data: []byte(`
msgid "Yes"
msgstr "Ja"

# An editor has wrapped this text.
msgid ""
"Not "
"now"
msgstr "Nicht jetzt"

# No empty line follows this text.
msgid "No"
msgstr "Nein"
msgid "Stop"
msgstr "Halt"`)}}, template)["de"]()
	if got, want := l.T("Yes")+", "+l.T("Not now")+", "+l.T("Stop"), "Ja, Not now, Halt"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOfSource(t *testing.T) {
	for _, l := range OfSource("bot/trash.go") {
		if l.T("Cancel") == "Cancel" || l.T("Downloads") != "Downloads" {
			t.Errorf("%s has %q and %q, want only the first translated", l.Tag(), l.T("Cancel"), l.T("Downloads"))
		}
	}
}
