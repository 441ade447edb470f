package cluster_test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestNodesJoinBySecret checks that nodes with only the cluster secret serve the library, and that
// they share most chunks of a film instead of each downloading it from Telegram. When one node
// dies, streams of other nodes must continue.
func TestNodesJoinBySecret(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", proctest.ClusterSettings(seed, "CACHE_DISK_SIZE=256MiB"), "--bots=3")
	f.Seed = seed
	victim, second := f.JoinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(t)))
	last, third := f.JoinNode(fmt.Sprintf("127.0.0.3:%d", freeport.For(t)))
	wait.Until(t, "all nodes know that three nodes store files", func() bool {
		return !slices.ContainsFunc([]*proctest.Process{f.Node, victim, last},
			func(p *proctest.Process) bool { return !strings.Contains(p.Log(), `msg="ring changed" nodes=3`) })
	})

	const size = 40_000_000
	id := f.SendSynthetic(7, size, 0)
	want := sha256.New()
	if _, err := io.Copy(want, &proctest.SyntheticReader{Seed: 7, End: size}); err != nil {
		t.Fatal(err)
	}
	read := func(url string) {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url+"/api/stream/"+id, nil)
		if err != nil {
			t.Error(err)
			return
		}
		req.Header.Set("Authorization", "Bearer "+f.Token)
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Error(err)
			return
		}
		defer res.Body.Close()
		got := sha256.New()
		if n, err := io.Copy(got, res.Body); err != nil || res.StatusCode != 200 || [32]byte(got.Sum(nil)) != [32]byte(want.Sum(nil)) {
			t.Errorf("the film at %s: HTTP status %d, %d bytes, error %v, or wrong bytes", url, res.StatusCode, n, err)
		}
	}
	var all sync.WaitGroup
	for _, url := range []string{f.URL, second, third, third, f.URL, second} {
		all.Go(func() { read(url) })
	}
	all.Wait()
	var fetched int64
	for _, r := range f.Fetched(t.Context()) {
		fetched += r.Limit
	}
	if fetched > size*3/2 { // some chunks are downloaded twice when a node is slow, as all nodes are with the race detector
		t.Errorf("downloaded %d MB from Telegram for a film of %d MB with 6 viewers on 3 nodes", fetched/1_000_000, size/1_000_000)
	}

	id = f.SendSynthetic(8, size, 0)
	want.Reset()
	if _, err := io.Copy(want, &proctest.SyntheticReader{Seed: 8, End: size}); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		all.Go(func() { read(third) })
	}
	victim.Kill()
	all.Wait()
}

// newTwoNodes starts the first node of a cluster and prepares a second one. Both nodes have all
// settings that a leader needs. The result other is the URL of the second node. The function
// start[0] starts the first node again, and start[1] starts the second node.
func newTwoNodes(t *testing.T) (f *proctest.Fixture, other string, start [2]func() *proctest.Process) {
	needs.Program(t, "PostgreSQL")
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	shared := []string{"CLUSTER_SECRET=" + proctest.ClusterSecret, "DATABASE_URL=" + server.URL("postgres"), "LOG_LEVEL=debug", "ADMIN_USERS=777000001"}
	first := append(shared, "CLUSTER_BIND="+seed, "CLUSTER_ADVERTISE=127.0.0.1")
	f = proctest.NewFixtureUnder(t, ":", first, "--bots=3")
	dir, port := t.TempDir(), freeport.For(t)
	f.Telegram.StoreKeys(t, dir)
	second := append(shared, "CLUSTER_SEEDS="+seed, fmt.Sprintf("CLUSTER_BIND=127.0.0.2:%d", freeport.For(t)), "CLUSTER_ADVERTISE=127.0.0.2")
	start[0] = func() *proctest.Process { f.Start(first...); return f.Node }
	start[1] = func() *proctest.Process {
		p := proctest.StartProcess(t, append(f.Telegram.NodeSettings(dir, port), second...), "serve", "--no-limits")
		proctest.WaitNode(t, p, port)
		return p
	}
	return f, fmt.Sprintf("http://127.0.0.1:%d", port), start
}

