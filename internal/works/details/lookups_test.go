package details_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

func TestOnlyAnotherQuestionIsAskedAgain(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.change()
		l.addArtwork("poster.png", picture(2, 3), works.ArtworkPoster, 0)
		l.wait(day)
		l.change()
		l.want("questions after a new poster", len(l.questions), 1)
		l.addNFO("movie.nfo", "<movie><year>2002</year></movie>", 0)
		l.change()
		l.want("questions after a new year", len(l.questions), 2)
		l.found = match(details.BySearch)
		l.wait(30 * day)
		l.want("the plot when the provider has the film", l.result.Plot, "Found.")
		l.wait(125 * day)
		l.want("downloads of two pictures, of which one is local", l.pictures, 2)
	})
}

func TestPartsInTwoQualitiesCountOnce(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.task.Files = nil
		for _, part := range []int{1, 1, 2, 2} {
			l.task.Files = append(l.task.Files, details.File{File: teleplay.File{Duration: 3000}, Place: works.Place{Role: teleplay.RolePart, Part: part}})
		}
		l.change()
		l.want("length", l.questions[0].Duration, 6000.0)
	})
}

func TestSwitchingOffDeletesAtOnceWhileDownloadsFail(t *testing.T) {
	needs.RaceDetector(t)
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.found = match(details.BySearch)
		l.change()
		l.addNFO("movie.nfo", "<movie/>", 0)
		l.fileErr = teleplay.Fail(teleplay.ErrUnavailable, "", "").After(time.Hour)
		l.change()
		l.conditions = ""
		l.change()
		l.want("what is left", fmt.Sprint(l.result.Plot, l.task.Origins, l.task.Memo.Answer.Found), "map[] <nil>")
	})
}

func TestLocalFilesDoNotWaitForAProvider(t *testing.T) {
	needs.RaceDetector(t)
	withWork(t, teleplay.WorkSeries, func(l *library) {
		for n := 1; n <= 45; n++ {
			id := l.add("e.mkv", "", works.Place{Role: teleplay.RoleEpisode, Season: 1, Episode: n, Order: int64(n)})
			l.addNFO("e.nfo", "<episodedetails><title>Local</title></episodedetails>", id)
		}
		l.lookupErr = teleplay.Fail(teleplay.ErrUnavailable, "", "").After(time.Hour)
		l.change()
		l.want("texts", len(l.result.Texts), 45)
	})
}

func TestAWorkWaitsForItsUngroupedFiles(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.add("movie.nfo", "<movie><mpaa>R</mpaa></movie>", works.Place{})
		l.change()
		l.want("partial, questions, due", fmt.Sprint(l.result.Partial, len(l.questions), l.result.Again), "true 0 0s")
	})
}

func TestAWorkThatCannotBeStoredIsPostponed(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.found, l.storeErr = match(details.BySearch), errors.New("too large")
		l.change()
		l.wait(time.Hour)
		l.want("tries in an hour", len(l.questions), 9)
		l.storeErr = nil
		l.wait(time.Hour)
		l.want("plot", l.result.Plot, "Found.")
	})
}

func TestTheStrictestVersionGivesTheAge(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.task.Country = "GB"
		l.addNFO("a.nfo", "<movie><mpaa>GB:12 / US:R</mpaa></movie>", 0)
		l.addNFO("b.nfo", "<movie><mpaa>US:NC-17 / GB:15</mpaa></movie>", 0)
		l.change()
		l.want("age", l.result.MinAge, new(18))
	})
}
