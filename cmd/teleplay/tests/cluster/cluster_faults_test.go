package cluster_test

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// chaosTest is a cluster whose users seek in films while the test kills nodes, freezes them and
// cuts them off.
type chaosTest struct {
	*testCluster
	tickets []string // end of each film's stream URL: the film's id and a ticket; the index in the list is the seed of the film's bytes
	over    atomic.Bool
	seeks   atomic.Int64
	retried atomic.Int64   // number of failed requests to nodes that had a fault during the request
	faults  []atomic.Int64 // a counter for each node; an odd value means that the node is killed or frozen, or is not ready again yet
}

// chaosFilmSize is the size of each film in bytes. All films together are as large as the memory
// cache of one node.
const chaosFilmSize = 16 << 20

// TestClusterFaults causes one fault after the other in a cluster. Viewers must get the right bytes
// of all films, also while the leader or the database cannot be reached. Each upload must be saved
// once. Only one node may lead. No user may see the files of another user, and no secret may be
// logged. Memory, connections and repeated downloads must stay within limits.
func TestClusterFaults(t *testing.T) {
	needs.Soak(t)
	if !proctest.Isolated(t) {
		return
	}
	seed, duration := uint64(time.Now().UnixNano()), 20*time.Second
	if needs.LongVariant() {
		duration = 10 * time.Minute
	}
	t.Logf("seed of the random faults: %d", seed)
	c := &chaosTest{testCluster: newTestCluster(t, "--bots=3", "--users=2", "--rtt=20ms", "--account-rate=25000000"), faults: make([]atomic.Int64, 3)}
	c.recordLeaders()
	for film := range uint32(4) {
		id := (&proctest.Fixture{T: t, Telegram: c.tg, Client: c.Client}).SendSynthetic(film, chaosFilmSize, 0)
		var out struct{ Ticket string }
		if err := c.API(t.Context(), http.MethodPost, "/api/files/"+id+"/ticket", nil, &out); err != nil {
			t.Fatal(err)
		}
		c.tickets = append(c.tickets, id+"?ticket="+out.Ticket)
	}
	var users sync.WaitGroup
	watch := func() {
		c.over.Store(false)
		for i := range uint64(4) {
			users.Go(func() { c.seekUntilOver(rand.New(rand.NewPCG(seed, i))) })
		}
	}
	stopUsers := func() { c.over.Store(true); users.Wait(); http.DefaultClient.CloseIdleConnections() }
	watch()
	time.Sleep(3 * time.Second)
	stopUsers()
	time.Sleep(5 * time.Second)
	goroutines, files := c.maxMetric("go_goroutines"), c.maxMetric("process_open_fds")

	watch()
	sent := c.newUploads()
	stop := sendContinuously(sent, 3)
	defer stop()
	random, faults := rand.New(rand.NewPCG(seed, 99)), 0
	for started := time.Now(); time.Since(started) < duration; faults++ {
		c.injectFault(faults, random)
	}
	stopUsers()
	stop()
	c.waitOneRing(3)
	t.Logf("%d faults, %d requests succeeded, %d failed at a node with a fault, %d uploads", faults, c.seeks.Load(), c.retried.Load(), len(sent.Sent))

	sent.CheckSavedOnce()
	c.checkOneLeader()
	c.checkOtherUserSeesNothing()
	c.checkNoSecretsPublished()
	for _, n := range c.nodes {
		memory := n.node.MemoryBytes(t, "VmHWM")
		t.Logf("%s used at most %d MB of memory", n.name, memory/1e6)
		// A node may use 64 MB of memory, plus 1.35 times the memory of its chunks. These are 64
		// MiB of cached chunks and 64 MiB of chunks that are being loaded.
		if memory > 135*(64+64)<<20/100+64e6 {
			t.Errorf("%s used too much memory: %d MB", n.name, memory/1e6)
		}
	}
	if needs.LongVariant() {
		time.Sleep(time.Minute) // wait until the nodes have closed the connections that they no longer use, because the test counts the open ones next
	} else {
		goroutines, files = goroutines+16*8, files+16 // allow 16 more connections to Telegram that are still open, with 8 goroutines each
	}
	wait.Until(t, fmt.Sprintf("each node has at most %v goroutines and %v open files", goroutines, files), func() bool {
		return c.maxMetric("go_goroutines") <= goroutines*1.05 && c.maxMetric("process_open_fds") <= files*1.05
	})
	// Each fault may empty one node's memory cache or cut its connections to the other nodes.
	// Chunks are then downloaded again.
	got, films := c.fetchedBytes(), int64(len(c.tickets))*chaosFilmSize
	t.Logf("%d MB were downloaded from Telegram for films of %d MB", got/1e6, films/1e6)
	if got > films*int64(2+faults) {
		t.Errorf("%d MB were downloaded from Telegram, which is too much for %d faults", got/1e6, faults)
	}
}

