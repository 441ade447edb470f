package proctest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// HomeSite is a leader, and followers that have only the cluster secret. Each node has a disk cache.
// Without helper bots, only the leader has a bot.
type HomeSite struct {
	*Fixture
	Settings      []string // of all nodes
	LeaderAddress string   // for other nodes
	Followers     []*HomeNode
	lastSeed      uint32
}

// HomeNode is a follower. It keeps its data and its addresses when it starts again.
type HomeNode struct {
	*Process
	Name, URL string
	Data      string // its data directory
	before    string // shell commands that run before the node starts
	Env       []string
}

// NewHomeSite starts the leader. before has the shell commands that run first.
func NewHomeSite(t *testing.T, before string, helperBots int, settings ...string) *HomeSite {
	t.Helper()
	s := &HomeSite{
		LeaderAddress: fmt.Sprintf("127.0.0.1:%d", freeport.For(t)),
		Settings:      append([]string{"CLUSTER_SECRET=" + ClusterSecret, "CACHE_DISK_SIZE=256MiB"}, settings...),
	}
	s.Fixture = NewFixtureUnder(t, before, s.LeaderSettings(), fmt.Sprint("--bots=", 1+helperBots))
	return s
}

func (s *HomeSite) LeaderSettings() []string {
	return append([]string{"NODE_NAME=leader", "CLUSTER_BIND=" + s.LeaderAddress, "CLUSTER_ADVERTISE=127.0.0.1", "AUTH_USERS=777000001"}, s.Settings...)
}

// Join starts a new follower. before has the shell commands that run first.
func (s *HomeSite) Join(before string) *HomeNode {
	s.T.Helper()
	host, port, dir := fmt.Sprint("127.0.0.", 2+len(s.Followers)), freeport.For(s.T), s.T.TempDir()
	s.Telegram.StoreKeys(s.T, dir)
	n := &HomeNode{Name: fmt.Sprint("follower", 1+len(s.Followers)), URL: fmt.Sprint("http://127.0.0.1:", port), Data: dir, before: before}
	cluster := ClusterSettings(fmt.Sprint(host, ":", freeport.For(s.T)), "NODE_NAME="+n.Name, "CLUSTER_SEEDS="+s.LeaderAddress)
	n.Env = slices.Concat(s.Telegram.machineSettings(dir, port), cluster, s.Settings)
	s.Followers = append(s.Followers, n)
	s.StartFollower(n)
	return n
}

func (s *HomeSite) StartFollower(n *HomeNode) {
	s.T.Helper()
	n.Process = StartProcessUnder(s.T, n.before, n.Env, "serve", "--no-limits")
	s.WaitLibrary(n.URL)
}

// StartLeader starts the leader again.
func (s *HomeSite) StartLeader() {
	s.T.Helper()
	s.Node = StartProcessUnder(s.T, s.Before, append(s.Telegram.NodeSettings(s.Data, s.Port), s.LeaderSettings()...), "serve", "--no-limits")
	s.WaitLibrary(s.URL)
}

// WaitLibrary waits until a node serves the library. It does not ask /ready, which also needs Telegram.
func (s *HomeSite) WaitLibrary(url string) {
	s.T.Helper()
	wait.Until(s.T, url+" serves the library", func() bool {
		return httpcall.JSON(s.T.Context(), http.MethodGet, url+"/api/files", s.Token, nil, nil) == nil
	})
}

// WaitOwners waits until the leader reports that this many nodes own a share of the chunks.
func (s *HomeSite) WaitOwners(count int) {
	s.T.Helper()
	wait.Until(s.T, fmt.Sprint(count, " nodes own a share"), func() bool {
		return len(slices.DeleteFunc(s.StatusNodes(s.URL), func(n NodeInStatus) bool { return n.Share == 0 || n.State == "gone" })) == count
	})
}

// WaitLimit waits until the site may keep at least this many bytes. The leader then knows the disks of the nodes.
func (s *HomeSite) WaitLimit(bytes int64) {
	s.T.Helper()
	wait.Until(s.T, fmt.Sprintf("the site may keep %d bytes", bytes), func() bool { return s.Keeps().Limit >= bytes })
}

