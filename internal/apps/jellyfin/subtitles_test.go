package jellyfin

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/subtitle"
)

// checkCues checks that reading and writing changes nothing in what package subtitle makes of a file.
func checkCues(t *testing.T, file string) {
	vtt := subtitle.ToVTT("a.srt", []byte(file))
	w := subtitleWriter{format: subtitleFormats["vtt"]}
	if got := w.write([]byte(w.format.head), vtt, 0); string(got) != string(vtt) {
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

func TestCueInTwoWindowsIsWrittenOnce(t *testing.T) {
	const long = "WEBVTT\n\n00:00:58.000 --> 00:01:02.000\nlong\n"
	w := subtitleWriter{format: subtitleFormats["srt"]}
	got := w.write(w.write(nil, []byte(long), 0), []byte(long+"\n00:01:00.000 --> 00:01:01.000\nnext\n"), time.Minute)
	if want := "1\n00:00:58,000 --> 00:01:02,000\nlong\n\n2\n00:01:00,000 --> 00:01:01,000\nnext\n\n"; string(got) != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
