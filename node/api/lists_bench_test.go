package api_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// compareLists loads the last page of a list of 10,000 songs, and the only page of a list of 100. The limit does not
// cover the first page after a change of the list or the library, which reads the list into memory.
func compareLists(b *testing.B, results *screenResults, s *screenServer) {
	for _, person := range usualPeople {
		b.Run("long-list/"+person, func(b *testing.B) {
			page := func(list int32, cursor string) screenVisit {
				return screenVisit{s, person, screen{requests: []screenRequest{{"/api/lists/" + apitest.Itoa(list) + "?limit=100&cursor=" + cursor, 100}}}}
			}
			long, short := page(s.addPlaylist(b, s.db, person, 10_000), "9900"), page(s.Playlists[person], "0")
			results.compare(b, []string{"unchanged", "progress"}, long, []screenBase{{ofShortList, short}})
		})
	}
}
