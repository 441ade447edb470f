package cluster_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/doctor"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// A film of an attached channel is larger than the cache of the follower, which owns all chunks and has no bot.
func TestAFollowerGivesUpNoCachedFilmOfALostChannel(t *testing.T) {
	t.Parallel()
	s := proctest.NewHomeSite(t, ":", 0, "CACHE_DISK_SIZE=64MiB", "RING_WEIGHT=0")
	s.Settings = s.Settings[:len(s.Settings)-1]
	follower := s.Join(":")
	s.WaitOwners(1)
	cached, other := s.SendVideo("Cached.mkv", proctest.EpisodeSize), s.SendVideo("Other.mkv", 20<<20)
	channel := proctest.NewScannedChannel(s.Fixture, "Films")
	channel.Post(false,
		map[string]any{"media": map[string]any{"kind": "document", "file_name": "Large.mkv", "source": map[string]any{"seed": 101, "size": 80 << 20}}})
	channel.Attach()
	channel.WaitFor("ready", 1)
	s.PlayAt(follower.URL, cached)
	s.WaitAtHome(cached)

	s.AsChannelOwner(http.MethodDelete, "/channels/1700000001", nil)
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(other.ID)}, nil)
	wait.Until(t, "the leader has noticed the refusal", func() bool {
		_, err := os.Stat(filepath.Join(s.Data, "refused.json"))
		return err == nil
	})
	s.PlayAt(follower.URL, proctest.SyntheticFilm{ID: channel.FileIDs()[0], Seed: 101, Size: 80 << 20})
	follower.Kill()
	s.Node.Kill()

	s.AsChannelOwner(http.MethodPut, "/clock", map[string]any{"skew": "11m"})
	var report bytes.Buffer
	env := append(s.Telegram.NodeSettings(s.Data, s.Port), s.LeaderSettings()...)
	if err := new(doctor.Command).Run(t.Context(), &cli.Program{Env: env, Stdout: &report, Stderr: t.Output()}); err == nil {
		t.Error("doctor has found no problem")
	}
	proctest.WantText(t, report.String(), "for ten minutes", "add the bot", "teleplay move")
	s.StartLeader()
	s.StartFollower(follower)
	s.WaitAtHome(cached)
	s.PlayAt(follower.URL, cached)
}

func TestFilmsAtHomePlayWithoutAccessToTheirChannel(t *testing.T) {
	t.Parallel()
	s := proctest.NewHomeSite(t, ":", 0)
	channel := proctest.NewScannedChannel(s.Fixture, "Films")
	film := channel.AttachFilm(101)
	var keep struct{ ID int32 }
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.ID)}, &keep)
	s.WaitStored(proctest.EpisodeSize)
	channel.SetBot(map[string]any{"role": "none"})
	channel.WaitFor("no_access", 1)
	s.PlayAt(s.URL, film)
	s.Call(http.MethodDelete, fmt.Sprint("/api/keeps/", keep.ID), nil, nil)
	s.PlayAt(s.URL, film) // the cache still has all of it
}
