package nodetest_test

import (
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/ring/ringtest"
)

const (
	mib    = teleplay.ChunkSize
	secret = "a secret of more than thirty-two bytes"
	// To repeat a test run, set the environment variable with this name to the seed that the run
	// has logged. The seed determines the faults, the viewers, and how the network and Telegram
	// treat each packet and request. It does not determine the order in which Go runs goroutines.
	seedVariable = "TELEPLAY_SEED"
)

// lan describes the usual connection between two simulated nodes: a local network.
var lan = ringtest.Link{Delay: 500 * time.Microsecond, Jitter: 500 * time.Microsecond}

// cluster has several nodes that share one simulated Telegram. It runs in the bubble of a synctest.
type cluster struct {
	t        *testing.T
	net      *ringtest.Network
	seed     uint64
	telegram *telegram
	database database
	machines map[int]machine // by the node's number; the default is a current node with bots and without a disk
	stopping sync.WaitGroup

	mu      sync.Mutex
	members []*member // the latest run of each simulated node, by the node's number
	lives   []*member // every run of every simulated node, including ended ones
}

// testSeed returns the seed for a simulation: the one in the environment variable TELEPLAY_SEED, or
// a random one.
func testSeed(t testing.TB) uint64 {
	s := os.Getenv(seedVariable)
	if s == "" {
		return rand.Uint64()
	}
	n, err := strconv.ParseUint(s, 10, 64)
	if err != nil {
		t.Fatalf("the environment variable %s is not a number: %v", seedVariable, err)
	}
	return n
}

// runCluster calls f with a cluster of n nodes that have found each other.
func runCluster(t *testing.T, seed uint64, n int, f func(*testing.T, *cluster)) {
	t.Helper()
	runMachines(t, seed, make([]machine, n), f)
}

// runMachines is runCluster with one node on each of these machines.
func runMachines(t *testing.T, seed uint64, machines []machine, f func(*testing.T, *cluster)) {
	t.Helper()
	n := len(machines)
	t.Logf("to repeat this run: %s=%d go test ./node/nodetest -run '^%s$'", seedVariable, seed, strings.ReplaceAll(t.Name(), "/", "$/^"))
	ids := identities(t, n)
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{t: t, net: ringtest.New(seed), seed: seed, telegram: newTelegram(seed), machines: maps.Collect(slices.All(machines))}
		c.net.SetDefaultLink(lan)
		c.members = make([]*member, n)
		for i := range n {
			c.start(i, ids[i])
		}
		defer c.stopAll()
		c.waitFor(10*time.Second, "all nodes agree which node stores what", c.haveOneRing)
		f(t, c)
	})
}

// stopAll stops all nodes and checks that they use no more resources.
func (c *cluster) stopAll() {
	for _, m := range c.alive() {
		m.kill()
	}
	c.stopping.Wait()
	time.Sleep(20 * time.Second) // the nodes' last gossip connections need this time to end
	c.checkNothingLeft()
}

// identityCache has the node keys for all tests, because each new key is written to the disk.
var identityCache struct {
	sync.Mutex
	list []*ring.Identity
}

func identities(t testing.TB, n int) []*ring.Identity {
	t.Helper()
	identityCache.Lock()
	defer identityCache.Unlock()
	for len(identityCache.list) < n {
		id, err := ring.OpenIdentity(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		identityCache.list = append(identityCache.list, id)
	}
	return slices.Clone(identityCache.list)
}

func host(i int) netip.Addr { return netip.AddrFrom4([4]byte{10, 0, 0, byte(i + 1)}) }

func (c *cluster) log(i int) *slog.Logger {
	return slog.New(slog.NewTextHandler(logWriter{c.t}, &slog.HandlerOptions{
		ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
			if a.Key == slog.TimeKey {
				return slog.String("at", a.Value.Time().Format("04:05.000"))
			}
			return a
		},
	})).With("here", i)
}

// alive returns the running nodes.
func (c *cluster) alive() (list []*member) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.members {
		if !m.dead.Load() {
			list = append(list, m)
		}
	}
	return list
}

// haveOneRing returns whether the running nodes of each site have the same ring, and all see exactly each other.
// Each of them must own extents.
func (c *cluster) haveOneRing() bool {
	list := c.alive()
	for _, m := range list {
		first := list[slices.IndexFunc(list, func(o *member) bool { return o.machine.site == m.machine.site })]
		if m.Snapshot().Hash() != first.Snapshot().Hash() || !m.sees(list) {
			return false
		}
		for _, o := range m.Members() {
			if o.State != ring.Gone && o.Share == 0 {
				return false
			}
		}
	}
	return true
}

// seeEachOther returns whether the running nodes see exactly each other as members of the cluster.
func (c *cluster) seeEachOther() bool {
	list := c.alive()
	return !slices.ContainsFunc(list, func(m *member) bool { return !m.sees(list) })
}

func (m *member) sees(list []*member) bool {
	n := 0
	for _, o := range m.Members() {
		if o.State == ring.Gone {
			continue
		}
		n++
		if !slices.ContainsFunc(list, func(m *member) bool { return m.id == string(o.ID) }) {
			return false
		}
	}
	return n == len(list)
}

// waitFor waits until ok returns true, and returns how long that took. If ok still returns false
// after the time d, the test fails. what says what ok checks.
func (c *cluster) waitFor(d time.Duration, what string, ok func() bool) time.Duration {
	c.t.Helper()
	for start := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		switch took := time.Since(start); {
		case ok():
			return took
		case took >= d:
			c.t.Errorf("%q has not become true within %v%s", what, d, c.views())
			return took
		}
	}
}

func (c *cluster) views() string {
	var b strings.Builder
	for _, m := range c.alive() {
		fmt.Fprintf(&b, "\nnode %d, ring %x, sees", m.number, m.Snapshot().Hash())
		for _, o := range m.Members() {
			fmt.Fprintf(&b, " %s:%s", o.Name, o.State)
		}
	}
	return b.String()
}
