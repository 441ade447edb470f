package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// homeSite is a leader, and followers that have only the cluster secret. Each node has a disk cache.
// Without helper bots, only the leader has a bot.
type homeSite struct {
	*fixture
	settings      []string // of all nodes
	leaderAddress string   // for other nodes
	followers     []*homeNode
	lastSeed      uint32
}

// homeNode is a follower. It keeps its data and its addresses when it starts again.
type homeNode struct {
	*process
	name, url string
	before    string // shell commands that run before the node starts
	env       []string
}

// newHomeSite starts the leader. before has the shell commands that run first.
func newHomeSite(t *testing.T, before string, helperBots int, settings ...string) *homeSite {
	t.Helper()
	s := &homeSite{
		leaderAddress: fmt.Sprintf("127.0.0.1:%d", freeport.For(t)),
		settings:      append([]string{"CLUSTER_SECRET=" + testClusterSecret, "CACHE_DISK_SIZE=256MiB"}, settings...),
	}
	s.fixture = newFixtureUnder(t, before, s.leaderSettings(), fmt.Sprint("--bots=", 1+helperBots))
	return s
}

func (s *homeSite) leaderSettings() []string {
	return append([]string{"NODE_NAME=leader", "CLUSTER_BIND=" + s.leaderAddress, "CLUSTER_ADVERTISE=127.0.0.1", "AUTH_USERS=777000001"}, s.settings...)
}

// join starts a new follower. before has the shell commands that run first.
func (s *homeSite) join(before string) *homeNode {
	s.t.Helper()
	host, port, dir := fmt.Sprint("127.0.0.", 2+len(s.followers)), freeport.For(s.t), s.t.TempDir()
	if err := storeAuthKeys(s.t.Context(), s.tg.control, s.tg.fakeReady, dir, testSecret); err != nil {
		s.t.Fatal(err)
	}
	n := &homeNode{name: fmt.Sprint("follower", 1+len(s.followers)), url: fmt.Sprint("http://127.0.0.1:", port), before: before}
	n.env = append([]string{
		"NODE_NAME=" + n.name, "CLUSTER_SEEDS=" + s.leaderAddress, fmt.Sprintf("CLUSTER_BIND=%s:%d", host, freeport.For(s.t)), "CLUSTER_ADVERTISE=" + host,
		"TELEGRAM_DC_ADDR=" + s.tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + s.tg.PublicKeyFile,
		"FFMPEG_PATH=off", "DATA_DIR=" + dir, "SERVER_HOST=127.0.0.1", fmt.Sprint("SERVER_PORT=", port), "PRIVATE_BIND=127.0.0.1:0", "CACHE_MEMORY=64MiB",
	}, s.settings...)
	s.followers = append(s.followers, n)
	s.startFollower(n)
	return n
}

func (s *homeSite) startFollower(n *homeNode) {
	s.t.Helper()
	n.process = startProcessUnder(s.t, n.before, n.env, "serve", "--no-limits")
	s.waitLibrary(n.url)
}

// startLeader starts the leader again.
func (s *homeSite) startLeader() {
	s.t.Helper()
	s.node = startProcessUnder(s.t, s.before, append(s.tg.nodeSettings(s.data, s.port), s.leaderSettings()...), "serve", "--no-limits")
	s.waitLibrary(s.url)
}

// waitLibrary waits until a node serves the library. It does not ask /ready, which also needs Telegram.
func (s *homeSite) waitLibrary(url string) {
	s.t.Helper()
	wait.Until(s.t, url+" serves the library", func() bool {
		return callJSON(s.t.Context(), http.MethodGet, url+"/api/files", s.token, nil, nil) == nil
	})
}

// waitOwners waits until the leader reports that this many nodes own a share of the chunks.
func (s *homeSite) waitOwners(count int) {
	s.t.Helper()
	wait.Until(s.t, fmt.Sprint(count, " nodes own a share"), func() bool {
		return len(slices.DeleteFunc(s.statusNodes(s.url), func(n nodeInStatus) bool { return n.Share == 0 || n.State == "gone" })) == count
	})
}

// waitLimit waits until the site may keep at least this many bytes. The leader then knows the disks of the nodes.
func (s *homeSite) waitLimit(bytes int64) {
	s.t.Helper()
	wait.Until(s.t, fmt.Sprintf("the site may keep %d bytes", bytes), func() bool { return s.keeps().Limit >= bytes })
}

// sendVideo sends a film to the bot.
func (s *homeSite) sendVideo(name string, size int64) syntheticFilm {
	s.t.Helper()
	s.lastSeed++
	id, err := s.sendFile(s.t.Context(), map[string]any{"media": map[string]any{
		"kind": "video", "file_name": name, "mime_type": "video/x-matroska", "duration": 1200, "width": 1920, "height": 1080,
		"source": map[string]any{"seed": s.lastSeed, "size": size},
	}})
	if err != nil {
		s.t.Fatal(err)
	}
	return syntheticFilm{id, s.lastSeed, size}
}

// episodeSize is the size of an episode. Its last chunk is short. A season is small, because keeping is slow
// on a busy machine. With the setting twoNodesNeeded, it does not fit on one node.
const episodeSize, twoNodesNeeded = 4<<20 + 77, "KEEP_SIZE=8MiB"

