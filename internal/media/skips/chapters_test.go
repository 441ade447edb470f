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
		"Story|Ending|Credits":                         "[{credits 10 30}]",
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
