package subtitle

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// In these tests, « and » stand for the marks of both directions.
var withMarks = strings.NewReplacer("«", rightMark, "»", leftMark)

const assHead = "Style: A,Arial,20\n"

func TestLinesFromTheRight(t *testing.T) {
	const first, last = ".חכי לי/.אני כאן/", "חכי לי./אני כאן./" // they show the habit of a track
	for name, c := range map[string]struct{ habit, line, want string }{
		"a right line":               {last, "- أين القارب؟ لقد غادر.", "- أين القارب؟ لقد غادر."},
		"dots before a right line":   {last, "...ואז", "...ואז"},
		"a Latin word first":         {last, "OK, אני בא!", "«OK, אני בא!"},
		"a Latin line":               {last, "Hello, sea!", "Hello, sea!"},
		"a stop first":               {first, ".את חייבת לחכות לי", "«את חייבת לחכות לי.«"},
		"a sign and a space":         {first, "! انتبه", "«انتبه !«"},
		"two signs and a dash":       {first, "!?מה -", "«- מה?!«"},
		"dots first":                 {first, "...ואז", "«ואז...«"},
		"quotes and brackets":        {first, `."(אמר (בשקט`, `«אמר (בשקט)".«`},
		"an Arabic question":         {first, "أين القارب؟", "أين القارب؟"},
		"a right line among others":  {first, "אני בא.", "אני בא."},
		"parts from the left":        {first, "!אני בא ,OK", "»!אני בא ,OK"},
		"a number from the left":     {first, ".5 יש לי", "».5 יש לי"},
		"the author's marks":         {first, "\u202b.אני בא", "\u202b.אני בא"},
		"a track from the left":      {"We say it./So do they./", "It is שלום, is it not?", "It is שלום, is it not?"},
		"a quotation in such tracks": {"We say it./So do they./", ".שלום", ".שלום"},
	} {
		lines := strings.Split(c.habit+c.line, "/")
		for format, got := range map[string][]byte{
			"\n%\n":                 Convert(srtTimes+strings.Join(lines, "\n"), Options{}),
			"\n<i>%</i>\n":          Convert(assTimes+strings.Join(lines[:2], `\N`)+`\N{\i1}`+c.line+`{\i0}`, Options{}),
			`\N{\c&HFF&}%{}` + "\n": Convert(assHead+assTimes+strings.Join(lines[:2], `\N`)+`\N{\c&HFF&}`+c.line+"{}", Options{Styled: true}),
		} {
			if want := strings.Replace(format, "%", withMarks.Replace(c.want), 1); !strings.HasSuffix(string(got), want) {
				t.Errorf("%s: got %q, want %q at its end", name, got, want)
			}
		}
	}
}

func TestSignsDoNotCrossCodes(t *testing.T) {
	for _, line := range []string{`.אני {\i1}בא`, `.אני \{בא`} {
		got := string(Convert(assHead+assTimes+line, Options{Styled: true}))
		if !strings.HasSuffix(got, ",,"+leftMark+line+"\n") {
			t.Errorf("%q became %q", line, got)
		}
	}
}

// checkMending checks that mending only adds marks and moves signs.
func checkMending(t *testing.T, text string) {
	letters := func(s string) []rune {
		list := []rune(strings.NewReplacer(rightMark, "", leftMark, "", ")", "(", "]", "[", "»", "«").Replace(s))
		slices.Sort(list)
		return list
	}
	text = strings.ToValidUTF8(strings.ReplaceAll(text, "\n", ""), "")
	for _, body := range []string{"WEBVTT\n\n" + srtTimes + strings.ReplaceAll(text, `\N`, "\n") + "\n", assTimes + text + "\n"} {
		var d Direction
		got := string(d.Mend([]byte(body)))
		if !utf8.ValidString(got) || !slices.Equal(letters(got), letters(body)) || strings.Count(got, `\N`) != strings.Count(body, `\N`) {
			t.Fatalf("%q became %q", body, got)
		}
	}
}

func TestMendingLosesNothing(t *testing.T) {
	parts := []string{"של", "ום", "قا", "a", "N", "5", ".", "!", "-", " ", "(", ")", "{", "}", `\`, `\N`, `\N.`, "<i>", rightMark}
	random := rand.New(rand.NewPCG(3, 4))
	for range 2000 {
		text := ""
		for range 12 {
			text += parts[random.IntN(len(parts))]
		}
		checkMending(t, text)
	}
}

func FuzzMend(f *testing.F) {
	f.Add(`{\i1}.אני בא\N!OK, אני`)
	f.Fuzz(checkMending)
}
