package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/texts/extract"
	"github.com/teleplay/teleplay/internal/texts/po"
)

const repository = "../../.."

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// staleTexts compares the template with the sources. Its order and its line breaks do not count.
func staleTexts(t *testing.T, root string) string {
	t.Helper()
	current, err := extract.Texts(os.DirFS(root))
	must(t, err)
	template, err := readFile(filepath.Join(root, languagesFolder, templateName))
	must(t, err)
	describe := func(entries []po.Entry) map[string]string {
		all := map[string]string{}
		for _, e := range entries {
			all[e.Key()] = e.Plural + " | " + strings.Join(e.Notes, " ") + " | " + strings.Join(e.Sources, " ")
		}
		return all
	}
	return cmp.Diff(describe(template.Entries), describe(current))
}

func TestTemplateIsCurrent(t *testing.T) {
	if diff := staleTexts(t, repository); diff != "" {
		t.Errorf("the template (-) differs from the sources (+): run \"make texts\"\n%.4000s", diff)
	}
}

func TestTranslationsAreValid(t *testing.T) {
	names, _ := filepath.Glob(filepath.Join(repository, languagesFolder, "*.po"))
	if len(names) == 0 {
		t.Fatal("found no language")
	}
	var missing strings.Builder
	must(t, run(repository, names, &missing))
	t.Log(missing.String())
}

const (
	sampleCode = `t('Hello {name}!', { name }); plural(n, '{count} film', '{count} films'); t('Send /start.'); tIn('bot command', 'Help')`
	russian    = `msgid ""
msgstr "Language: ru\nX-Language-Name: Русский\nX-Direction: ltr\n"
"Plural-Forms: nplurals=3; plural=(n%10==1 && n%100!=11 ? 0 : n%10>=2 && "
"n%10<=4 && (n%100<12 || n%100>14) ? 1 : 2);\n"

# informal
msgid "Hello {name}!"
msgstr "Привет, {name}!"

msgid "{count} film"
msgid_plural "{count} films"
msgstr[0] "{count} фильм"
msgstr[1] "{count} фильма"
msgstr[2] "{count} фильмов"

msgid "Send /start."
msgstr "Отправьте /start."

msgctxt "bot command"
msgid "Help"
msgstr "Помощь"
`
)

// sample returns a small repository, and the path of its only language.
func sample(t *testing.T, name, content string) (root, path string) {
	root = t.TempDir()
	must(t, os.CopyFS(root, fstest.MapFS{"web/src/a.ts": {Data: []byte(sampleCode)}, languagesFolder + "/" + name: {Data: []byte(content)}}))
	return root, filepath.Join(root, languagesFolder, name)
}

func contentOf(t *testing.T, path string) string {
	content, err := os.ReadFile(path)
	must(t, err)
	return string(content)
}

func TestEachMistakeFails(t *testing.T) {
	for _, row := range [][3]string{
		{"Привет, {name}", "Привет", `"Hello {name}!": "Привет!" has the placeholders [], and needs [{name}]`},
		{"Привет, {name}", "{Name}", "has the placeholders [{Name}]"},
		{"Привет", "{title}", "has the placeholders [{name} {title}]"},
		{"Привет", "{имя}", "braces"},
		{`"{count} фильм"`, `"один фильм"`, "needs [{count}]"},
		{`msgstr[2] "{count} фильмов"`, "", "forms is 2, and must be 3"},
		{`фильмов"`, "фильмов\"\nmsgstr[3] \"{count}\"", "forms is 4"},
		{"Отправьте /start", "Отправьте /старт", "needs [/start]"},
		{"Отправьте /start", "发送/start", "needs [/start]"},
		{"Отправьте /start", "/start命令", "needs [/start]"},
		{"Помощь", "/help", "has the commands [/help]"},
		{"Помощь", strings.Repeat("я", 257), "256 characters"},
		{"Помощь", " ", "only spaces"},
		{"Помощь", `Помощь\n`, "line break"},
		{"Помощь", `"Помощь"`, "line 21"},
		{"nplurals=3", "nplurals=4", "nplurals=3"},
		{"n%10==1 && n%100!=11", "n==1", "form 2 for the number 21, but CLDR gives form 0"},
		{"n%10==1", "n%0==1", "not valid"},
		{": 2)", ": 2", "not valid"},
		{"Language: ru", "Language: uk", "Language: ru"},
		{"Русский", "", "X-Language-Name"},
		{"ltr", "left", "X-Direction"},
	} {
		root, path := sample(t, "ru.po", strings.Replace(russian, row[0], row[1], 1))
		for _, names := range [][]string{nil, {path}} {
			if err := run(root, names, io.Discard); err == nil || !strings.HasPrefix(err.Error(), path) || !strings.Contains(err.Error(), row[2]) {
				t.Errorf("%s for %s: got the error %v, want the file and %s", row[1], row[0], err, row[2])
			}
		}
	}
	for _, name := range []string{"ru_RU.po", "russian.po", "rus.po", "en.po"} {
		root, _ := sample(t, name, russian)
		if err := run(root, nil, io.Discard); err == nil || !strings.Contains(err.Error(), "must be named") {
			t.Errorf("%s: got the error %v", name, err)
		}
	}
}

