package inventory_test

import (
	"context"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type handler func(context.Context, []byte) ([]byte, error)

// cluster connects indexes in memory.
type cluster struct {
	t       *testing.T
	dir     string
	unasked []string

	mu                    sync.Mutex
	handlers              map[string]handler // of the members
	changed               chan struct{}
	calls, bytes, largest int // of the answers
}

func newCluster(t *testing.T) *cluster {
	return &cluster{t: t, dir: t.TempDir(), handlers: map[string]handler{}, changed: make(chan struct{})}
}

// set makes a node a member that answers with h. If h is nil, the node is no longer a member.
func (c *cluster) set(node string, h handler) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.handlers[node] = h; h == nil {
		delete(c.handlers, node)
	}
	close(c.changed)
	c.changed = make(chan struct{})
}

func member(id string) inventory.Member {
	return inventory.Member{ID: id, Name: "node " + id, Site: "home"}
}

func (c *cluster) members() (list []inventory.Member, _ <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range slices.Sorted(maps.Keys(c.handlers)) {
		list = append(list, member(id))
	}
	return list, c.changed
}

func failWith(err error) handler {
	return func(context.Context, []byte) ([]byte, error) { return nil, err }
}

func (c *cluster) call(ctx context.Context, node string, body []byte) ([]byte, error) {
	c.mu.Lock()
	h := c.handlers[node]
	c.mu.Unlock()
	if h == nil {
		return nil, teleplay.ErrUnavailable
	}
	b, err := h(ctx, body)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls, c.bytes, c.largest = c.calls+1, c.bytes+len(b), max(c.largest, len(b))
	return b, err
}

// traffic returns the answers since its last call.
func (c *cluster) traffic() (calls, bytes, largest int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	calls, bytes, largest = c.calls, c.bytes, c.largest
	c.calls, c.bytes, c.largest = 0, 0, 0
	return calls, bytes, largest
}

func (c *cluster) file(node string) string { return filepath.Join(c.dir, node+".json") }

// testNode is a running Index. After stop it is still a member, until leave.
type testNode struct {
	*inventory.Index
	stop, leave func()
}

func (c *cluster) start(id string, d *cache.Disk) testNode {
	unasked := func() []string { return c.unasked }
	x := inventory.New(inventory.Options{Self: member(id), Disk: d, Members: c.members, Unasked: unasked, Call: c.call, File: c.file(id)})
	c.set(id, x.Handle)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); x.Run(ctx) }()
	stop := func() { cancel(); <-done }
	c.t.Cleanup(stop)
	return testNode{x, stop, func() { stop(); c.set(id, nil) }}
}

func (n testNode) put(id teleplay.ChunkID, class teleplay.ChunkClass) {
	inventory.SetOwnChunk(n.Index, id, class, true)
}

// about returns what n knows about a node, or the zero value.
func (n testNode) about(id string) inventory.Node {
	for _, other := range n.Nodes() {
		if other.ID == id {
			return other
		}
	}
	return inventory.Node{}
}

func wait(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}
