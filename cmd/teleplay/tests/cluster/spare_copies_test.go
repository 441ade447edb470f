package cluster_test

import (
	"os"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// The leader owns all chunks, so the follower has only spares.
func TestAKeptSeasonOutlivesTheLeadersChunks(t *testing.T) {
	t.Parallel()
	disk := t.TempDir()
	s := proctest.NewHomeSite(t, ":", 0, "KEEP_SIZE=32MiB", "CACHE_DISK_DIR="+disk)
	leaders := s.Settings
	s.Settings = append([]string{"RING_WEIGHT=0"}, leaders[:len(leaders)-1]...)
	follower := s.Join(":")
	s.Settings = leaders
	episodes := s.SendSeason()
	s.WaitLimit(64 << 20)
	s.KeepSeason()
	s.WaitStored(3 * proctest.EpisodeSize)

	s.SetTelegram(false)
	s.Node.Kill()
	follower.Kill()
	if err := os.RemoveAll(disk); err != nil {
		t.Fatal(err)
	}
	s.StartLeader()
	s.StartFollower(follower)
	for _, e := range episodes {
		s.WaitAtHome(e)
		s.PlayAt(s.URL, e)
	}
}
