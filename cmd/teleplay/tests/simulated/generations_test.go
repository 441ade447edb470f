package simulated_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// twoGenerations is a leader with a backup and a file in its trash, and a follower.
type twoGenerations struct {
	*simulatedNode
	follower *simulatedNode
	key      backup.Key
	tape     int32
}

func inTwoGenerations(t *testing.T, test func(*twoGenerations)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		g := &twoGenerations{simulatedNode: newSimulatedNode(t)}
		g.follower = g.addFollower()
		token, _ := g.logIn(0)
		g.send(0, 1000, 0)
		g.wait(joinTime)
		var all struct{ Files []struct{ ID int32 } }
		g.call(token, "GET", "/api/files", nil, &all)
		g.tape = all.Files[0].ID
		g.call(token, "DELETE", fmt.Sprint("/api/files/", g.tape), nil, nil)
		g.key = g.backUpNow(token)
		test(g)
	})
}

func (n *simulatedNode) backUpNow(token string) backup.Key {
	var status proctest.BackupView
	n.call(token, "POST", proctest.BackupPath, nil, &status)
	n.wait(5 * time.Second)
	return check.Must(backup.ParseKey(status.Key))(n.t)
}

// thirdMachine returns a node that knows the follower, and has not started yet.
func (g *twoGenerations) thirdMachine() *simulatedNode {
	machine := *g.simulatedTelegram
	machine.data = g.t.TempDir()
	n := &simulatedNode{simulatedTelegram: &machine, network: g.network, host: g.follower.host.Next(), stop: func() {}}
	n.env = []string{"CLUSTER_SECRET=" + proctest.ClusterSecret, fmt.Sprintf("CLUSTER_BIND=%v:7946", n.host),
		fmt.Sprintf("CLUSTER_SEEDS=%v:7946", g.follower.host), "NODE_NAME=new"}
	g.t.Cleanup(func() { n.stop() })
	return n
}

// restoreOn restores the library on a stopped node, which does not start yet.
func (g *twoGenerations) restoreOn(n *simulatedNode) {
	n.follows = false
	check.Must(n.restoreHere(g.key, "", "CLUSTER_SECRET="+proctest.ClusterSecret))(g.t)
}

// rescueOn takes the file out of the trash, and returns a token.
func (g *twoGenerations) rescueOn(n *simulatedNode) string {
	token, _ := n.logIn(0)
	n.call(token, "POST", "/api/trash/restore", map[string]any{"file_ids": []int32{g.tape}}, nil)
	return token
}

func (g *twoGenerations) wantTapeAt(n *simulatedNode, token string) {
	g.t.Helper()
	if status, body := n.request(token, "GET", fmt.Sprint("/api/stream/", g.tape), nil); status != 200 || !bytes.Equal(body, contentOfSize(1000)) {
		g.t.Errorf("the rescued file has the status %d, and the body %.100q", status, body)
	}
	proctest.WantText(g.t, g.textsIn(g.info.Channels[0].ID), "Uploaded to TelePlay")
}

func (n *simulatedNode) wantSuperseded(within time.Duration) {
	n.t.Helper()
	if err := n.tryStart(within); !errors.Is(err, backup.ErrSuperseded) {
		n.t.Fatalf("the node of the earlier generation ends with %v", err)
	}
}

// withoutInternet cuts the next start of a node off from Telegram.
func (n *simulatedNode) withoutInternet(start func()) {
	n.offline = true
	start()
	n.offline = false
}

func TestTheOldLeaderStartsFirstAfterAPowerCut(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		g.crash()
		g.follower.stop()
		g.restoreOn(g.follower)
		g.follower.start()
		token := g.rescueOn(g.follower)
		g.follower.crash()

		g.wait(2 * simulatedTrashLife)
		g.wantSuperseded(5 * time.Second)
		g.withoutInternet(func() { g.wantSuperseded(time.Second) })
		g.follower.start()
		g.wait(5 * time.Minute)
		g.wantTapeAt(g.follower, token)
	})
}

func TestAFollowerTellsTheOldLeaderWithoutTheInternet(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		g.crash()
		restored := g.thirdMachine()
		g.restoreOn(restored)
		restored.start()
		token := g.rescueOn(restored)
		g.wait(joinTime)
		restored.crash()
		g.follower.crash()

		g.withoutInternet(func() {
			time.AfterFunc(time.Minute, func() { g.follower.start() })
			g.wantSuperseded(2 * time.Minute)
		})
		restored.withoutInternet(func() { restored.start() })
		g.wait(time.Minute)
		g.follower.call(token, "GET", fmt.Sprint("/api/files/", g.tape), nil, nil)
	})
}

