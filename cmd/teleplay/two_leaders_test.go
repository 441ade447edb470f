package main

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// addCandidate starts another node of the cluster with all settings that a leader needs, and waits
// until the node is ready.
func (f *fixture) addCandidate(dir string, more ...string) (p *process, url string) {
	f.t.Helper()
	p, url = f.startCandidate(dir, more...)
	waitServing(f.t, p, url)
	return p, url
}

func (f *fixture) startCandidate(dir string, more ...string) (p *process, url string) {
	f.t.Helper()
	port := freeport.For(f.t)
	if err := storeAuthKeys(f.t.Context(), f.tg.control, f.tg.fakeReady, dir, testSecret); err != nil {
		f.t.Fatal(err)
	}
	p = startProcess(f.t, append(f.tg.nodeSettings(dir, port), append(more, "CLUSTER_SECRET="+testClusterSecret,
		fmt.Sprintf("CLUSTER_BIND=127.0.0.2:%d", freeport.For(f.t)), "CLUSTER_ADVERTISE=127.0.0.2")...), "serve", "--no-limits")
	return p, fmt.Sprintf("http://127.0.0.1:%d", port)
}

// TestTwoLeadersMeet connects two nodes that both lead already, each with its own library. Both
// nodes must then follow the same leader, and the other one must stop leading.
func TestTwoLeadersMeet(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	cluster := []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1"}
	f := newFixtureUnder(t, ":", cluster, "--bots=3")
	id := f.sendSynthetic(1, 1000, 0)
	f.node.kill()
	dir := t.TempDir()
	peers := fmt.Sprintf(`{"peers":[{"address":%q,"seen":%q}]}`, seed, time.Now().Format(time.RFC3339))
	if err := os.WriteFile(filepath.Join(dir, "peers.json"), []byte(peers), 0o600); err != nil {
		t.Fatal(err)
	}
	other, url := f.addCandidate(dir)
	wait.Until(t, "the other node leads", func() bool { return strings.Contains(other.log(), "this node leads") })
	f.start(cluster...) // this node leads for the second time now, and the other one for the first time, so both must prefer this one
	f.demoClient.node = url
	wait.Until(t, "the other node serves the library of the preferred leader", func() bool {
		return f.api(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
	})
	if !strings.Contains(other.log(), "another node already leads") {
		t.Error("a node that stopped leading did not log that another node already leads, want this log line")
	}
}

// TestFollowerStartsFirst starts a node that has no library of its own and has once found a leader.
// If this node starts before the leader, it must wait for the leader instead of creating a library.
func TestFollowerStartsFirst(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	cluster := []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1"}
	f := newFixtureUnder(t, ":", cluster, "--bots=3")
	id, dir := f.sendSynthetic(1, 1000, 0), t.TempDir()
	other, _ := f.addCandidate(dir, "CLUSTER_SEEDS="+seed)
	wait.Until(t, "the second node finds the leader", func() bool { return strings.Contains(other.log(), "another node already leads") })
	other.kill()
	f.node.kill()
	other, url := f.startCandidate(dir, "CLUSTER_SEEDS="+seed)
	wait.Until(t, "the second node waits for the leader", func() bool { return strings.Contains(other.log(), "this node waits for the node with the library") })
	f.start(cluster...)
	f.demoClient.node = url
	wait.Until(t, "the second node serves the leader's library", func() bool {
		return f.api(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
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
	f := newFixtureUnder(t, ":", []string{"CLUSTER_SECRET=" + testClusterSecret, database, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1"}, "--bots=3")
	id := f.sendSynthetic(1, 1000, 0)
	db, err := pgx.Connect(t.Context(), server.URL("postgres"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close(t.Context())
	if _, err := db.Exec(t.Context(), `INSERT INTO goose_db_version (version_id, is_applied) VALUES (99, true)`); err != nil {
		t.Fatal(err)
	}
	older, url := f.addCandidate(t.TempDir(), database, "CLUSTER_SEEDS="+seed)
	wait.Until(t, "the log of the older node says why it cannot lead", func() bool { return strings.Contains(older.log(), "a newer teleplay wrote it") })
	f.demoClient.node = url
	if err := f.api(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil); err != nil {
		t.Errorf("the older node does not return a file of the leader's library: %v", err)
	}
}
