package upgrade_test

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// testKeepingWithAReleasedFollower keeps a season in a cluster whose follower runs the released version and owns a
// share of the chunks. That node cannot keep anything, so the leader must store the whole season. Both play it.
func testKeepingWithAReleasedFollower(t *testing.T, old release) {
	s := proctest.NewHomeSite(t, ":", 1)
	follower := s.Join(old.instead(t))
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
	s := proctest.NewHomeSite(t, old.instead(t), 0)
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

// testTwoHousesWithAReleasedFollower upgrades only the leader. The follower in the other house keeps what it has kept.
func testTwoHousesWithAReleasedFollower(t *testing.T, old release) {
	s := proctest.NewHomeSite(t, old.instead(t), 1, "KEEP_WAIT=1m")
	common, disk := s.Settings, t.TempDir()
	s.Settings = append(slices.Clip(common), "SITE=cabin", "CACHE_DISK_DIR="+disk)
	follower := s.Join(old.instead(t))
	s.Settings = common
	there := *s.Fixture
	there.Client.Node = follower.URL
	keptChunks := func() []string { return check.Must(filepath.Glob(filepath.Join(disk, "*", "??", "*.kept*")))(t) }
	episodes := s.SendSeason()
	s.KeepSeason()
	there.WaitStored(3 * proctest.EpisodeSize)
	before := keptChunks()
	check.Equal(t, len(before), 3*5)

	s.Node.Stop()
	s.Before = ":"
	s.StartLeader()
	s.WaitOwners(2)
	s.WaitLibrary(follower.URL)
	keepAt := func(f *proctest.Fixture, site string) proctest.SyntheticFilm {
		film := s.SendVideo(site+".mkv", 3<<20)
		f.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.ID), "site": site}, nil)
		f.WaitAtHome(film)
		return film
	}
	keepAt(s.Fixture, "default")
	check.Equal(t, keptChunks(), before)
	episodes = append(episodes, keepAt(&there, "cabin"))
	there.WaitStored(3*proctest.EpisodeSize + 6<<20)
	check.Equal(t, len(keptChunks()), len(before)+3)
	s.AsChannelOwner(http.MethodDelete, "/channels/1700000001", nil)
	for _, e := range episodes {
		s.PlayAt(follower.URL, e)
	}

	s.Call(http.MethodPost, "/api/admin/nodes/"+s.StatusNodes(s.URL)[1].ID+"/remove", map[string]any{}, nil)
	check.Equal(t, follower.WaitExit(), 0)
	check.Equal(t, len(keptChunks()), len(before)+3)
	s.PlayAt(s.URL, episodes[3])
}
