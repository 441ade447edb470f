package cluster_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func (n invitingNode) inviteTo(site string) string {
	n.T.Helper()
	n.invite() // it makes the node a cluster
	var made struct{ Line string }
	n.Call(http.MethodPost, "/api/admin/invitations", map[string]any{"site": site}, &made)
	return made.Line
}

// The old machine has all its settings in the environment, and the last copy of a film.
func TestAFormerLeaderJoinsWithItsLastCopy(t *testing.T) {
	t.Parallel()
	const people, disk = "AUTH_USERS=777000001", "CACHE_DISK_SIZE=256MiB"
	own := []string{people, disk, fmt.Sprint("CLUSTER_BIND=127.0.0.2:", freeport.For(t))}
	s := &proctest.HomeSite{Fixture: proctest.NewFixtureUnder(t, ":", own, "--bots=1")}
	old, oldURL, database := append(s.Telegram.NodeSettings(s.Data, s.Port), own...), s.URL, filepath.Join(s.Data, config.DefaultDatabase)
	film, file := s.SendVideo("Harbour.mkv", proctest.EpisodeSize), filepath.Join(t.TempDir(), "library.backup")
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.ID)}, nil)
	s.WaitAtHome(film)
	key := s.RecoveryKey()
	s.Node.Stop()
	proctest.StartProcess(t, old, "backup", file).Finish(0, "")
	check.OK(t, s.Control.Do(t.Context(), http.MethodDelete, proctest.ChannelPosts+"/1", nil, nil))

	s.Data, s.Port = t.TempDir(), freeport.For(t)
	report := proctest.StartProcess(t, s.Telegram.NodeSettings(s.Data, s.Port), "restore", file).Finish(0, key+"\n")
	proctest.WantText(t, report, `"Harbour.mkv" is kept at home`, "Houses that have it: default")
	s.Telegram.StoreKeys(t, s.Data)
	s.StartAndLogIn(people, disk, fmt.Sprint("CLUSTER_BIND=127.0.0.1:", freeport.For(t)))
	leader := invitingNode{s.Fixture}
	line, elsewhere := leader.inviteTo(""), leader.inviteTo("Cabin")

	otherLibrary := append(slices.Clone(old), "TELEGRAM_STORAGE_CHANNEL_ID=-1001700000009")
	proctest.WantText(t, proctest.StartProcess(t, otherLibrary, "cluster", "join", line).Finish(1, ""), "its own bot or library")
	proctest.WantText(t, proctest.StartProcess(t, old, "cluster", "join", elsewhere).Finish(2, "\n"), `keeps files for the house "default"`)
	before := check.Must(os.ReadFile(database))(t)
	proctest.WantText(t, proctest.StartProcess(t, old, "cluster", "join", line).Finish(0, ""), "has joined")
	follower := proctest.StartProcess(t, old, "serve", "--no-limits")
	s.WaitLibrary(oldURL)
	s.WaitAtHome(film)
	s.PlayAt(s.URL, film)
	s.PlayAt(oldURL, film)
	proctest.WantText(t, proctest.StartProcess(t, old, "backup", file).Finish(2, ""), "has joined another leader")
	follower.Stop()
	check.Equal(t, slices.Equal(check.Must(os.ReadFile(database))(t), before), true)

	proctest.WantText(t, proctest.StartProcess(t, old, "cluster", "join", elsewhere).Finish(0, "yes\n"), "has joined")
	saved, _, _ := config.Read(old, t.TempDir())
	check.Equal(t, saved.Site, "Cabin")

	s.Node.Stop()
	proctest.StartProcess(t, old, "restore", file).Finish(0, key+"\ny\n")
	saved, _, _ = config.Read(old, t.TempDir())
	check.Equal(t, saved.JoinsCluster(), false)
}

// An earlier removal must keep out neither the invited machine nor its copy.
func TestACopyOfARunningNodeJoinsAsAnotherNode(t *testing.T) {
	t.Parallel()
	n := newInvitingNode(t)
	add := func(dir string, host, nodes int) *proctest.Process {
		env := []string{"DATA_DIR=" + dir, fmt.Sprintf("CLUSTER_BIND=127.0.0.%d:%d", host, freeport.For(t)), "SERVER_HOST=127.0.0.1",
			fmt.Sprint("SERVER_PORT=", freeport.For(t)), "PRIVATE_BIND=127.0.0.1:0", "FFMPEG_PATH=off", "CACHE_MEMORY=64MiB"}
		proctest.StartProcess(t, env, "cluster", "join", n.inviteTo("")).Finish(0, "")
		p := proctest.StartProcess(t, env, "serve")
		wait.Until(t, "the new node answers the leader", func() bool {
			return len(slices.DeleteFunc(n.StatusNodes(n.URL), func(n proctest.NodeInStatus) bool { return n.Started == nil })) == nodes
		})
		return p
	}
	first, copied := t.TempDir(), t.TempDir()
	removed := add(first, 2, 2)
	n.Call(http.MethodPost, "/api/admin/nodes/"+n.StatusNodes(n.URL)[1].ID+"/remove", map[string]any{"silent": true}, nil)
	check.Equal(t, removed.WaitExit(), 0)
	add(first, 3, 2)
	for _, name := range []string{"node.key", config.SavedFile, "setup"} {
		check.OK(t, os.WriteFile(filepath.Join(copied, name), check.Must(os.ReadFile(filepath.Join(first, name)))(t), 0o600))
	}
	add(copied, 4, 3)
}
