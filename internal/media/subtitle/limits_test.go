package subtitle

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"
)

const (
	srtTimes = "00:00:01,000 --> 00:00:02,000\n"
	assTimes = "Dialogue: 0,0:00:01.00,0:00:02.00,A,,0,0,0,,"
)

func TestLimitsKeepOtherCues(t *testing.T) {
	const next, want = "00:00:03,000 --> 00:00:04,000\nNext\n", "\n00:00:03.000 --> 00:00:04.000\nNext\n"
	for name, c := range map[string][2]string{
		"a long line":     {srtTimes + strings.Repeat("x", 9000) + "\n\n2\n" + next, ""},
		"many lines":      {srtTimes + strings.Repeat("x\n", 4500) + "\n2\n" + next, ""},
		"a long dialogue": {assTimes + strings.Repeat("x", 9000) + "\nDialogue: 0,0:00:03.00,0:00:04.00,A,,0,0,0,,Next", ""},
		"many tags": {srtTimes + strings.Repeat("<i>", 500) + "a<br>b\n" + next,
			"\n00:00:01.000 --> 00:00:02.000\n" + strings.Repeat("<i>", 100) + "a\nb\n"},
	} {
		if got := string(fileToVTT(t, "a.srt", []byte(c[0]))); got != "WEBVTT\n"+c[1]+want {
			t.Errorf("%s: got %.500q", name, got)
		}
	}
}

// Any mix of times, tags and their fragments gives UTF-8 whose only tags are i, b and u.
func TestRandomMarkup(t *testing.T) {
	parts := []string{srtTimes, "\n" + assTimes, "\n", "\r", "<", ">", "{", "}", `\`, `\b1`,
		`\I0`, `\N`, "/", "i", "U", "br", "font ", "&", "&lt;", "&#10;", "-->", "é", "\xff", " "}
	allowed := strings.NewReplacer("<i>", "", "</i>", "", "<b>", "", "</b>", "", "<u>", "", "</u>", "", " --> ", "")
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		file := srtTimes
		for range 40 {
			file += parts[random.IntN(len(parts))]
		}
		got := string(fileToVTT(t, "a.srt", []byte(file)))
		if !utf8.ValidString(got) || strings.Count(got, "-->") != strings.Count(got, "\n\n") || strings.ContainsAny(allowed.Replace(got), "<>") {
			t.Fatalf("%q became %q", file, got)
		}
	}
}
