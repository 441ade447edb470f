package cluster_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func waitMissing(f *proctest.Fixture, film proctest.StoredFilm, want bool) {
	f.T.Helper()
	wait.Until(f.T, fmt.Sprintf("film %d has missing = %t", film.Seed, want), func() bool {
		var file struct{ Missing bool }
		return f.API(f.T.Context(), http.MethodGet, "/api/files/"+film.ID, nil, &file) == nil && file.Missing == want
	})
}

// TestChangedPosts edits and deletes posts as an administrator of the channel can.
func TestChangedPosts(t *testing.T) {
	t.Parallel()
	seed, settings := proctest.LeaderWithoutChunks(t)
	f := proctest.NewFixtureUnder(t, ":", settings, "--bots=3")
	f.Seed = seed

	// The only node finds a replaced file after a restart. Sending the original again repairs a file, also
	// if nobody has noticed the change.
	played, unnoticed := f.StoreFilm(1), f.StoreFilm(2)
	f.Node.Kill()
	f.ReplaceFilm(played)
	f.ReplaceFilm(unnoticed)
	f.Start(settings...)
	f.WantStatus(f.URL+f.TicketPath(played.ID), played, http.StatusGone)
	waitMissing(f, played, true)
	for _, film := range []proctest.StoredFilm{played, unnoticed} {
		id, err := f.SendFile(t.Context(), map[string]any{"media": map[string]any{"kind": "document", "source": map[string]any{"document_id": film.Document}}})
		if id != film.ID || err != nil {
			t.Fatalf("the original of film %d became the file %s, want %s; error %v", film.Seed, id, film.ID, err)
		}
		waitMissing(f, film, false)
		f.WantStatus(f.URL+f.TicketPath(film.ID), film, http.StatusPartialContent)
	}

	// The follower finds changes for its own clients, and for the leader's.
	url := f.JoinOwner()
	deleted := f.StoreFilm(3)
	f.AsChannelOwner(http.MethodDelete, deleted.Post, nil)
	f.WantStatus(url+f.TicketPath(deleted.ID), deleted, http.StatusGone)
	waitMissing(f, deleted, true)
	for i, node := range []string{url, f.URL} {
		film := f.StoreFilm(uint32(10 + i))
		f.ReplaceFilm(film)
		f.WantStatus(node+f.TicketPath(film.ID), film, http.StatusGone)
		waitMissing(f, film, true)
	}

	// Without a leader, the ticket says which file is the right one.
	replaced, renamed := f.StoreFilm(4), f.StoreFilm(5)
	tickets := []string{url + f.TicketPath(replaced.ID), url + f.TicketPath(renamed.ID)}
	f.Node.Kill()
	f.ReplaceFilm(replaced)
	f.AsChannelOwner(http.MethodPatch, renamed.Post, map[string]any{"text": "a new caption"})
	f.WantStatus(tickets[0], replaced, http.StatusGone)
	f.WantStatus(tickets[1], renamed, http.StatusPartialContent)
}
