package main

import (
	"cmp"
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
	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const testClusterSecret = "a secret of at least thirty-two bytes"

// joinNode starts another node of the cluster. The parameter address is the node's IP address and
// port for other nodes. Apart from settings for the test, the node gets only the cluster secret and
// the address of the first node. joinNode returns the process and the URL of the new node.
func (f *fixture) joinNode(address string) (p *process, url string) {
	f.t.Helper()
	dir, port := f.t.TempDir(), freeport.For(f.t)
	if err := storeAuthKeys(f.t.Context(), f.tg.control, f.tg.fakeReady, dir, cmp.Or(f.secret, testSecret)); err != nil {
		f.t.Fatal(err)
	}
	p = startProcess(f.t, []string{
		"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_SEEDS=" + f.seed,
		"TELEGRAM_DC_ADDR=" + f.tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + f.tg.PublicKeyFile,
		"CLUSTER_BIND=" + address, "CLUSTER_ADVERTISE=" + address[:strings.IndexByte(address, ':')],
		"FFMPEG_PATH=off", "DATA_DIR=" + dir, "SERVER_HOST=127.0.0.1", fmt.Sprintf("SERVER_PORT=%d", port), "PRIVATE_BIND=127.0.0.1:0",
		"CACHE_MEMORY=64MiB", "CACHE_DISK_SIZE=256MiB",
	}, "serve", "--no-limits")
	waitNode(f.t, p, port)
	return p, fmt.Sprintf("http://127.0.0.1:%d", port)
}

// TestNodesJoinBySecret checks that nodes with only the cluster secret serve the library, and that
// they share most chunks of a film instead of each downloading it from Telegram. When one node
// dies, streams of other nodes must continue.
func TestNodesJoinBySecret(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := newFixtureUnder(t, ":", []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1", "CACHE_DISK_SIZE=256MiB"}, "--bots=3")
	f.seed = seed
	victim, second := f.joinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(t)))
	last, third := f.joinNode(fmt.Sprintf("127.0.0.3:%d", freeport.For(t)))
	wait.Until(t, "all nodes know that three nodes store files", func() bool {
		return !slices.ContainsFunc([]*process{f.node, victim, last}, func(p *process) bool { return !strings.Contains(p.log(), `msg="ring changed" nodes=3`) })
	})

	const size = 40_000_000
	id := f.sendSynthetic(7, size, 0)
	want := sha256.New()
	if _, err := io.Copy(want, &syntheticReader{seed: 7, end: size}); err != nil {
		t.Fatal(err)
	}
	read := func(url string) {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url+"/api/stream/"+id, nil)
		if err != nil {
			t.Error(err)
			return
		}
		req.Header.Set("Authorization", "Bearer "+f.token)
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
	for _, url := range []string{f.url, second, third, third, f.url, second} {
		all.Go(func() { read(url) })
	}
	all.Wait()
	var fetched int64
	for _, r := range f.fetched(t.Context()) {
		fetched += r.Limit
	}
	if fetched > size*3/2 { // some chunks are downloaded twice when a node is slow, as all nodes are with the race detector
		t.Errorf("downloaded %d MB from Telegram for a film of %d MB with 6 viewers on 3 nodes", fetched/1_000_000, size/1_000_000)
	}

	id = f.sendSynthetic(8, size, 0)
	want.Reset()
	if _, err := io.Copy(want, &syntheticReader{seed: 8, end: size}); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		all.Go(func() { read(third) })
	}
	victim.kill()
	all.Wait()
}

// newTwoNodes starts the first node of a cluster and prepares a second one. Both nodes have all
// settings that a leader needs. The result other is the URL of the second node. The function
// start[0] starts the first node again, and start[1] starts the second node.
func newTwoNodes(t *testing.T) (f *fixture, other string, start [2]func() *process) {
	needs.Program(t, "PostgreSQL")
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	shared := []string{"CLUSTER_SECRET=" + testClusterSecret, "DATABASE_URL=" + server.URL("postgres"), "LOG_LEVEL=debug", "ADMIN_USERS=777000001"}
	first := append(shared, "CLUSTER_BIND="+seed, "CLUSTER_ADVERTISE=127.0.0.1")
	f = newFixtureUnder(t, ":", first, "--bots=3")
	dir, port := t.TempDir(), freeport.For(t)
	if err := storeAuthKeys(t.Context(), f.tg.control, f.tg.fakeReady, dir, testSecret); err != nil {
		t.Fatal(err)
	}
	second := append(shared, "CLUSTER_SEEDS="+seed, fmt.Sprintf("CLUSTER_BIND=127.0.0.2:%d", freeport.For(t)), "CLUSTER_ADVERTISE=127.0.0.2")
	start[0] = func() *process { f.start(first...); return f.node }
	start[1] = func() *process {
		p := startProcess(t, append(f.tg.nodeSettings(dir, port), second...), "serve", "--no-limits")
		waitNode(t, p, port)
		return p
	}
	return f, fmt.Sprintf("http://127.0.0.1:%d", port), start
}

