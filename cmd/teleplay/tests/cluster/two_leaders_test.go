package cluster_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestTwoLeadersMeet connects two nodes that both lead already, each with its own library. Both
// nodes must then follow the same leader, and the other one must stop leading.
func TestTwoLeadersMeet(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	cluster := proctest.ClusterSettings(seed)
	f := proctest.NewFixtureUnder(t, ":", cluster, "--bots=3")
	id := f.SendSynthetic(1, 1000, 0)
	f.Node.Kill()
	dir := t.TempDir()
	peers := fmt.Sprintf(`{"peers":[{"address":%q,"seen":%q}]}`, seed, time.Now().Format(time.RFC3339))
	if err := os.WriteFile(filepath.Join(dir, "peers.json"), []byte(peers), 0o600); err != nil {
		t.Fatal(err)
	}
	other, url := f.AddCandidate(dir)
	wait.Until(t, "the other node leads", func() bool { return strings.Contains(other.Log(), "this node leads") })
	// The other node is frozen until both lead, because a node that meets a leader during its start follows it.
	check.OK(t, other.Cmd.Process.Signal(syscall.SIGSTOP))
	f.Start(cluster...) // this node leads for the second time now, and the other one for the first time, so both must prefer this one
	check.OK(t, other.Cmd.Process.Signal(syscall.SIGCONT))
	f.Client.Node = url
	wait.Until(t, "the other node serves the library of the preferred leader", func() bool {
		return f.API(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
	})
	if !strings.Contains(other.Log(), "another node already leads") {
		t.Error("a node that stopped leading did not log that another node already leads, want this log line")
	}
}

// TestFollowerStartsFirst starts a node that has no library of its own and has once found a leader.
// If this node starts before the leader, it must wait for the leader instead of creating a library.
func TestFollowerStartsFirst(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	cluster := proctest.ClusterSettings(seed)
	f := proctest.NewFixtureUnder(t, ":", cluster, "--bots=3")
	id, dir := f.SendSynthetic(1, 1000, 0), t.TempDir()
	other, _ := f.AddCandidate(dir, "CLUSTER_SEEDS="+seed)
	wait.Until(t, "the second node finds the leader", func() bool { return strings.Contains(other.Log(), "another node already leads") })
	other.Kill()
	f.Node.Kill()
	other, url := f.StartCandidate(dir, "CLUSTER_SEEDS="+seed)
	wait.Until(t, "the second node waits for the leader", func() bool { return strings.Contains(other.Log(), "this node waits for the node with the library") })
	f.Start(cluster...)
	f.Client.Node = url
	wait.Until(t, "the second node serves the leader's library", func() bool {
		return f.API(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
	})
}

// TestOlderNodeFollows starts a node that cannot read the library, because a newer version of
// TelePlay has written it. The node must follow the leader.
func TestOlderNodeFollows(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	database, seed := "DATABASE_URL="+server.URL("postgres"), fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", []string{"CLUSTER_SECRET=" + proctest.ClusterSecret, database, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1"},
		"--bots=3")
	id := f.SendSynthetic(1, 1000, 0)
	db, err := pgx.Connect(t.Context(), server.URL("postgres"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close(t.Context())
	if _, err := db.Exec(t.Context(), `INSERT INTO goose_db_version (version_id, is_applied) VALUES (99, true)`); err != nil {
		t.Fatal(err)
	}
	older, url := f.AddCandidate(t.TempDir(), database, "CLUSTER_SEEDS="+seed)
	wait.Until(t, "the log of the older node says why it cannot lead", func() bool { return strings.Contains(older.Log(), "a newer teleplay wrote it") })
	f.Client.Node = url
	if err := f.API(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil); err != nil {
		t.Errorf("the older node does not return a file of the leader's library: %v", err)
	}
}
