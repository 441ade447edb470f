package upgrade_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testUpgradeWithAttachedFiles has two attached channels. One has a film of two posts, which nobody has played. The other
// is lost, so the nodes have the last copy of its kept film.
func testUpgradeWithAttachedFiles(t *testing.T, old release) {
	s := newReleasedSite(t, old)
	follower := s.Followers[0]
	films := proctest.NewScannedChannel(s.Fixture, "Films")
	films.Post(false, proctest.EpisodePost("Joined.mkv.001", 102))
	films.Post(false,
		map[string]any{"media": map[string]any{"kind": "document", "file_name": "Joined.mkv.002", "source": map[string]any{"seed": 103, "size": 777}}})
	films.Attach()
	lost := proctest.NewScannedChannel(s.Fixture, "Lost")
	kept := lost.AttachFilm(101)
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.ID)}, nil)
	s.WaitStored(proctest.EpisodeSize)
	films.WaitFor("ready", 1)
	joined := films.FileIDs()[0]
	var link struct{ URL string }
	s.Call(http.MethodPost, "/api/links", map[string]any{"file_id": json.Number(joined)}, &link)
	lost.SetBot(map[string]any{"role": "none"})
	lost.WaitFor("no_access", 1)

	upgradeSite(s)
	for _, path := range []string{s.TicketPath(joined), strings.TrimPrefix(link.URL, s.URL)} {
		if res, body := s.GetWith(follower.URL + path); !bytes.Equal(body, proctest.EpisodeBytes(102, 103)[:proctest.EpisodeSize+777]) {
			t.Errorf("the film of two posts has wrong bytes at %.20s; HTTP status %d", path, res.StatusCode)
		}
	}
	waitLastCopies := func(want int) {
		wait.Until(t, fmt.Sprint("the library has ", want, " last copies"), func() bool {
			var copies struct{ Files int }
			s.Call(http.MethodGet, "/api/last-copies", nil, &copies)
			return copies.Files == want
		})
	}
	s.WaitStored(proctest.EpisodeSize)
	waitLastCopies(1)
	s.PlayAt(follower.URL, kept)
	s.Call(http.MethodPost, "/api/last-copies/send", nil, nil)
	waitLastCopies(0)
	s.PlayAt(follower.URL, kept)
}

// testUpgradeWithMovedFiles has a library that the release has moved to another storage channel.
func testUpgradeWithMovedFiles(t *testing.T, old release) {
	s := newReleasedSite(t, old)
	m := proctest.NewMovingSite(s, 3)
	kept := m.Take()
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.ID)}, nil)
	s.WaitAtHome(kept)
	m.MoveAndDeleteOldChannel()

	upgradeSite(s)
	s.PlayAt(s.URL, m.Take())
	film := m.Take()
	m.PlayTicket(s.Followers[0].URL+s.TicketPath(film.ID), film)
	s.WaitAtHome(kept)
	s.SetTelegram(false)
	s.PlayAt(s.URL, kept)
}