// waitNewLeader makes the test send its requests to the node with the URL other. It waits until
// this node can return the file with this id from the library, which needs a leader. It returns how
// long that took.
func (f *fixture) waitNewLeader(other, id string) time.Duration {
	f.t.Helper()
	started := time.Now()
	f.url, f.demoClient.node = other, other
	wait.Until(f.t, "another node leads", func() bool { return f.api(f.t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil })
	return time.Since(started)
}

// sendPrepared sends a film to the bot and waits until both nodes have the film's beginning. It
// also reads another film at the first node, so that this node has chunks to hand over.
func (f *fixture) sendPrepared(seed uint32, size int64) (id string) {
	f.t.Helper()
	wait.Until(f.t, "the first node knows that two nodes store files", func() bool { return strings.Contains(f.node.log(), "nodes=2") })
	id = f.sendSynthetic(seed, size, 0)
	wait.Until(f.t, "the other node of the cluster has the film's beginning", func() bool {
		return regexp.MustCompile(`offered the starts and indexes of films to other nodes" chunks=\d+ taken=[1-9]`).MatchString(f.node.log())
	})
	if _, _, err := f.get(f.sendSynthetic(1, 20_000_000, 0), "", io.Discard); err != nil {
		f.t.Fatal(err)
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
	id := f.sendPrepared(seed, size)
	finish := f.stopDuringStream(id, seed, size)
	d := f.waitNewLeader(other, id)
	t.Logf("the other node led after %v", d)
	if timed && d > 5*time.Second {
		t.Errorf("no node led for %v after the leader was stopped, want at most 5 s", d)
	}
	finish()
	if log := f.node.log(); !strings.Contains(log, "offered the most useful chunks in memory to other nodes") || strings.Contains(log, "taken=0") {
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
	before := f.sendSynthetic(1, 1000, 0)

	f.node.kill()
	t.Logf("the other node led after %v", f.waitNewLeader(other, before))
	if after := f.sendSynthetic(2, 1000, 0); after == before {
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
	f := newFixtureUnder(t, ":", []string{
		"CLUSTER_SECRET=" + testClusterSecret, "DATABASE_URL=" + server.URL("postgres"),
		fmt.Sprintf("CLUSTER_BIND=127.0.0.1:%d", freeport.For(t)), "CLUSTER_ADVERTISE=127.0.0.1",
	}, "--bots=2")
	id := f.sendSynthetic(1, 1000, 0)
	db, err := pgx.Connect(t.Context(), server.URL("postgres"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close(t.Context())
	var taken, now int64
	if err := db.QueryRow(t.Context(), "UPDATE lease SET epoch = epoch + 1, holder = 'another', expires_at = clock_timestamp() + interval '3 s' RETURNING epoch").Scan(&taken); err != nil {
		t.Fatal(err)
	}
	wait.Until(t, "the node leads again", func() bool {
		if err := db.QueryRow(t.Context(), "SELECT epoch FROM lease").Scan(&now); err != nil {
			t.Fatal(err)
		}
		return now > taken && f.api(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
	})
	if after := f.sendSynthetic(2, 1000, 0); after == id {
		t.Error("the node gave a new file the id of an earlier file after it had lost the lease and led again, want a new id")
	}
}

// TestSecondNodeWithFileLibrary starts a second node with its own SQLite library. It must follow
// the leader: with two leaders each library would get only some of the new files.
func TestSecondNodeWithFileLibrary(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := newFixtureUnder(t, ":", []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1"}, "--bots=3")
	id := f.sendSynthetic(1, 1000, 0)
	dir, port := t.TempDir(), freeport.For(t)
	if err := storeAuthKeys(t.Context(), f.tg.control, f.tg.fakeReady, dir, testSecret); err != nil {
		t.Fatal(err)
	}
	other := startProcess(t, append(f.tg.nodeSettings(dir, port), "CLUSTER_SECRET="+testClusterSecret,
		"CLUSTER_SEEDS="+seed, fmt.Sprintf("CLUSTER_BIND=127.0.0.2:%d", freeport.For(t)), "CLUSTER_ADVERTISE=127.0.0.2"), "serve", "--no-limits")
	waitNode(t, other, port)
	f.demoClient.node = fmt.Sprintf("http://127.0.0.1:%d", port)
	wait.Until(t, "the second node serves the library of the first one", func() bool {
		return f.api(t.Context(), http.MethodGet, "/api/files/"+id, nil, nil) == nil
	})
}