// SendVideo sends a film to the bot.
func (s *HomeSite) SendVideo(name string, size int64) SyntheticFilm {
	s.T.Helper()
	s.lastSeed++
	id, err := s.SendFile(s.T.Context(), map[string]any{"media": map[string]any{
		"kind": "video", "file_name": name, "mime_type": "video/x-matroska", "duration": 1200, "width": 1920, "height": 1080,
		"source": map[string]any{"seed": s.lastSeed, "size": size},
	}})
	check.OK(s.T, err)
	return SyntheticFilm{id, s.lastSeed, size}
}

// EpisodeSize is the size of an episode. Its last chunk is short. A season is small, because keeping is slow
// on a busy machine. With the setting TwoNodesNeeded, it does not fit on one node.
const EpisodeSize, TwoNodesNeeded = 4<<20 + 77, "KEEP_SIZE=8MiB"

// SendSeason sends three episodes to the bot.
func (s *HomeSite) SendSeason() (episodes []SyntheticFilm) {
	s.T.Helper()
	for i := range 3 {
		episodes = append(episodes, s.SendVideo(fmt.Sprintf("Show S01E%02d.mkv", 1+i), EpisodeSize))
	}
	return episodes
}

// KeepSeason keeps the first season of the user's only series.
func (f *Fixture) KeepSeason() {
	f.T.Helper()
	var series []struct{ Key string }
	wait.Until(f.T, "the episodes form a series", func() bool {
		f.Call(http.MethodGet, "/api/series", nil, &series)
		return len(series) == 1
	})
	f.Call(http.MethodPost, "/api/keeps", map[string]any{"series_key": series[0].Key, "season": 1}, nil)
}

// KeepList has those fields of GET /api/keeps that the tests read.
type KeepList struct {
	Keeps []struct {
		Size, Stored int64
		Problem      string
	}
	Limit int64
}

func (l *KeepList) logAfterFailure(t *testing.T) {
	if t.Failed() {
		t.Logf("the keeps: %+v", *l)
	}
}

func (f *Fixture) Keeps() (list KeepList) {
	f.T.Helper()
	f.Call(http.MethodGet, "/api/keeps", nil, &list)
	return list
}

// WaitStored waits until the user's keeps have this many bytes on the nodes' disks.
func (f *Fixture) WaitStored(bytes int64) {
	f.T.Helper()
	var list KeepList
	defer list.logAfterFailure(f.T)
	wait.Until(f.T, fmt.Sprintf("%d bytes are kept", bytes), func() bool {
		list = f.Keeps()
		stored := int64(0)
		for _, k := range list.Keeps {
			stored += k.Stored
		}
		return stored == bytes
	})
}

// WaitProblem waits until a keep of the user has a problem that contains text.
func (f *Fixture) WaitProblem(text string) {
	f.T.Helper()
	var list KeepList
	defer list.logAfterFailure(f.T)
	wait.Until(f.T, "a keep has a problem with: "+text, func() bool {
		list = f.Keeps()
		for _, k := range list.Keeps {
			if strings.Contains(k.Problem, text) {
				return true
			}
		}
		return false
	})
}

func (f *Fixture) WaitAtHome(film SyntheticFilm) {
	f.T.Helper()
	wait.Until(f.T, fmt.Sprintf("film %d is at home", film.Seed), func() bool {
		var file struct {
			AtHome bool `json:"at_home"`
		}
		f.Call(http.MethodGet, "/api/files/"+film.ID, nil, &file)
		return file.AtHome
	})
}

// KeepAnotherFilm keeps a new film, waits until it is stored, and stops keeping it. The site stores older keeps
// first, so afterwards it has begun each download that it considers necessary for them.
func (s *HomeSite) KeepAnotherFilm() {
	s.T.Helper()
	film := s.SendVideo(fmt.Sprintf("Film %c.mkv", 'A'+s.lastSeed), 3<<20)
	var keep struct{ ID int32 }
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.ID)}, &keep)
	s.WaitAtHome(film)
	s.Call(http.MethodDelete, fmt.Sprint("/api/keeps/", keep.ID), nil, nil)
}

func (s *HomeSite) RecoveryKey() string {
	var state struct {
		Key string `json:"recovery_key"`
	}
	s.Call(http.MethodGet, "/api/admin/backup", nil, &state)
	return state.Key
}