// injectFault causes one fault in the cluster, and ends it after some seconds. number determines
// the kind of the fault.
func (c *chaosTest) injectFault(number int, random *rand.Rand) {
	c.t.Helper()
	i := random.IntN(3)
	n := c.nodes[i]
	duration := time.Duration(1+random.IntN(4)) * time.Second
	if needs.LongVariant() {
		duration *= 3
	}
	hit := func(trouble func(), end func()) {
		c.faults[i].Add(1)
		trouble()
		time.Sleep(duration)
		end()
		n.waitReady()
		c.faults[i].Add(1)
	}
	switch number % 4 {
	case 0:
		hit(n.node.Kill, n.start)
	case 1:
		hit(func() { n.signal(syscall.SIGSTOP) }, func() { n.signal(syscall.SIGCONT) })
	case 2: // cut all nodes off from the database: viewers with a ticket must still get their films
		c.cut([]string{databaseAddress}, []string{c.nodes[0].address, c.nodes[1].address, c.nodes[2].address})
		time.Sleep(duration)
		c.heal()
	case 3: // cut one node off from the other nodes: viewers with a ticket must still get their films
		c.cut([]string{n.address}, []string{c.nodes[(i+1)%3].address, c.nodes[(i+2)%3].address})
		time.Sleep(duration)
		c.heal()
	}
}

// seekUntilOver reads random ranges of films at random nodes until c.over is set.
func (c *chaosTest) seekUntilOver(random *rand.Rand) {
	for !c.over.Load() {
		i, film, from := random.IntN(3), random.IntN(len(c.tickets)), random.Int64N(chaosFilmSize-1)
		end := min(chaosFilmSize, from+1+random.Int64N(2<<20))
		before := c.faults[i].Load()
		err := proctest.CompareRange(c.t.Context(), c.nodes[i].url()+"/api/stream/"+c.tickets[film], uint32(film), from, end)
		after := c.faults[i].Load()
		switch {
		case err == nil:
			c.seeks.Add(1)
		case errors.Is(err, proctest.ErrWrongBytes) || (before == after && before%2 == 0):
			c.t.Errorf("%s has no fault, but a request for bytes %d to %d of film %d failed, or its bytes are wrong: %v", c.nodes[i].name, from, end, film, err)
			return
		default:
			c.retried.Add(1)
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// maxMetric returns the highest value of a metric on all nodes.
func (c *chaosTest) maxMetric(name string) (highest float64) {
	c.t.Helper()
	for _, n := range c.nodes {
		v, ok := n.metric(name)
		if !ok {
			c.t.Fatalf("the metrics port of %s does not return the metric %s", n.name, name)
		}
		highest = max(highest, v)
	}
	return highest
}

// checkOtherUserSeesNothing checks that all nodes answer another user as if the first user's files
// did not exist.
func (c *chaosTest) checkOtherUserSeesNothing() {
	c.t.Helper()
	other := demo.Client{Control: c.Control, Node: c.nodes[1].url(), User: c.tg.Users[1].ID, Bot: c.Bot}
	if err := other.Login(c.t.Context()); err != nil {
		c.t.Fatal(err)
	}
	for i, at := range c.nodes {
		id, _, _ := strings.Cut(c.tickets[i], "?")
		for _, path := range []string{"/api/files/" + id, "/api/stream/" + id} {
			var said *httpcall.StatusError
			if err := httpcall.JSON(c.t.Context(), http.MethodGet, at.url()+path, other.Token, nil, nil); !errors.As(err, &said) ||
				said.StatusCode != http.StatusNotFound {
				c.t.Errorf("%s does not answer the request %s of another user with HTTP status 404: %v", at.name, path, err)
			}
		}
	}
}

// checkNoSecretsPublished checks that the logs of all nodes and the responses of their metrics
// ports contain no secret.
func (c *chaosTest) checkNoSecretsPublished() {
	c.t.Helper()
	secrets := []string{proctest.Secret, proctest.ClusterSecret, c.Token}
	for _, b := range c.tg.Bots {
		_, key, _ := strings.Cut(b.Token, ":")
		secrets = append(secrets, key)
	}
	for _, s := range c.tickets {
		_, ticket, _ := strings.Cut(s, "=")
		secrets = append(secrets, ticket)
	}
	var all strings.Builder
	for _, p := range c.processes {
		all.WriteString(p.Log())
	}
	for _, n := range c.nodes {
		for _, path := range []string{"/metrics", "/status", "/bots"} {
			res, err := http.Get("http://" + n.address + ":8001" + path)
			if err != nil {
				c.t.Fatal(err)
			}
			_, _ = io.Copy(&all, res.Body)
			_ = res.Body.Close()
		}
	}
	for i, s := range secrets {
		if strings.Contains(all.String(), s) {
			c.t.Errorf("secret %d of %d is in a log or at a metrics port", i, len(secrets))
		}
	}
}

// fetchedBytes returns how many bytes of files the fake Telegram has sent to the nodes.
func (c *chaosTest) fetchedBytes() (n int64) {
	c.t.Helper()
	var out struct {
		Accounts map[string]struct {
			Methods map[string]struct{ Bytes int64 }
		}
	}
	c.tg.GetJSON(c.t, "/stats", &out)
	for _, a := range out.Accounts {
		n += a.Methods["upload.getFile"].Bytes
	}
	return n
}
