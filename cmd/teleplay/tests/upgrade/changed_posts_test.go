package upgrade_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// The tickets of the released program name no document, and as a leader it answers no question about one.
func testUpgradeWithChangedPosts(t *testing.T, old release) {
	seed, settings := proctest.LeaderWithoutChunks(t)
	f := newReleasedFixture(t, old, settings...)
	f.Seed = seed
	var films [4]proctest.StoredFilm
	var tickets [4]string
	for i := range films {
		films[i] = f.StoreFilm(uint32(i + 1))
		tickets[i] = f.TicketPath(films[i].ID)
		f.AsChannelOwner(http.MethodPatch, films[i].Post, map[string]any{"text": "a new caption"})
	}
	url := f.JoinOwner()
	f.WantStatus(url+tickets[0], films[0], http.StatusPartialContent)

	f.Node.Stop()
	f.Before = ":"
	f.Start(settings...)
	f.WaitOwner(url)
	f.ReplaceFilm(films[2])
	f.ReplaceFilm(films[3])
	f.WantStatus(url+tickets[1], films[1], http.StatusPartialContent)
	f.WantStatus(url+tickets[2], films[2], http.StatusGone)
	f.WantStatus(f.URL+tickets[3], films[3], http.StatusGone)
}
