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

// testUpgradeOfTwoHouses checks that each house keeps what it has kept.
func testUpgradeOfTwoHouses(t *testing.T, old release) {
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
	s.WaitStored(3 * proctest.EpisodeSize)
	there.WaitStored(3 * proctest.EpisodeSize)
	before, downloaded := keptChunks(), s.Downloaded(episodes...)
	check.Equal(t, len(before), 3*5)

	upgradeSite(s)
	keepAt := func(f *proctest.Fixture, site string) proctest.SyntheticFilm {
		film := s.SendVideo(site+".mkv", 3<<20)
		f.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.ID), "site": site}, nil)
		f.WaitAtHome(film)
		return film
	}
	keepAt(s.Fixture, "default")
	check.Equal(t, keptChunks(), before)
	added := keepAt(&there, "cabin")
	check.Equal(t, len(keptChunks()), len(before)+3)
	check.Equal(t, s.Downloaded(episodes...), downloaded)
	s.AsChannelOwner(http.MethodDelete, "/channels/1700000001", nil)
	s.PlayAt(follower.URL, added)
	for _, e := range episodes {
		s.PlayAt(follower.URL, e)
		s.PlayAt(s.URL, e)
	}
}