// waitNewLeader makes the test send its requests to the node with the URL other. It waits until
// this node can return the file with this id from the library, which needs a leader. It returns how
// long that took.
func waitNewLeader(f *proctest.Fixture, other, id string) time.Duration {
	f.T.Helper()
	started := time.Now()
	f.URL, f.Client.Node = other, other
	wait.Until(f.T, "another node leads", func() bool { return f.API(f.T.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil })
	return time.Since(started)
}

// sendPrepared sends a film to the bot and waits until both nodes have the film's beginning. It
// also reads another film at the first node, so that this node has chunks to hand over.
func sendPrepared(f *proctest.Fixture, seed uint32, size int64) (id string) {
	f.T.Helper()
	wait.Until(f.T, "the first node knows that two nodes store files", func() bool { return strings.Contains(f.Node.Log(), "nodes=2") })
	id = f.SendSynthetic(seed, size, 0)
	wait.Until(f.T, "the other node of the cluster has the film's beginning", func() bool {
		return regexp.MustCompile(`offered the starts and indexes of films to other nodes" chunks=\d+ taken=[1-9]`).MatchString(f.Node.Log())
	})
	if _, _, err := f.Get(f.SendSynthetic(1, 20_000_000, 0), "", io.Discard); err != nil {
		f.T.Fatal(err)
	}
	return id
}

// TestLeaderStops stops the leader with SIGTERM. Another node must lead within 5 s, before the old
// lease would have expired, and a film at the stopping node must play to its end.
func TestLeaderStops(t *testing.T) {
	timed := needs.IdleMachine(t)
	t.Parallel()
	f, other, start := newTwoNodes(t)
	start[1]()
	const seed, size = 9, 60_000_000
	id := sendPrepared(f, seed, size)
	finish := f.StopDuringStream(id, seed, size)
	d := waitNewLeader(f, other, id)
	t.Logf("the other node led after %v", d)
	if timed && d > 5*time.Second {
		t.Errorf("no node led for %v after the leader was stopped, want at most 5 s", d)
	}
	finish()
	if log := f.Node.Log(); !strings.Contains(log, "offered the most useful chunks in memory to other nodes") || strings.Contains(log, "taken=0") {
		t.Error("the leader stopped and other nodes took over no chunks from it, want that they take some")
	}
}

// TestLeaderKilled kills the leader. The other node, which has the bot's token and the same
// database, must take over, and new files must be saved. TestKilledLeaders measures how long that
// takes.
func TestLeaderKilled(t *testing.T) {
	t.Parallel()
	f, other, start := newTwoNodes(t)
	start[1]()
	before := f.SendSynthetic(1, 1000, 0)

	f.Node.Kill()
	t.Logf("the other node led after %v", waitNewLeader(f, other, before))
	if after := f.SendSynthetic(2, 1000, 0); after == before {
		t.Error("the new leader gave a new file the id of an earlier file, want a new id")
	}
}

// TestLeaseLost takes the lease away from the leader, as if another node led for 3 seconds. When
// this lease has expired, the node must lead again.
func TestLeaseLost(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	f := proctest.NewFixtureUnder(t, ":", []string{
		"CLUSTER_SECRET=" + proctest.ClusterSecret, "DATABASE_URL=" + server.URL("postgres"),
		fmt.Sprintf("CLUSTER_BIND=127.0.0.1:%d", freeport.For(t)), "CLUSTER_ADVERTISE=127.0.0.1",
	}, "--bots=2")
	id := f.SendSynthetic(1, 1000, 0)
	db, err := pgx.Connect(t.Context(), server.URL("postgres"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close(t.Context())
	var taken, now int64
	if err := db.QueryRow(t.Context(),
		"UPDATE lease SET epoch = epoch + 1, holder = 'another', expires_at = clock_timestamp() + interval '3 s' RETURNING epoch").Scan(&taken); err != nil {
		t.Fatal(err)
	}
	wait.Until(t, "the node leads again", func() bool {
		if err := db.QueryRow(t.Context(), "SELECT epoch FROM lease").Scan(&now); err != nil {
			t.Fatal(err)
		}
		return now > taken && f.API(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
	})
	if after := f.SendSynthetic(2, 1000, 0); after == id {
		t.Error("the node gave a new file the id of an earlier file after it had lost the lease and led again, want a new id")
	}
}

// TestSecondNodeWithFileLibrary starts a second node with its own SQLite library. It must follow
// the leader: with two leaders each library would get only some of the new files.
func TestSecondNodeWithFileLibrary(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", proctest.ClusterSettings(seed), "--bots=3")
	id := f.SendSynthetic(1, 1000, 0)
	dir, port := t.TempDir(), freeport.For(t)
	f.Telegram.StoreKeys(t, dir)
	other := proctest.StartProcess(t, append(f.Telegram.NodeSettings(dir, port), "CLUSTER_SECRET="+proctest.ClusterSecret,
		"CLUSTER_SEEDS="+seed, fmt.Sprintf("CLUSTER_BIND=127.0.0.2:%d", freeport.For(t)), "CLUSTER_ADVERTISE=127.0.0.2"), "serve", "--no-limits")
	proctest.WaitNode(t, other, port)
	f.Client.Node = fmt.Sprintf("http://127.0.0.1:%d", port)
	wait.Until(t, "the second node serves the library of the first one", func() bool {
		return f.API(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
	})
}
