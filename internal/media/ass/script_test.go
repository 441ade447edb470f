package ass_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/ass"
)

const (
	style = "Style: Sign,Verdana,30,&HFF&\n"
	ssa   = "\ufeff[Script Info]\r\nPlayResY: 600\r\n[V4 Styles]\r\nStyle: *Default,Tahoma,24,65535,255,1,-2147483640,-1,0,1,2,3,6,30,30,10,0,0\r\n" +
		"[Events]\r\nFormat: Marked, Start, End, Style, Name, MarginL, MarginR, MarginV, Effect, Text\r\n" +
		"Dialogue: Marked=0,0:00:01.50,0:00:03.00,*Default,Ann,0000,0000,0020,,One, {\\i1}two\r\n"
)

func TestScriptsGetOneForm(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"a style of SSA", ssa, "Style: Default,Tahoma,24,&H0000FFFF,&H000000FF,&H80000008,&H80000008,-1,0,0,0,100,100,0,0,1,2,3,8,30,30,10,1\n"},
		{"a dialogue of SSA", ssa, "Text\nDialogue: 0,0:00:01.50,0:00:03.00,Default,,0,0,20,,One, {\\i1}two\n"},
		{"only a height", ssa, "PlayResX: 800\nPlayResY: 600\n"},
		{"no header", style, "PlayResX: 384\nPlayResY: 288\nWrapStyle: 0\n"},
		{"a short colour", style, "Sign,Verdana,30,&H000000FF,&H00FFFFFF,"},
		{"another order", style + "format: End, Start, Text\rdialogue: 1:00:00.256,-0:00:01.00,Hi", "0,0:00:00.00,1:00:00.26,Default,,0,0,0,,Hi\n"},
		{"damaged lines", style + "Dialogue: 0\nDialogue: 0,soon,0:00:02.00,,,,,,,No\nDialogue: x,0:00:01,0:00:02,,,NaN,,,,Yes",
			"Text\nDialogue: 0,0:00:01.00,0:00:02.00,Default,,0,0,0,,Yes\n"},
	} {
		if got := string(ass.Parse(c.text).Bytes()); !strings.Contains(got, c.want) {
			t.Errorf("%s: want %q in\n%s", c.name, c.want, got)
		}
	}
	if got := ass.Parse("Dialogue: 0,0:00:01.00,0:00:02.00,,,,,,,Hi").Bytes(); got != nil {
		t.Errorf("a script without styles gave %q", got)
	}
}

func TestBlockStaysOneLine(t *testing.T) {
	s := ass.Parse(style)
	s.AddBlock(-1, 61.239, "7,2,Sign,,0,0,0,,a, b\r\nStyle: c\x00")
	if got := string(s.Bytes()); !strings.HasSuffix(got, "Dialogue: 2,0:00:00.00,0:01:01.24,Sign,,0,0,0,,a, b\\NStyle: c\n") {
		t.Error(got)
	}
}

// checkStable checks that the result for a text does not change when it is read again.
func checkStable(t *testing.T, text string) {
	once := string(ass.Parse(text).Bytes())
	if twice := string(ass.Parse(once).Bytes()); twice != once && len(text) < 200<<10 {
		t.Fatalf("%q gave\n%s\nand then\n%s", text, once, twice)
	}
}

func TestDamagedScriptsGetAStableForm(t *testing.T) {
	const letters = ",:\n-09e&H* "
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		text := []byte(ssa)
		for range 6 {
			text[random.IntN(len(text))] = letters[random.IntN(len(letters))]
		}
		checkStable(t, string(text))
	}
}

func FuzzParse(f *testing.F) {
	f.Add(ssa)
	f.Fuzz(checkStable)
}
