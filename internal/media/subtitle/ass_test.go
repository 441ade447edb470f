package subtitle

import (
	"fmt"
	"strings"
	"testing"
)

// dialogues returns a line for each of the texts, which "|" separates. All begin with the same codes.
func dialogues(start, end int, style, effect, codes, texts string) (lines string) {
	for text := range strings.SplitSeq(texts, "|") {
		lines += fmt.Sprintf("Dialogue: 0,0:00:%02d.00,0:00:%02d.00,%s,,0,0,0,%s,%s%s\n", start, end, style, effect, codes, text)
	}
	return lines
}

func TestASSAsPlainText(t *testing.T) {
	spoken := func(texts string) string { return dialogues(1, 2, "Default", "", "", texts) }
	song := func(texts string) string { return dialogues(1, 2, "Song", "fx", `{\pos(4,8)}`, texts) }
	sign := func(start int, texts string) string {
		return dialogues(start, start+1, "Sign", "", `{\move(1,2,3,4)}`, texts)
	}
	short := strings.NewReplacer("WEBVTT\n\n", "", "00:00:0", "", ".000", "", " --> ", "-", "\n\n", "|", "\n", " ")
	for name, c := range map[string][2]string{
		"a gradient":               {spoken(`E{*\c&H202020&}xit`), "1-2 Exit"},
		"a comment before codes":   {spoken(`{Made by a tool \an2\pos(40,80)}Sea|{=3\an8\i1}Sky`), "1-2 Sea|1-2 line:0 <i>Sky"},
		"a comment with two lines": {spoken(`Go home.{was: Leave,\Nnow}`), "1-2 Go home."},
		"a brace too many":         {spoken(`{\bord2{\blur1}Sea`), "1-2 Sea"},
		"braces as text":           {spoken(`\{a\} {b`), "1-2 {a} {b"},
		"text after a drawing":     {spoken(`{\p1}m 0 0 l 9 9{\p0}Sea`), "1-2 Sea"},
		"layers":                   {spoken(`{\bord4}Harbour|Hello|{\bord0\b1}Har{\c&H10&}bour `), "1-2 Harbour|1-2 Hello"},
		"layers with other times":  {dialogues(1, 3, "A", "", "", "Sea") + dialogues(2, 4, "B", "", "", "Sea"), "1-4 Sea"},
		"frames":                   {sign(1, "Ship") + sign(2, "Ship") + sign(5, "Ship"), "1-3 Ship|5-6 Ship"},
		"said twice":               {spoken("No") + dialogues(2, 3, "Default", "", "", "No"), "1-2 No|2-3 No"},
		"a song in letters":        {song("u|m|i") + spoken(`I|{\pos(1,2)}No`), "1-2 I|1-2 No"},
		"a song in words":          {song("over|the|water|A whole line"), "1-2 A whole line"},
		"a song of one word":       {song("Goodbye|Goodbye"), "1-2 Goodbye"},
		"a sign in letters":        {sign(1, "H|o|t|e|l|Harbour|No!"), "1-2 Harbour|1-2 No!"},
		"short signs":              {sign(1, "A|B") + sign(2, "C|D"), "1-2 A|1-2 B|2-3 C|2-3 D"},
		"too many signs":           {sign(1, "Tea|Egg|Ham|Jam|Pie|Cod|Eel") + spoken("Hi"), "1-2 Tea|1-2 Egg|1-2 Ham|1-2 Jam|1-2 Pie|1-2 Cod|1-2 Hi"},
		"braces in SubRip":         {srtTimes + `{sighs} {*} {C:\films}`, `1-2 {sighs} {*} {C:\films}`},
		"codes left in SubRip":     {srtTimes + `E{*\c&H20&}xit` + "\n" + srtTimes + `{\bord0}Exit`, "1-2 Exit"},
	} {
		if got := short.Replace(strings.TrimSpace(string(fileToVTT(t, "a.ass", []byte(c[0]))))); got != c[1] {
			t.Errorf("%s: got %q, want %q", name, got, c[1])
		}
	}
}

func TestCuesInASSFollowTheSameRules(t *testing.T) {
	if got := string(CuesToVTT([]Cue{{1000, 3000, []byte(`{a\bord4}Hi\Nthere`), true}, {1000, 3000, []byte(`Hi\Nthere`), true}})); got != hi {
		t.Errorf("got %q, want %q", got, hi)
	}
}
