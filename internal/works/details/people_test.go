package details_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

func TestLookedUpPeopleCompleteLocalOnesAndExpire(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		shown := func() string {
			return fmt.Sprint(l.result.People, l.result.AudienceRating, l.result.Tagline, l.result.Collection)
		}
		l.found = match(details.BySearch)
		l.found.People = []works.Person{{Name: "B", Job: works.Actor}, {Name: "D\x00", Job: works.Director}}
		l.found.AudienceRating, l.found.Tagline, l.found.Collection = 7.46, "Run.", "Seas"
		l.addNFO("movie.nfo", "<movie><actor><name>A</name><role>One</role></actor><actor><name>a</name><role>Two</role></actor></movie>", 0)
		l.change()
		l.want("from both", shown(), "[{D director } {A actor One / Two}] 7.5Run.Seas")
		l.lookupErr = teleplay.ErrUnavailable
		l.wait(151 * day)
		l.want("after the answer has expired", shown(), "[{A actor One / Two}] 0")
	})
}

func TestALongCastIsCut(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		var cast strings.Builder
		for n := range 500 {
			fmt.Fprintf(&cast, "<actor><name>Actor %d</name></actor>", n)
		}
		l.addNFO("movie.nfo", "<movie>"+cast.String()+"<director>"+strings.Repeat("D", 500)+"</director></movie>", 0)
		l.change()
		l.want("people", len(l.result.People), 51)
		l.want("people in the memo", len(l.task.Memo.NFOs[2][0].People), 51)
		l.want("director", l.result.People[0].Name, strings.Repeat("D", 99)+"…")
	})
}