func TestOnlyAFormForOneNumberMayLackTheCount(t *testing.T) {
	for name, want := range map[string]string{"ar.po": "yyynnn", "es.po": "yn", "hi.po": "nn", "ru.po": "nnn", "zh.po": "n"} {
		rules, got := rulesOf(name), ""
		for i := range len(rules) {
			forms := strings.Fields(strings.Repeat("{count} ", len(rules)))
			forms[i] = "word"
			got += map[bool]string{true: "y", false: "n"}[checkEntry(po.Entry{ID: "{count} film", Plural: "{count} films"}, forms, rules) == nil]
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestUpdate(t *testing.T) {
	root, path := sample(t, "ru.po", "\ufeff"+strings.ReplaceAll(strings.Replace(russian, "Помощь", strings.Repeat("я", 256), 1), "\n", "\r\n"))
	update := func(want ...string) {
		t.Helper()
		var out strings.Builder
		must(t, run(root, nil, &out))
		first := contentOf(t, path)
		for _, want := range want {
			if !strings.Contains(out.String()+first, want) {
				t.Errorf("want %s in:\n%s%s", want, &out, first)
			}
		}
		must(t, run(root, nil, io.Discard))
		if diff := cmp.Diff(first, contentOf(t, path)) + staleTexts(t, root); diff != "" {
			t.Errorf("one run was not enough:\n%s", diff)
		}
	}
	update("4 of 4", "# informal\n#, python-brace-format\nmsgid \"Hello {name}!\"\nmsgstr \"Привет, {name}!\"\n")

	code, before := filepath.Join(root, "web/src/a.ts"), contentOf(t, path)
	must(t, os.WriteFile(code, []byte("t(greeting)"), 0o644))
	if run(root, nil, io.Discard) == nil || contentOf(t, path) != before {
		t.Error("a wrong call must fail, and remove no translation")
	}

	must(t, os.WriteFile(code, []byte(strings.NewReplacer("films", "movies", "Send", "Press").Replace(sampleCode)), 0o644))
	if staleTexts(t, root) == "" {
		t.Error("the template counts as current after a text has changed")
	}
	update("2 of 4", `missing: "Press /start."`, `missing: "{count} film"`, "#, fuzzy, python-brace-format", "фильмов", `no source has it: "Send /start."`)
}

func TestMovedCodeChangesOnlyTheTemplate(t *testing.T) {
	root, path := sample(t, "ru.po", russian)
	must(t, run(root, nil, io.Discard))
	before := contentOf(t, path)
	must(t, os.Rename(filepath.Join(root, "web/src/a.ts"), filepath.Join(root, "web/src/b.ts")))
	must(t, run(root, nil, io.Discard))
	if diff := cmp.Diff(before, contentOf(t, path)) + staleTexts(t, root); diff != "" {
		t.Errorf("the translations have changed, or the template has not:\n%s", diff)
	}
}

func TestNewLanguageFromTemplate(t *testing.T) {
	root, _ := sample(t, "ru.po", russian)
	must(t, run(root, nil, io.Discard))
	header := strings.NewReplacer("Language:", "Language: ja_JP", "Name:", "Name: 日本語", "INTEGER", "1", "EXPRESSION", "0")
	path := filepath.Join(root, languagesFolder, "ja.po")
	must(t, os.WriteFile(path, []byte(header.Replace(contentOf(t, filepath.Join(root, languagesFolder, templateName)))), 0o644))
	must(t, run(root, nil, io.Discard))
	if content := contentOf(t, path); !strings.Contains(content, "msgstr[0]") || strings.Contains(content, "msgstr[1]") {
		t.Errorf("want one form for each plural:\n%s", content)
	}
}

func FuzzPluralFormula(f *testing.F) {
	f.Add("!(n%100==1 && n<2) ? 1 : 0")
	rules := rulesOf("es.po")
	f.Fuzz(func(t *testing.T, formula string) {
		if rules.checkHeader("nplurals=2; plural="+formula) == nil && !strings.Contains(formula, "n") {
			t.Errorf("the constant %q passes for two forms", formula)
		}
	})
}
