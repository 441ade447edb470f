package cluster_test

import (
	"bytes"
	"fmt"
	"net/http"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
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
	s := proctest.NewHomeSite(t, ":", 0, "CACHE_DISK_SIZE=64MiB", proctest.TwoNodesNeeded)
	follower, episodes := s.Join(":"), s.SendSeason()
	proctest.WaitServing(t, follower.Process, follower.URL) // it is ready although it has no bot
	var folder struct{ ID int32 }
	s.Call(http.MethodPost, "/api/folders", map[string]any{"name": "Family"}, &folder)
	for _, e := range episodes {
		s.Call(http.MethodPatch, "/api/files/"+e.ID, map[string]any{"folder_id": folder.ID}, nil)
	}
	s.Call(http.MethodPut, fmt.Sprintf("/api/folders/%d/shares", folder.ID),
		map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
	member := s.AllowStranger("Carol")
	member.Client.Node = follower.URL
	s.WaitLimit(3 * proctest.EpisodeSize)
	member.KeepSeason()
	member.WaitStored(3 * proctest.EpisodeSize)

	for i, url := range []string{s.URL, follower.URL} {
		s.PlayAt(url, s.SendVideo(fmt.Sprintf("Other %c.mkv", 'A'+i), otherFilm))
	}
	downloaded := s.Downloaded(episodes...)
	s.SetTelegram(false)
	s.Node.Kill()
	follower.Kill()
	s.StartLeader()
	s.StartFollower(follower)
	member.WaitStored(3 * proctest.EpisodeSize)
	for _, e := range episodes {
		member.PlayAt(follower.URL, e)
		member.PlayAt(s.URL, e)
	}

	s.SetTelegram(true)
	s.KeepAnotherFilm()
	if n := s.Downloaded(episodes...) - downloaded; n != 0 {
		t.Errorf("after the restart the nodes downloaded %d bytes of the kept season, want none", n)
	}
}

// newSiteWithKeptSeason returns a site of two nodes, each of which keeps a part of a season.
func newSiteWithKeptSeason(t *testing.T, settings ...string) (*proctest.HomeSite, []proctest.SyntheticFilm) {
	t.Helper()
	s := proctest.NewHomeSite(t, ":", 0, append(settings, proctest.TwoNodesNeeded)...)
	s.Join(":")
	episodes := s.SendSeason()
	s.WaitLimit(3 * proctest.EpisodeSize)
	s.KeepSeason()
	s.WaitStored(3 * proctest.EpisodeSize)
	return s, episodes
}

// TestKeptSeasonBecomesWholeAgain loses a node for good. After KEEP_WAIT the others fetch its share, and no more.
// They may need no download for it, because the leader has the chunks of a fill in memory for a few seconds.
func TestKeptSeasonBecomesWholeAgain(t *testing.T) {
	t.Parallel()
	s, episodes := newSiteWithKeptSeason(t, "KEEP_WAIT=1s")
	lost, spare := s.Followers[0], s.Join(":")
	s.WaitLimit(5 * proctest.EpisodeSize)
	before := len(s.Downloads(episodes...))
	lost.Kill()
	s.WaitOwners(2)
	wait.Until(t, "the room of the lost node no longer counts", func() bool { return s.Keeps().Limit < 5*proctest.EpisodeSize })
	s.WaitStored(3 * proctest.EpisodeSize)
	again := map[string]bool{} // a busy machine repeats requests, so the test counts chunks instead of bytes
	for _, r := range s.Downloads(episodes...)[before:] {
		if index := r.Offset >> 20; index < proctest.EpisodeSize>>20 {
			again[fmt.Sprint(r.Document, "/", index)] = true
		}
	}
	if len(again) >= 3*(proctest.EpisodeSize>>20-1) {
		t.Errorf("the nodes downloaded the chunks %v again, want only the share of the lost node", again)
	}
	s.SetTelegram(false)
	for _, e := range episodes {
		s.PlayAt(spare.URL, e)
	}
}

// TestAbsentNodeCausesNoDownloads lets a node with a part of a kept season leave and return, although another node
// has room for its share. The long variant also kills it, and restarts the leader while it is away.
func TestAbsentNodeCausesNoDownloads(t *testing.T) {
	t.Parallel()
	s, episodes := newSiteWithKeptSeason(t)
	laptop := s.Followers[0]
	s.Join(":")
	s.WaitLimit(5 * proctest.EpisodeSize)
	before := s.Downloaded(episodes...)
	ways := []func(){func() { laptop.Stop() }}
	if needs.LongVariant() {
		ways = append(ways, func() { laptop.Kill() }, func() {
			laptop.Stop()
			s.Node.Stop()
			s.StartLeader()
		})
	}
	for _, leave := range ways {
		leave()
		s.WaitProblem(laptop.Name)
		s.KeepAnotherFilm()
		s.StartFollower(laptop)
		s.WaitStored(3 * proctest.EpisodeSize)
		s.KeepAnotherFilm()
		if n := s.Downloaded(episodes...) - before; n != 0 {
			t.Fatalf("the nodes downloaded %d bytes of the kept season again, want none", n)
		}
	}
	s.SetTelegram(false)
	for _, e := range episodes {
		s.PlayAt(laptop.URL, e)
	}
}

// TestNewNodeReadsFromTheEarlierOwner caches a film on a single node, which then starts a cluster together with a new
// node. The new node owns all chunks, and must find them on the first one. Telegram is off, because on a busy
// machine a node rightly downloads what another one sends late; node/nodetest counts the downloads.
func TestNewNodeReadsFromTheEarlierOwner(t *testing.T) {
	t.Parallel()
	f := proctest.NewFixtureUnder(t, ":", []string{"CACHE_DISK_SIZE=256MiB"}, "--bots=2")
	film := proctest.SyntheticFilm{Seed: 1, Size: 12 << 20}
	film.ID = f.SendSynthetic(film.Seed, film.Size, 0)
	f.PlayAt(f.URL, film)
	f.WaitAtHome(film)
	f.Node.Stop()

	seed, settings := proctest.LeaderWithoutChunks(t)
	f.Seed = seed
	f.Start(settings...)
	owner := f.JoinOwner()
	f.SetTelegram(false)
	f.PlayAt(owner, film)
}

// TestKeepingOnAFullDisk fills the file system of the disk cache during a stream. The keep of a later episode must say
// why it does not go on, and all films must play. In the long variant, keeping must continue when there is space again.
func TestKeepingOnAFullDisk(t *testing.T) {
	t.Parallel()
	disk := proctest.MountSmallDisk(t, "2g") // the cache leaves 1 GiB free
	resize := func(size string) {
		if err := syscall.Mount("tmpfs", disk, "tmpfs", syscall.MS_REMOUNT, "size="+size); err != nil {
			t.Fatal(err)
		}
	}
	s := proctest.NewHomeSite(t, ":", 0, "CACHE_DISK_DIR="+disk, "CACHE_DISK_SIZE=64MiB", "KEEP_SIZE=64MiB")
	episodes := s.SendSeason()
	s.KeepSeason()
	s.WaitStored(3 * proctest.EpisodeSize)
	film := s.SendVideo("Film.mkv", 30<<20)
	stream := proctest.OpenURL(t, s.URL+s.TicketPath(film.ID))

	resize("64m") // that is faster than writing 2 GiB
	proctest.FillDisk(t, disk)
	later := s.SendVideo("Show S01E04.mkv", proctest.EpisodeSize)
	s.WaitProblem("The disk of leader is full")
	if !bytes.Equal(proctest.SHA256Of(stream.Body).Sum(nil), proctest.SHA256Of(&proctest.SyntheticReader{Seed: film.Seed, End: film.Size}).Sum(nil)) {
		t.Error("the stream that was open when the disk became full ended early or had wrong bytes")
	}
	s.PlayAt(s.URL, s.SendVideo("Other.mkv", 5<<20))

	if needs.LongVariant() {
		resize("2g")
		wait.Until(t, "the leader tries the disk again", func() bool { return s.Keeps().Keeps[0].Stored == 4*proctest.EpisodeSize })
		episodes = append(episodes, later)
	}
	s.SetTelegram(false)
	s.Node.Kill() // so no episode is in memory
	s.StartLeader()
	for _, e := range episodes {
		s.PlayAt(s.URL, e)
	}
}
