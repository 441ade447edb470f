package extract_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/teleplay/teleplay/internal/texts/extract"
)

const goFile, webFile, kotlinFile = "bot/a.go", "web/src/a.tsx", "android/ui/src/main/A.kt"

// collect describes the texts in some code. A ´ stands for a backquote.
func collect(path, code string) (string, error) {
	if strings.HasSuffix(path, ".go") {
		code = "package bot; func f() {" + code + "}"
	}
	entries, err := extract.Texts(fstest.MapFS{
		path:       {Data: []byte(strings.ReplaceAll(code, "´", "`"))},
		"bot/b.go": {Data: []byte(`package bot; const shared = "Sha" + "red"; func (c chat) T(text string) string { return c.l.T(text) }`)},
	})
	var all []string
	for _, e := range entries {
		all = append(all, strings.Trim(strings.Join(append([]string{e.Context, e.ID, e.Plural}, e.Notes...), "|"), "|"))
	}
	return strings.Join(all, "; "), err
}

func TestTextsAreFound(t *testing.T) {
	for _, row := range [][3]string{
		{goFile, `texts.New("A" + ´ "b"´); errors.New("no"); b.in(u).T(shared); l.TIn("verb", "Play")`, `A "b"; Shared; verb|Play`},
		{goFile, `texts.Plural(n, "{count} a {x}", "{count} b {x}", texts.Values{"x": texts.NewIn("c", "D")})`, "{count} a {x}|{count} b {x}; c|D"},
		{goFile, `const local = "{a}"; l.T(local, values)`, "{a}"},
		{goFile, "\n// Translators: A verb,\n// short.\nl.T(\"Play\")\nl.T(\"Stop\")", "Play||A verb, short.; Stop"},
		{goFile, `teleplay.Fail(k, "code", "No {id}."); teleplay.Fail(k, "", "No "+name); sqldb.MapNoRows(err, shared)`, "No {id}.; Shared"},
		{"cmd/a.go", `teleplay.Fail(k, "", "For operators"); texts.New("A")`, "A"},
		{"bot/a_test.go", `texts.New("A")`, ""},
		{webFile, `<p>It's {t('It\'s ' + "a \u00e9\n" + ´$5´)} {split(x)} {at(1)}</p>`, "It's a é\n$5"},
		{webFile, "plural(\n f(a, ')'), // it's n\n '{count} a {x}',\n /* , */ '{count} b {x}',\n { x: ´${g(´,´)}´, },\n)", "{count} a {x}|{count} b {x}"},
		{webFile, "t('{a}', { a: <b>it's {t('B')}</b> })\nt('{c}', { ...all })", "{a}; B; {c}"},
		{webFile, "// t(x)\n/** t(x)\n * t(x) */\nf('video/*', 'http://a', /* c */ t('A')) // t(x)", "A"},
		{webFile, "// Translators: One.\r\na: () =>\r\n t('A'),\r\n{/* Translators: Two. */}\n{t('B')}", "A||One.; B||Two."},
		{webFile, "function tIn(c, text) { return t(text) }", ""},
		{"web/src/a.test.tsx", "t('A')", ""},
		{kotlinFile, `"${t("\$a {b}", "b" to "${f(",")}")} " + tIn("c", "{d}", *values)`, "$a {b}; c|{d}"},
		{"android/ui/src/test/A.kt", `t("A")`, ""},
	} {
		if got, err := collect(row[0], row[1]); err != nil || got != row[2] {
			t.Errorf("%s: got %q, %v, want %q", row[1], got, err, row[2])
		}
	}
}

func TestWrongCallsFail(t *testing.T) {
	for _, row := range [][3]string{
		{goFile, `texts.New("A " + name)`, "literal"},
		{goFile, `shared := f(); l.T(shared)`, "literal"},
		{goFile, `l.TIn(context, "A")`, "literal"},
		{goFile, `l.Plural(n, "{count} a")`, "literal"},
		{goFile, `l.T("{a}")`, "needs the values [{a}], but gets []"},
		{goFile, `l.T("{a}", texts.Values{"b": 1})`, "gets [{b}]"},
		{goFile, `l.Plural(n, "one a", "{count} b")`, "both forms"},
		{goFile, `l.Plural(n, "{count} a", "{count} b"); l.Plural(n, "{count} a", "{count} c")`, `but "{count} b" in bot/a.go`},
		{webFile, "t(´A ${b}´)", "literal"},
		{webFile, "t(a ? 'A' : 'B')", "literal"},
		{webFile, "t('A'.trim())", "literal"},
		{webFile, "t('A' + b)", "literal"},
		{webFile, "t('{a}', { a, b: f(1, 2) })", "gets [{a} {b}]"},
		{kotlinFile, `t("A $b")`, "literal"},
		{kotlinFile, `t("""A""")`, "literal"},
		{kotlinFile, `t("{a}", "b" to a)`, "gets [{b}]"},
	} {
		if _, err := collect(row[0], "\n"+row[1]); err == nil || !strings.HasPrefix(err.Error(), row[0]+":2: ") || !strings.Contains(err.Error(), row[2]) {
			t.Errorf("%s: got the error %v, want its place and %s", row[1], err, row[2])
		}
	}
}

func TestAnyLiteralIsReadInAllThreeLanguages(t *testing.T) {
	random, pieces := rand.New(rand.NewPCG(1, 0)), strings.Split("a|я| |\n|\\|\"|'|`|,|(|)|]|+|//|/*|\u2068", "|")
	for range 200 {
		text := ""
		for range 1 + random.IntN(8) {
			text += pieces[random.IntN(len(pieces))]
		}
		for path, function := range map[string]string{goFile: "l.T", webFile: "t", kotlinFile: "t"} {
			if got, err := collect(path, fmt.Sprintf("%s(%q)", function, text)); err != nil || got != text {
				t.Fatalf("%s: got %q, %v, want %q", path, got, err, text)
			}
		}
	}
}

func FuzzAppFiles(f *testing.F) {
	f.Add(`"a\n" + ´${b}´, { c: [1] } /* d */)`)
	f.Fuzz(func(t *testing.T, arguments string) {
		for _, path := range []string{webFile, kotlinFile} {
			if got, _ := collect(path, "t(\"A\")\nt("+arguments); !strings.HasPrefix(got, "A") {
				t.Errorf("%s: the first text is lost: %q", path, got)
			}
		}
	})
}
