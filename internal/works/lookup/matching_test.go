package lookup_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// TestWrongMatchesOfOtherPrograms has the films that users of other media servers have reported. The wrong one ranks
// first, and is tried in its own year and in the years around that of the right one.
func TestWrongMatchesOfOtherPrograms(t *testing.T) {
	for _, c := range []struct {
		name, right string
		year        int
		wrong       string
		wrongYear   int
	}{
		{"Max", "Max", 2015, "Mad Max: Fury Road", 2015},
		{"Face", "Face", 1997, "Face/Off", 1997},
		{"Carter", "Carter", 2022, "Coach Carter", 2005},
		{"WALL·E", "WALL·E", 2008, "Walls Have Ears", 2008},
		{"Wall-E", "WALL·E", 2008, "Walls Have Ears", 2008},
		{"8½", "8½", 1963, "Interpol Code 8", 1963},
		{"8 1-2", "8½", 1963, "Interpol Code 8", 1963},
		{"Mockingjay Part 2", "Mockingjay - Part 2", 2015, "Mockingjay - Part 1", 2014},
		{"Nymphomaniac Vol II", "Nymphomaniac: Vol. II", 2013, "Nymphomaniac: Vol. I", 2013},
	} {
		run(t, c.name, func(t *testing.T, s setup) {
			for _, year := range []int{c.wrongYear, c.year - 1, c.year, c.year + 1} {
				s.TMDB = []entry{{ID: 1, Title: c.wrong, Year: year, Minutes: 100}, {ID: 2, Title: c.right, Year: c.year, Minutes: 100}}
				s.want(2, ofFile(fmt.Sprintf("%s (%d).mkv", c.name, c.year)))
				s.want(2, ofFile(fmt.Sprintf("%s (%d) 1080p BluRay.mkv", c.name, c.year)))
				s.want(2, film(c.name, 0, 100))
				s.TMDB = s.TMDB[:1]
				s.want(0, ofFile(fmt.Sprintf("%s (%d).mkv", c.name, c.year)))
				s.want(0, ofFile(fmt.Sprintf("%s.%d.1080p.BluRay.x264-GRP.mkv", strings.ReplaceAll(c.name, " ", "."), c.year)))
				s.want(0, film(c.name, 0, 100))
			}
		})
	}
}

// ofFile returns the question for a video of 100 minutes.
func ofFile(name string) details.Question {
	return details.Question{Name: works.Group([]works.File{{ID: 1, Name: name, Kind: teleplay.Video, Duration: 6000}})[0].Work, Duration: 6000}
}

func TestAnotherWorkWithTheSameTitleIsNoMatch(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		s.TMDB = []entry{
			{ID: 1, Title: "Max", Year: 2015, Minutes: 9},
			{ID: 2, Title: "Elm", Year: 2015, Minutes: 70}, {ID: 3, Title: "Elm", Year: 2014, Minutes: 111},
			{ID: 4, Title: "Desk", Year: 2001, Seasons: []int{1, 2}},
		}
		s.want(0, film("Max", 2015, 111)) // a short film
		s.want(3, film("Elm", 2015, 110)) // a festival showed it a year before
		s.want(0, series("Desk", 0, 1, 7))
		s.want(4, series("Desk", 0, 3))
		s.want(4, series("Desk", 0, 2024))
		s.want(4, series("Desk", 2001, 7))
	})
}

func TestSearchForFilms(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		s.TMDB = []entry{
			{ID: 1, Title: "Tide", Year: 2001, Minutes: 100}, {ID: 2, Title: "Tide", Year: 2003, Minutes: 140}, {ID: 3, Title: "Tide", Minutes: 60},
			{ID: 4, Title: "Twins", Year: 2010, Minutes: 90}, {ID: 5, Title: "Twins", Year: 2010, Minutes: 120},
			{ID: 6, Title: "Fog", Year: 2010, Minutes: 90}, {ID: 7, Title: "Fog", Year: 2010},
			{ID: 8, Title: "The Lamp", Original: "La Lumière", German: "Das Licht", Alternative: []string{"Lantern"}, Year: 1999, Minutes: 80},
			{ID: 9, Title: "Sun", Year: 2020}, {ID: 10, Title: "Daystar", Alternative: []string{"Sun"}, Year: 2020},
			{ID: 11, Title: "Oak", Year: 2005},
		}
		for i := range 45 {
			s.TMDB = append(s.TMDB, entry{ID: 100 + i, Title: fmt.Sprint("Oak ", i), Year: 2005})
		}
		s.want(1, film("Tide", 2001, 170)) // a longer cut
		s.want(1, film("tide", 2000, 0))
		s.want(1, film("Tide", 2000, 1)) // a sample
		s.want(0, film("Tide", 2000, 45))
		s.want(0, film("Tide", 1999, 100))
		s.want(0, film("Tide", 2002, 0))
		s.want(2, film("Tide", 2002, 135))
		s.want(0, film("Twins", 2010, 0))
		s.want(0, film("Twins", 2010, 105))
		s.want(5, film("Twins", 2010, 118))
		s.want(0, film("Fog", 2010, 90)) // the other one may be as long
		for _, title := range []string{"la lumière", "Das Licht", "Lantern"} {
			s.want(8, film(title, 1999, 0))
		}
		s.want(0, film("Lamp", 1999, 80))
		s.want(8, film("The Lamp", 0, 80))
		s.want(0, film("The Lamp", 0, 0))
		s.want(0, film("The Lamp", 0, 95))
		s.want(0, film("Sun", 2020, 0))
		s.want(11, film("Oak", 2005, 0)) // on the third page
	})
}

