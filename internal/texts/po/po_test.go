package po_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/teleplay/teleplay/internal/texts/po"
)

const saved = `msgid ""
msgstr ""
"Language: "
"ru\n"

#, fuzzy
#~| msgid "Older"
#~ msgid "Old"
#~ msgstr "Старый"

# checked
#. A verb.
#: a.go b.ts
#: c.kt
msgctxt "button"
msgid ""
"Play "
  "\"it\""
msgstr	"Смотреть"
msgid "Stop"
msgstr ""
#, fuzzy,python-brace-format
#| msgid "{count} movie"
msgid "{count} film"
msgid_plural "{count} films"
msgstr[0] "a"
"[b]"
msgstr[1] "c"`

var withoutLines = cmpopts.IgnoreFields(po.Entry{}, "Line")

func TestFilesAsEditorsSaveThem(t *testing.T) {
	want := []po.Entry{
		{Comments: []string{"checked"}, Notes: []string{"A verb."}, Sources: []string{"a.go", "b.ts", "c.kt"},
			Context: "button", ID: `Play "it"`, Forms: []string{"Смотреть"}},
		{ID: "Stop", Forms: []string{""}},
		{Flags: []string{"fuzzy", "python-brace-format"}, Previous: []string{`msgid "{count} movie"`},
			ID: "{count} film", Plural: "{count} films", Forms: []string{"a[b]", "c"}},
	}
	for _, content := range []string{saved, "\ufeff" + strings.ReplaceAll(saved, "\n", " \r\n") + "\r\n\r\n"} {
		file, err := po.Parse(content)
		if diff := cmp.Diff(want, file.Entries, withoutLines); err != nil || diff != "" || file.Field("Language") != "ru" {
			t.Errorf("error %v, language %q, entries:\n%s", err, file.Field("Language"), diff)
		}
	}
}

func TestBrokenFiles(t *testing.T) {
	for content, want := range map[string]string{
		`"a"`:                       "line 1: want a keyword",
		"<<<<<<< HEAD":              "line 1: want a keyword",
		"\xff\xfem\x00":             "line 1: the file must be saved as UTF-8",
		`msgid "a"`:                 `line 1: the text "a" has no msgstr`,
		`msgid "a";msgstr “b”`:      "line 2: want a keyword",
		`msgid "a";msgstr "b`:       "line 2: a text must end",
		`msgid "a";msgstr "\u00e9"`: "line 2: a text must end",
		`msgid "a";msgstr[0] "b"`:   "line 2: msgstr[0] is not expected",
		`msgid "a";msgid_plural "b";msgstr[1] ""`: "line 3: msgstr[1] is not expected",
		`msgid "a";msgstr "";msgid "a";msgstr ""`: `line 4: the text "a" is already in line 1`,
	} {
		if _, err := po.Parse(strings.ReplaceAll(content, ";", "\n")); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %s", content, err, want)
		}
	}
}

func checkRoundTrip(t *testing.T, file po.File) {
	read, err := po.Parse(file.String())
	if diff := cmp.Diff(file.Entries, read.Entries, withoutLines); err != nil || diff != "" {
		t.Fatalf("error %v in:\n%s\n%s", err, file, diff)
	}
}

func TestAnyTextIsReadAsWritten(t *testing.T) {
	random, letters := rand.New(rand.NewPCG(1, 0)), []rune("n я#\"\\\n\r\t\u2068\u00a0")
	text := func() (s string) {
		for range 1 + random.IntN(6) {
			s += string(letters[random.IntN(len(letters))])
		}
		return s
	}
	for range 300 {
		checkRoundTrip(t,
			po.File{Entries: []po.Entry{{Context: text(), ID: text(), Forms: []string{text()}}, {ID: text(), Plural: text(), Forms: []string{text(), ""}}}})
	}
}

func FuzzParse(f *testing.F) {
	f.Add(saved)
	f.Fuzz(func(t *testing.T, content string) {
		if file, err := po.Parse(content); err == nil {
			checkRoundTrip(t, file)
		}
	})
}
