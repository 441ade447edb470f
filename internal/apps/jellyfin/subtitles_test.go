package jellyfin

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/ass"
	"github.com/teleplay/teleplay/internal/media/subtitle"
)

// checkCues checks that reading and writing changes nothing in what package subtitle makes of a file.
func checkCues(t *testing.T, file string) {
	vtt := subtitle.Convert(file, subtitle.Options{})
	w := subtitleWriter{format: subtitleFormats["vtt"]}
	if got := w.write(vtt); string(got) != string(vtt) {
		t.Fatalf("%q has become %q", vtt, got)
	}
}

func TestCuesSurviveReading(t *testing.T) {
	random, words := rand.New(rand.NewPCG(5, 6)), []string{"a", " ", "\n", "\n\n", " --> ", "<i>", "&", `{\an8}`}
	for range 500 {
		var file strings.Builder
		for range 3 {
			start := time.Duration(random.Int64N(int64(200 * time.Hour)))
			fmt.Fprintf(&file, "\n%s --> %s\n", formatTime(start, ","), formatTime(start+time.Second, ","))
			for range 6 {
				file.WriteString(words[random.IntN(len(words))])
			}
		}
		checkCues(t, file.String())
	}
}

func FuzzCues(f *testing.F) {
	f.Add("1\n00:00:01,000 --> 00:00:02,000\n{\\an8}a\nb\n")
	f.Fuzz(checkCues)
}

// checkScript checks the same for what package ass makes of a file.
func checkScript(t *testing.T, file string) {
	script := ass.Parse(plainScript + file).Bytes()
	w := subtitleWriter{format: subtitleFormats["ass"]}
	if got := w.write(script); string(got) != string(script) {
		t.Fatalf("%q has become %q", script, got)
	}
}

func TestScriptsSurviveReading(t *testing.T) {
	random, words := rand.New(rand.NewPCG(7, 8)), []string{"a", ",", "\n", dialogue, `{\pos(1,2)}`}
	for range 200 {
		start := time.Duration(random.Int64N(int64(20 * time.Hour)))
		line := fmt.Sprintf("Dialogue: 1,%s,%s,Default,,0,0,0,,", formatTime(start, "."), formatTime(start+time.Second, "."))
		for range 4 {
			line += words[random.IntN(len(words))]
		}
		checkScript(t, line)
	}
}

func FuzzScript(f *testing.F) {
	f.Add("Dialogue: 0,0:00:01.00,0:00:02.00,Default,,0,0,0,,a, b\n")
	f.Fuzz(checkScript)
}

func TestPlainTextAsScript(t *testing.T) {
	w := subtitleWriter{format: subtitleFormats["ass"]}
	got := w.write(subtitle.Convert("1\n00:00:01,996 --> 10:00:02,500\n{\\an8}<i>a</i> & {b}\n&lt;i&gt;\n", subtitle.Options{}))
	if want := plainScript + `Dialogue: 0,0:00:02.00,10:00:02.50,Default,,0,0,0,,{\an8}{\i1}a{\i0} & \{b}\N<i>` + "\n"; string(got) != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