// sendSeason sends three episodes to the bot.
func (s *homeSite) sendSeason() (episodes []syntheticFilm) {
	s.t.Helper()
	for i := range 3 {
		episodes = append(episodes, s.sendVideo(fmt.Sprintf("Show S01E%02d.mkv", 1+i), episodeSize))
	}
	return episodes
}

// call sends a request of the user to the API. The test fails if the request fails.
func (f *fixture) call(method, path string, in, out any) {
	f.t.Helper()
	if err := f.api(f.t.Context(), method, path, in, out); err != nil {
		f.t.Fatal(err)
	}
}

// keepSeason keeps the first season of the user's only series.
func (f *fixture) keepSeason() {
	f.t.Helper()
	var series []struct{ Key string }
	wait.Until(f.t, "the episodes form a series", func() bool {
		f.call(http.MethodGet, "/api/series", nil, &series)
		return len(series) == 1
	})
	f.call(http.MethodPost, "/api/keeps", map[string]any{"series_key": series[0].Key, "season": 1}, nil)
}

// keepList has those fields of GET /api/keeps that the tests read.
type keepList struct {
	Keeps []struct {
		Size, Stored int64
		Problem      string
	}
	Limit int64
}

func (l *keepList) logAfterFailure(t *testing.T) {
	if t.Failed() {
		t.Logf("the keeps: %+v", *l)
	}
}

func (f *fixture) keeps() (list keepList) {
	f.t.Helper()
	f.call(http.MethodGet, "/api/keeps", nil, &list)
	return list
}

// waitStored waits until the user's keeps have this many bytes on the nodes' disks.
func (f *fixture) waitStored(bytes int64) {
	f.t.Helper()
	var list keepList
	defer list.logAfterFailure(f.t)
	wait.Until(f.t, fmt.Sprintf("%d bytes are kept", bytes), func() bool {
		list = f.keeps()
		stored := int64(0)
		for _, k := range list.Keeps {
			stored += k.Stored
		}
		return stored == bytes
	})
}

// waitProblem waits until a keep of the user has a problem that contains text.
func (f *fixture) waitProblem(text string) {
	f.t.Helper()
	var list keepList
	defer list.logAfterFailure(f.t)
	wait.Until(f.t, "a keep has a problem with: "+text, func() bool {
		list = f.keeps()
		for _, k := range list.Keeps {
			if strings.Contains(k.Problem, text) {
				return true
			}
		}
		return false
	})
}

func (f *fixture) waitAtHome(film syntheticFilm) {
	f.t.Helper()
	wait.Until(f.t, fmt.Sprintf("film %d is at home", film.seed), func() bool {
		var file struct {
			AtHome bool `json:"at_home"`
		}
		f.call(http.MethodGet, "/api/files/"+film.id, nil, &file)
		return file.AtHome
	})
}

// setTelegram starts or stops both data centres of the fake Telegram.
func (f *fixture) setTelegram(up bool) {
	f.t.Helper()
	state := map[string]any{"up": up}
	if !up {
		state["how"] = "refuse"
	}
	for _, dc := range []string{"/dcs/2", "/dcs/4"} {
		if err := f.control.do(f.t.Context(), http.MethodPut, dc, state, nil); err != nil {
			f.t.Fatal(err)
		}
	}
}

// downloaded returns the bytes of all downloads of the films.
func (f *fixture) downloaded(films ...syntheticFilm) (n int64) {
	f.t.Helper()
	for _, r := range f.downloads(films...) {
		n += r.Limit
	}
	return n
}

// downloads returns the ranges of the films that the nodes have downloaded from Telegram so far. It leaves out
// the first chunk, which the leader's jobs for new files read at times of their own.
func (f *fixture) downloads(films ...syntheticFilm) []fetchedRange {
	f.t.Helper()
	var channel struct {
		Messages []struct {
			Media struct {
				Document string `json:"document_id"`
				Source   struct{ Seed uint32 }
			}
		}
	}
	f.tg.getJSON(f.t, fmt.Sprintf("/channels/%d/messages", -f.tg.ChannelID-1_000_000_000_000), &channel)
	documents := map[string]bool{}
	for _, m := range channel.Messages {
		documents[m.Media.Document] = slices.ContainsFunc(films, func(f syntheticFilm) bool { return f.seed == m.Media.Source.Seed })
	}
	return slices.DeleteFunc(f.fetched(f.t.Context()), func(r fetchedRange) bool { return !documents[r.Document] || r.Offset < 1<<20 })
}

// keepAnotherFilm keeps a new film, waits until it is stored, and stops keeping it. The site stores older keeps
// first, so afterwards it has begun each download that it considers necessary for them.
func (s *homeSite) keepAnotherFilm() {
	s.t.Helper()
	film := s.sendVideo(fmt.Sprintf("Film %c.mkv", 'A'+s.lastSeed), 3<<20)
	var keep struct{ ID int32 }
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.id)}, &keep)
	s.waitAtHome(film)
	s.call(http.MethodDelete, fmt.Sprint("/api/keeps/", keep.ID), nil, nil)
}