func TestSearchForSeries(t *testing.T) {
	shows := []entry{
		{ID: 1, Title: "Harbour", Year: 1963, Seasons: []int{1, 2}},
		{ID: 2, Title: "Harbour", Year: 2005, Alternative: []string{"Harbour (US)"}, Seasons: []int{1, 2, 3}},
		{ID: 3, Title: "Harbour Lights", Year: 2010, Seasons: []int{1}},
	}
	check := func(t *testing.T, s setup) {
		s.want(1, series("Harbour", 1963, 1))
		s.want(2, series("Harbour", 2006, 1))
		s.want(0, series("Harbour", 2010, 1))
		s.want(0, series("Harbour", 0, 1, 2))
		s.want(2, series("Harbour", 0, 1, 3))
		s.want(2, series("Harbour US", 0, 1))
		s.want(3, series("Harbour Lights", 0, 1))
		s.want(0, film("Harbour", 1963, 0))
	}
	run(t, "TMDB", func(t *testing.T, s setup) {
		s.TMDB, s.TVmaze = shows, shows[:1] // the doubt at TMDB counts
		check(t, s)
	})
	run(t, "TVmaze without a key", func(t *testing.T, s setup) {
		s.TVmaze, s.catalog.settings.Key = shows, ""
		check(t, s)
	})
}

func TestOrderOfDecisions(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		s.TMDB = []entry{
			{ID: 1, Title: "Chosen"}, {ID: 2, Title: "Named"}, {ID: 3, Title: "Described", Year: 1980, IMDb: "tt0000003"}, {ID: 4, Title: "Tide", Year: 2001},
			{ID: 5, Title: "Show", TVDB: 50, Seasons: []int{1}},
		}
		q := film("Tide", 2001, 0)
		want := func(id int, decidedBy string) {
			t.Helper()
			if d := s.find(q); d == nil || d.IDs.TMDB != id || d.Source.DecidedBy != decidedBy {
				t.Errorf("got %+v, want %d by %s", d, id, decidedBy)
			}
		}
		want(4, details.BySearch)
		q.NFO = details.Details{Title: "Described", Year: 1980}
		want(3, details.BySearch)
		q.NFO = details.Details{IDs: ids{IMDb: "tt0000003"}}
		want(3, details.ByNFO)
		q.Name.IDs.TMDB = 2
		want(2, details.ByName)
		s.catalog.work.Match = "tmdb:1"
		want(1, details.ByPerson)

		// An id that the provider lacks says that the work is none of its entries.
		s.catalog.work.Match = "tmdb:99"
		s.want(0, q)
		s.catalog.work.Match, q.Name.IDs.TMDB = "automatic", 99
		s.want(0, q)
		q = series("Other", 0, 1)
		q.Name.IDs.TVDB = 50
		want(5, details.ByName)
	})
}

// TestNoWrongMatchAmongSimilarTitles makes many titles of few words, so that most of them contain each other.
func TestNoWrongMatchAmongSimilarTitles(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		random, words := rand.New(rand.NewPCG(1, 2)), strings.Fields("The Red Sea Seal Night II 2 Return")
		var all []entry
		for len(all) < 60 {
			random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
			title := strings.Join(words[:1+random.IntN(3)], " ")
			if !slices.ContainsFunc(all, func(e entry) bool { return e.Title == title }) {
				all = append(all, entry{ID: len(all) + 1, Title: title, Year: 2000 + random.IntN(3), Minutes: 100})
			}
		}
		for i, e := range all {
			q := film(strings.ToUpper(e.Title), e.Year+random.IntN(3)-1, 100)
			s.TMDB = all
			s.want(e.ID, q)
			s.TMDB = slices.Delete(slices.Clone(all), i, i+1)
			s.want(0, q)
		}
	})
}
