package upgrade_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// testKeepingWithAReleasedFollower keeps a season in a cluster whose follower runs the released version and owns a
// share of the chunks. That node cannot keep anything, so the leader must store the whole season. Both play it.
func testKeepingWithAReleasedFollower(t *testing.T, old release) {
	s := proctest.NewHomeSite(t, ":", 1)
	follower := s.Join(old.instead())
	s.WaitOwners(2)
	episodes := s.SendSeason()
	s.KeepSeason()
	s.WaitStored(3 * proctest.EpisodeSize)
	for _, e := range episodes {
		s.PlayAt(follower.URL, e)
	}
	s.PlayAt(s.URL, s.SendVideo("Film.mkv", 24<<20))

	s.SetTelegram(false)
	follower.Kill()
	for _, e := range episodes {
		s.PlayAt(s.URL, e)
	}
}

// testReleasedLeaderWithAnOwnerWithoutBot adds a follower of the current version, which owns a share of the chunks
// although it has no bot. The released leader knows no such owners. Both must play films and save progress.
func testReleasedLeaderWithAnOwnerWithoutBot(t *testing.T, old release) {
	s := proctest.NewHomeSite(t, old.instead(), 0)
	follower := s.Join(":")
	s.WaitOwners(2)
	first, second := s.SendVideo("First.mkv", 24<<20), s.SendVideo("Second.mkv", 24<<20)
	s.PlayAt(s.URL, first)
	s.PlayAt(follower.URL, second)
	s.PlayAt(follower.URL, first)
	s.PlayAt(s.URL, second)
	s.Client.Node = follower.URL
	s.Call(http.MethodPut, "/api/files/"+first.ID+"/progress", map[string]any{"position": 100, "duration": 1200}, nil)
}
