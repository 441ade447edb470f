package main

import (
	"os"
	"testing"
)

// The leader owns all chunks, so the follower has only spares.
func TestAKeptSeasonOutlivesTheLeadersChunks(t *testing.T) {
	t.Parallel()
	disk := t.TempDir()
	s := newHomeSite(t, ":", 0, "KEEP_SIZE=32MiB", "CACHE_DISK_DIR="+disk)
	leaders := s.settings
	s.settings = append([]string{"RING_WEIGHT=0"}, leaders[:len(leaders)-1]...)
	follower := s.join(":")
	s.settings = leaders
	episodes := s.sendSeason()
	s.waitLimit(64 << 20)
	s.keepSeason()
	s.waitStored(3 * episodeSize)

	s.setTelegram(false)
	s.node.kill()
	follower.kill()
	if err := os.RemoveAll(disk); err != nil {
		t.Fatal(err)
	}
	s.startLeader()
	s.startFollower(follower)
	for _, e := range episodes {
		s.waitAtHome(e)
		s.playAt(s.url, e)
	}
}
