package upgrade_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestGate lets the last release meet this version, as leader and as follower.
func TestGate(t *testing.T) {
	needs.Processes(t)
	t.Parallel()
	fifthRelease.build(t)
	for _, database := range []string{"SQLite", "PostgreSQL"} {
		for _, first := range []string{"leader", "attic"} {
			t.Run(fmt.Sprint(database, ", ", first, " first"), func(t *testing.T) {
				t.Parallel()
				testGate(newReleasedPair(t, database == "PostgreSQL"), first)
			})
		}
	}
	t.Run("invitations", func(t *testing.T) {
		t.Parallel()
		testInvitationOfAnotherVersion(t, fifthRelease.instead(t), ":", "leader")
		testInvitationOfAnotherVersion(t, ":", fifthRelease.instead(t), "new machine")
	})
}

// releasedPair is a leader and the follower "attic", which has the main bot's token too, and the last copy of a film.
type releasedPair struct {
	*proctest.HomeSite
	postgres bool
	attic    *proctest.Process
	atticURL string
	atticEnv []string
	disk     string // the attic's
	film     proctest.SyntheticFilm
}

func newReleasedPair(t *testing.T, postgres bool) *releasedPair {
	var common []string
	if postgres {
		needs.Program(t, "PostgreSQL")
		server := check.Must(pgtest.Start())(t)
		t.Cleanup(func() { _ = server.Close() })
		common = append(common, "DATABASE_URL="+server.URL("postgres"))
	}
	old, dir, port := fifthRelease.instead(t), t.TempDir(), freeport.For(t)
	p := &releasedPair{HomeSite: proctest.NewHomeSite(t, old, 1, append(common, "KEEP_SIZE=0")...), postgres: postgres, disk: t.TempDir()}
	p.Telegram.StoreKeys(t, dir)
	p.atticURL = fmt.Sprint("http://127.0.0.1:", port)
	p.atticEnv = slices.Concat(p.Telegram.NodeSettings(dir, port), common, proctest.ClusterSettings(fmt.Sprint("127.0.0.2:", freeport.For(t)),
		"NODE_NAME=attic", "CLUSTER_SEEDS="+p.LeaderAddress, "AUTH_USERS=777000001", "CACHE_DISK_SIZE=256MiB", "CACHE_DISK_DIR="+p.disk))
	p.startAttic(old)
	p.WaitOwners(2)
	p.WaitLimit(proctest.EpisodeSize)

	channel := proctest.NewScannedChannel(p.Fixture, "Films")
	channel.Post(false, proctest.EpisodePost("Single.mkv", 101))
	channel.Attach()
	channel.WaitFor("ready", 1)
	p.film = proctest.SyntheticFilm{ID: channel.FileIDs()[0], Seed: 101, Size: proctest.EpisodeSize}
	p.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(p.film.ID)}, nil)
	p.WaitStored(proctest.EpisodeSize)
	channel.SetBot(map[string]any{"role": "none"})
	channel.WaitFor("no_access", 1)
	p.waitLastCopy()
	return p
}

func (p *releasedPair) startAttic(before string) {
	p.attic = proctest.StartProcessUnder(p.T, before, p.atticEnv, "serve", "--no-limits")
}

func (p *releasedPair) upgrade(node string) {
	if node == "attic" {
		p.attic.Stop()
		p.startAttic(":")
		return
	}
	p.Node.Stop()
	p.Before = ":"
	p.StartLeader()
}

func (p *releasedPair) waitLastCopy() {
	p.T.Helper()
	wait.Until(p.T, "the library has one last copy", func() bool {
		var copies struct{ Files int }
		return p.API(p.T.Context(), http.MethodGet, "/api/last-copies", nil, &copies) == nil && copies.Files == 1
	})
}

func (p *releasedPair) keptChunks() []string {
	return check.Must(filepath.Glob(filepath.Join(p.disk, "*", "??", "*.kept*")))(p.T)
}

func testGate(p *releasedPair, first string) {
	t, kept := p.T, p.keptChunks()
	check.Equal(t, len(kept), 5)
	second := map[string]string{"leader": "attic", "attic": "leader"}[first]
	standbyMustStop := p.postgres && first == "leader" // or it would take the lease
	if standbyMustStop {
		p.attic.Stop()
	}
	p.upgrade(first)
	if standbyMustStop {
		p.startAttic(fifthRelease.instead(t))
	}

	wait.Until(t, "the leader's Server page names the machine to upgrade", func() bool {
		var status struct{ Problems []struct{ Text string } }
		p.Call(http.MethodGet, "/api/admin/status", nil, &status)
		return slices.ContainsFunc(status.Problems, func(p struct{ Text string }) bool {
			return strings.HasPrefix(p.Text, fmt.Sprintf("Upgrade TelePlay on %s to the version of %s.", second, first))
		})
	})
	p.WaitOwners(1)
	p.WaitStored(0)
	added := p.SendVideo("Meanwhile.mkv", proctest.EpisodeSize)
	p.PlayAt(p.URL, added)
	for _, path := range []string{"/api/files", "/api/stream/" + p.film.ID, p.TicketPath(added.ID)} {
		wait.Until(t, "the attic refuses "+path, func() bool {
			res, body := p.GetWith(p.atticURL+path, "Authorization", "Bearer "+p.Token)
			return res.StatusCode == http.StatusServiceUnavailable && strings.Contains(string(body), "upgrade TelePlay on the machine "+second)
		})
	}
	p.waitLastCopy()
	if standbyMustStop {
		p.Node.Stop()
		wait.Until(t, "the release refuses to lead", func() bool { return strings.Contains(p.attic.Log(), "this node cannot lead") })
		p.StartLeader()
	}
	if log := p.attic.Log(); strings.Contains(log, "this node leads") {
		t.Errorf("the attic has become a second leader:\n%s", log)
	}
	check.Equal(t, p.keptChunks(), kept)

	p.upgrade(second)
	p.WaitLibrary(p.atticURL)
	p.WaitStored(proctest.EpisodeSize)
	downloads := len(p.Fetched(t.Context()))
	p.PlayAt(p.atticURL, p.film)
	p.PlayAt(p.URL, p.film)
	for _, r := range p.Fetched(t.Context())[downloads:] {
		if !slices.Contains(p.Downloads(added), r) && r.Offset >= 1<<20 { // the leader may still read the new film
			t.Errorf("the last copy plays with the download %+v", r)
		}
	}
	check.Equal(t, p.keptChunks(), kept)
	p.waitLastCopy()
}

// testInvitationOfAnotherVersion: leader and machine are the shell commands that choose the programs.
func testInvitationOfAnotherVersion(t *testing.T, leader, machine, earlier string) {
	s := proctest.NewHomeSite(t, leader, 0)
	var made struct{ Line string }
	s.Call(http.MethodPost, "/api/admin/invitations", map[string]any{}, &made)
	env := []string{"DATA_DIR=" + t.TempDir(), fmt.Sprint("CLUSTER_BIND=127.0.0.2:", freeport.For(t))}
	join := proctest.StartProcessUnder(t, machine, env, "cluster", "join", made.Line)
	if join.WaitExit() == 0 {
		t.Error("a machine with another version has joined")
	}
	proctest.WantText(t, strings.Join(strings.Fields(join.Log()), " "), "Upgrade the "+earlier)
}
