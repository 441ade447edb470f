package main

import (
	"bytes"
	"fmt"
	"net/http"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestKeptSeasonPlaysWithoutTelegram lets a member of a shared folder keep a season that needs the disks of two
// nodes. Other films pass through the caches, and both nodes are killed. They start again without Telegram, and
// the member plays the season at each of them. When Telegram is back, they download nothing of it.
func TestKeptSeasonPlaysWithoutTelegram(t *testing.T) {
	t.Parallel()
	otherFilm := int64(80 << 20) // one for each node, and larger than its cache
	if needs.LongVariant() {
		otherFilm = 10 * 64 << 20
	}
	s := newHomeSite(t, ":", 0, "CACHE_DISK_SIZE=64MiB", twoNodesNeeded)
	follower, episodes := s.join(":"), s.sendSeason()
	waitServing(t, follower.process, follower.url) // it is ready although it has no bot
	var folder struct{ ID int32 }
	s.call(http.MethodPost, "/api/folders", map[string]any{"name": "Family"}, &folder)
	for _, e := range episodes {
		s.call(http.MethodPatch, "/api/files/"+e.id, map[string]any{"folder_id": folder.ID}, nil)
	}
	s.call(http.MethodPut, fmt.Sprintf("/api/folders/%d/shares", folder.ID), map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
	member := s.allowStranger("Carol")
	member.demoClient.node = follower.url
	s.waitLimit(3 * episodeSize)
	member.keepSeason()
	member.waitStored(3 * episodeSize)

	for i, url := range []string{s.url, follower.url} {
		s.playAt(url, s.sendVideo(fmt.Sprintf("Other %c.mkv", 'A'+i), otherFilm))
	}
	downloaded := s.downloaded(episodes...)
	s.setTelegram(false)
	s.node.kill()
	follower.kill()
	s.startLeader()
	s.startFollower(follower)
	member.waitStored(3 * episodeSize)
	for _, e := range episodes {
		member.playAt(follower.url, e)
		member.playAt(s.url, e)
	}

	s.setTelegram(true)
	s.keepAnotherFilm()
	if n := s.downloaded(episodes...) - downloaded; n != 0 {
		t.Errorf("after the restart the nodes downloaded %d bytes of the kept season, want none", n)
	}
}

// newSiteWithKeptSeason returns a site of two nodes, each of which keeps a part of a season.
func newSiteWithKeptSeason(t *testing.T, settings ...string) (*homeSite, []syntheticFilm) {
	t.Helper()
	s := newHomeSite(t, ":", 0, append(settings, twoNodesNeeded)...)
	s.join(":")
	episodes := s.sendSeason()
	s.waitLimit(3 * episodeSize)
	s.keepSeason()
	s.waitStored(3 * episodeSize)
	return s, episodes
}

// TestKeptSeasonBecomesWholeAgain loses a node for good. After KEEP_WAIT the others fetch its share, and no more.
// They may need no download for it, because the leader has the chunks of a fill in memory for a few seconds.
func TestKeptSeasonBecomesWholeAgain(t *testing.T) {
	t.Parallel()
	s, episodes := newSiteWithKeptSeason(t, "KEEP_WAIT=1s")
	lost, spare := s.followers[0], s.join(":")
	s.waitLimit(5 * episodeSize)
	before := len(s.downloads(episodes...))
	lost.kill()
	s.waitOwners(2)
	wait.Until(t, "the room of the lost node no longer counts", func() bool { return s.keeps().Limit < 5*episodeSize })
	s.waitStored(3 * episodeSize)
	again := map[string]bool{} // a busy machine repeats requests, so the test counts chunks instead of bytes
	for _, r := range s.downloads(episodes...)[before:] {
		if index := r.Offset >> 20; index < episodeSize>>20 {
			again[fmt.Sprint(r.Document, "/", index)] = true
		}
	}
	if len(again) >= 3*(episodeSize>>20-1) {
		t.Errorf("the nodes downloaded the chunks %v again, want only the share of the lost node", again)
	}
	s.setTelegram(false)
	for _, e := range episodes {
		s.playAt(spare.url, e)
	}
}

// TestAbsentNodeCausesNoDownloads lets a node with a part of a kept season leave and return, although another node
// has room for its share. The long variant also kills it, and restarts the leader while it is away.
func TestAbsentNodeCausesNoDownloads(t *testing.T) {
	t.Parallel()
	s, episodes := newSiteWithKeptSeason(t)
	laptop := s.followers[0]
	s.join(":")
	s.waitLimit(5 * episodeSize)
	before := s.downloaded(episodes...)
	ways := []func(){func() { laptop.stop() }}
	if needs.LongVariant() {
		ways = append(ways, func() { laptop.kill() }, func() {
			laptop.stop()
			s.node.stop()
			s.startLeader()
		})
	}
	for _, leave := range ways {
		leave()
		s.waitProblem(laptop.name)
		s.keepAnotherFilm()
		s.startFollower(laptop)
		s.waitStored(3 * episodeSize)
		s.keepAnotherFilm()
		if n := s.downloaded(episodes...) - before; n != 0 {
			t.Fatalf("the nodes downloaded %d bytes of the kept season again, want none", n)
		}
	}
	s.setTelegram(false)
	for _, e := range episodes {
		s.playAt(laptop.url, e)
	}
}

// TestNewNodeReadsFromTheEarlierOwner caches a film on a single node, which then starts a cluster together with a new
// node. The new node owns all chunks, and must find them on the first one. Telegram is off, because on a busy
// machine a node rightly downloads what another one sends late; node/nodetest counts the downloads.
func TestNewNodeReadsFromTheEarlierOwner(t *testing.T) {
	t.Parallel()
	f := newFixtureUnder(t, ":", []string{"CACHE_DISK_SIZE=256MiB"}, "--bots=2")
	film := syntheticFilm{seed: 1, size: 12 << 20}
	film.id = f.sendSynthetic(film.seed, film.size, 0)
	f.playAt(f.url, film)
	f.waitAtHome(film)
	f.node.stop()

	seed, settings := leaderWithoutChunks(t)
	f.seed = seed
	f.start(settings...)
	owner := f.joinOwner()
	f.setTelegram(false)
	f.playAt(owner, film)
}

// TestKeepingOnAFullDisk fills the file system of the disk cache during a stream. The keep of a later episode must say
// why it does not go on, and all films must play. In the long variant, keeping must continue when there is space again.
func TestKeepingOnAFullDisk(t *testing.T) {
	t.Parallel()
	disk := mountSmallDisk(t, "2g") // the cache leaves 1 GiB free
	resize := func(size string) {
		if err := syscall.Mount("tmpfs", disk, "tmpfs", syscall.MS_REMOUNT, "size="+size); err != nil {
			t.Fatal(err)
		}
	}
	s := newHomeSite(t, ":", 0, "CACHE_DISK_DIR="+disk, "CACHE_DISK_SIZE=64MiB", "KEEP_SIZE=64MiB")
	episodes := s.sendSeason()
	s.keepSeason()
	s.waitStored(3 * episodeSize)
	film := s.sendVideo("Film.mkv", 30<<20)
	stream := openURL(t, s.url+s.ticketPath(film.id))

	resize("64m") // that is faster than writing 2 GiB
	fillDisk(t, disk)
	later := s.sendVideo("Show S01E04.mkv", episodeSize)
	s.waitProblem("The disk of leader is full")
	if !bytes.Equal(sha256Of(stream.Body).Sum(nil), sha256Of(&syntheticReader{seed: film.seed, end: film.size}).Sum(nil)) {
		t.Error("the stream that was open when the disk became full ended early or had wrong bytes")
	}
	s.playAt(s.url, s.sendVideo("Other.mkv", 5<<20))

	if needs.LongVariant() {
		resize("2g")
		wait.Until(t, "the leader tries the disk again", func() bool { return s.keeps().Keeps[0].Stored == 4*episodeSize })
		episodes = append(episodes, later)
	}
	s.setTelegram(false)
	s.node.kill() // so no episode is in memory
	s.startLeader()
	for _, e := range episodes {
		s.playAt(s.url, e)
	}
}
