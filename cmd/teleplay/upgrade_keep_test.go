package main

import (
	"net/http"
	"testing"
)

// testKeepingWithAReleasedFollower keeps a season in a cluster whose follower runs the released version and owns a
// share of the chunks. That node cannot keep anything, so the leader must store the whole season. Both play it.
func testKeepingWithAReleasedFollower(t *testing.T, old release) {
	s := newHomeSite(t, ":", 1)
	follower := s.join(old.instead())
	s.waitOwners(2)
	episodes := s.sendSeason()
	s.keepSeason()
	s.waitStored(3 * episodeSize)
	for _, e := range episodes {
		s.playAt(follower.url, e)
	}
	s.playAt(s.url, s.sendVideo("Film.mkv", 24<<20))

	s.setTelegram(false)
	follower.kill()
	for _, e := range episodes {
		s.playAt(s.url, e)
	}
}

// testReleasedLeaderWithAnOwnerWithoutBot adds a follower of the current version, which owns a share of the chunks
// although it has no bot. The released leader knows no such owners. Both must play films and save progress.
func testReleasedLeaderWithAnOwnerWithoutBot(t *testing.T, old release) {
	s := newHomeSite(t, old.instead(), 0)
	follower := s.join(":")
	s.waitOwners(2)
	first, second := s.sendVideo("First.mkv", 24<<20), s.sendVideo("Second.mkv", 24<<20)
	s.playAt(s.url, first)
	s.playAt(follower.url, second)
	s.playAt(follower.url, first)
	s.playAt(s.url, second)
	s.demoClient.node = follower.url
	s.call(http.MethodPut, "/api/files/"+first.id+"/progress", map[string]any{"position": 100, "duration": 1200}, nil)
}