func TestARestoredNodeNeverYieldsToTheRunningLeader(t *testing.T) {
	for _, laterProtocol := range []int{0, 1} {
		t.Run(fmt.Sprint("later protocol ", laterProtocol), func(t *testing.T) {
			inTwoGenerations(t, func(g *twoGenerations) {
				g.stop()
				restored := g.thirdMachine()
				g.restoreOn(restored)
				g.laterProtocol = laterProtocol
				time.AfterFunc(30*time.Second, func() { restored.start() })
				g.wantSuperseded(45 * time.Second)
				token := g.rescueOn(restored)
				g.wait(5 * time.Minute)
				g.wantTapeAt(g.follower, token)
				restored.wantAlarmKinds(token, "")
			})
		})
	}
}

func TestATrialRestoreIsUndone(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		token, _ := g.logIn(0)
		g.call(token, "POST", "/api/folders", map[string]any{"name": "After the backup"}, nil)
		g.stop()
		laptop := g.thirdMachine()
		g.restoreOn(laptop)
		laptop.start()
		g.send(0, 2000, 0)
		g.wait(joinTime)
		laptop.stop()
		g.wantSuperseded(5 * time.Second)

		g.must(recovery.MakeCurrent(g.t.Context(), &cli.Program{Stdout: io.Discard, Stderr: io.Discard}, g.connectedSettings(), g.log))
		g.start()
		g.wait(2 * simulatedTrashLife)
		status, _ := g.request(token, "GET", "/api/files", nil)
		check.Equal(g.t, status, 401)
		token = g.rescueOn(g.simulatedNode)
		g.wantTapeAt(g.follower, token)
		for path, text := range map[string]string{"/api/files": "2000.zip", "/api/folders": "After the backup"} {
			_, body := g.request(token, "GET", path, nil)
			check.Equal(g.t, strings.Count(string(body), `"`+text+`"`), 1)
		}
		laptop.wantSuperseded(5 * time.Second)
	})
}

func TestARestorePrefersTheLatestGeneration(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		oldToken, _ := g.logIn(0)
		g.follower.stop()
		g.stop()
		restored := g.thirdMachine()
		g.restoreOn(restored)
		restored.start()
		restored.backUpNow(g.rescueOn(restored))
		restored.stop()

		home := homecopy.In(g.data)
		before := home.All()
		g.withoutInternet(func() { g.start() })
		g.wait(joinTime)
		g.backUpNow(oldToken)
		g.wait(time.Minute)
		g.stop()
		newest := home.All()[0]
		if slices.Contains(before, newest) {
			t.Fatal("the old leader has made no backup at home")
		}
		g.must(os.Link(home.Path(newest.Name), filepath.Join(string(homecopy.In(restored.data)), newest.Name)))
		for _, n := range []*simulatedNode{restored, g.simulatedNode} { // the later generation is at home, or only in the channel
			g.restoreOn(n)
			n.start()
			token, _ := n.logIn(0)
			g.wantTapeAt(n, token)
			n.stop()
		}
	})
}

func TestACopiedDirectoryNeverFollowsSilently(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		token, _ := g.logIn(0)
		g.stop()
		copied := g.thirdMachine()
		g.must(os.CopyFS(copied.data, os.DirFS(g.data)))
		g.must(os.Remove(filepath.Join(copied.data, "node.key")))
		g.start()
		g.wait(joinTime)
		copied.start()
		g.wait(joinTime)
		_, status := g.request(token, "GET", "/api/admin/status", nil)
		proctest.WantText(t, string(status), "This node has a library of its own, but follows another node")
	})
}

func TestARebuiltLibraryLeadsAfterAnEarlierRestore(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		g.stop()
		g.restoreOn(g.simulatedNode)
		g.start()
		g.wait(joinTime)
		for _, data := range []string{g.data, g.t.TempDir()} { // this machine knows the generation, or only the follower does
			g.stop()
			g.data = data
			(&proctest.BackupFixture{Fixture: &proctest.Fixture{T: g.t, Data: data}}).DeleteDatabase()
			check.Must(g.rebuild())(g.t)
			g.must(g.tryStart(time.Minute))
		}
	})
}
