package skips_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/skips"
)

// filmWith returns a film whose chapters have 10 s each.
func filmWith(titles string) (f facts.Facts) {
	for title := range strings.SplitSeq(titles, "|") {
		f.Chapters = append(f.Chapters, facts.Chapter{Start: f.Duration, Title: title})
		f.Duration += 10
	}
	return f
}

func TestNamedChaptersBecomeSkips(t *testing.T) {
	for titles, want := range map[string]string{
		"Intro|Story|End Credits":                      "[{intro 0 10} {credits 20 30}]",
		"Intro|OP 2|Part A|ED - Blue Sky|Preview":      "[{intro 10 20} {credits 30 40}]",
		"01. VORSPANN |Story|Chapter 3: Abspann":       "[{intro 0 10} {credits 20 30}]",
		"Générique|Histoire|Générique":                 "[{intro 0 10} {credits 20 30}]",
		"Titles|A|B|Credits|Post-credits scene|Outro":  "[{intro 0 10} {credits 30 40} {credits 50 60}]",
		"A|B|C|Ending|Credits":                         "[{credits 30 50}]",
		"Opening the door|Chapter 1||Ed Wood|Optimism": "[]",
		"Intro": "[]",
	} {
		if got := fmt.Sprint(skips.Of(filmWith(titles), nil)); got != want {
			t.Errorf("%s gives %s, want %s", titles, got, want)
		}
	}
}

func TestChaptersWinOverFoundSkips(t *testing.T) {
	found := []skips.Skip{{Kind: skips.Intro, Start: 1, End: 8}, {Kind: skips.Credits, Start: 32, End: 40}}
	if got := fmt.Sprint(skips.Of(filmWith("A|Opening|B|C"), found)); got != "[{intro 10 20} {credits 32 40}]" {
		t.Errorf("the skips are %s", got)
	}
}

func TestLongChaptersOfTheStoryAreNoSkips(t *testing.T) {
	film := facts.Facts{Duration: 6000, Chapters: []facts.Chapter{
		{Title: "Opening"}, {Start: 700, Title: "The Storm"}, {Start: 4800, Title: "Ending"}, {Start: 5400, Title: "End Credits"},
	}}
	if got := fmt.Sprint(skips.Of(film, nil)); got != "[{credits 5400 6000}]" {
		t.Errorf("the skips are %s", got)
	}
}

func TestChaptersThatCoverMuchOfAVideoAreNoSkips(t *testing.T) {
	for _, c := range []struct {
		titles string
		times  []float64 // the start of each chapter, and then the duration
		want   string
	}{
		{"Intro|Credits", []float64{0, 40, 1420}, "[{intro 0 40}]"},
		{"A|Credits|B", []float64{0, 60, 700, 1420}, "[]"},
		{"Intro|A", []float64{0, 280, 290}, "[]"},
		{"Intro|A", []float64{0, 50, 60}, "[]"},
		{"A|Outro", []float64{0, 900, 1420}, "[]"},
		{"A|Credits", []float64{0, 5500, 7200}, "[]"},
		{"A|End Credits|B", []float64{0, 600, 1300, 7200}, "[]"},
		{"OP 1|OP 2|A", []float64{0, 250, 500, 7200}, "[]"},
		{"A|ED|Outro|Credits", []float64{0, 720, 950, 1200, 1420}, "[]"},
		{"Intro|Credits", []float64{0, 90, 180}, "[]"},
		{"A|Credits", []float64{0, 4680, 5400}, "[{credits 4680 5400}]"},
		{"A|Outro|Credits", []float64{0, 100, 1330, 1420}, "[{credits 1330 1420}]"},
		{"OP|A|ED", []float64{0, 30, 200, 290}, "[{intro 0 30} {credits 200 290}]"},
		{"Intro|A|Credits|B", []float64{0, 40, 60, 700, 0}, "[{intro 0 40}]"},
	} {
		film := filmWith(c.titles)
		for i := range film.Chapters {
			film.Chapters[i].Start, film.Duration = c.times[i], c.times[i+1]
		}
		if got := fmt.Sprint(skips.Of(film, nil)); got != c.want {
			t.Errorf("%s at %v gives %s, want %s", c.titles, c.times, got, c.want)
		}
	}
}
