package nodetest_test

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// machine says what a simulated node has. It stays the same when the node restarts.
type machine struct {
	noBot  bool
	disk   string // directory of the disk cache; "" = there is none
	site   string // "" = the default site
	memory int64  // the engine's memory budget; 0 = the default
}

// noBots is the source of a node without bots.
type noBots struct{}

func (noBots) Fetch(context.Context, teleplay.Want, teleplay.Sink) error {
	return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "This node has no bots.").After(time.Second)
}

// member returns the latest run of the node with this id.
func (c *cluster) member(id string) *member {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.members[slices.IndexFunc(c.members, func(m *member) bool { return m != nil && m.id == id })]
}

// join starts a further node on a machine.
func (c *cluster) join(id *ring.Identity, on machine) *member {
	c.mu.Lock()
	i := len(c.members)
	c.members, c.machines[i] = append(c.members, nil), on
	c.mu.Unlock()
	return c.start(i, id)
}

// openDisk opens the node's disk cache, if it has one, and its inventory.
func (m *member) openDisk() {
	if m.machine.disk != "" {
		var err error
		if m.disk, err = cache.OpenDisk(cache.DiskOptions{Dir: m.machine.disk, Size: 1 << 30, Free: 1}); err != nil {
			m.c.t.Fatal(err)
		}
	}
	m.inventory = inventory.New(inventory.Options{
		Self: inventory.Member{ID: m.id, Site: m.machine.site}, Disk: m.disk, Log: m.c.log(m.number),
		Members: func() (list []inventory.Member, changed <-chan struct{}) {
			changed = m.Changed()
			for _, o := range m.Members() {
				if o.State != ring.Gone {
					list = append(list, inventory.Member{ID: string(o.ID), Name: o.Name, Site: o.Site})
				}
			}
			return list, changed
		},
		Call: func(ctx context.Context, node string, body []byte) ([]byte, error) {
			return m.wire.Call(ctx, node, "inventory", body)
		},
	})
}

// callHandler returns the node's handler for a call from another node.
func (m *member) callHandler(name string) peer.CallHandler {
	if name != "inventory" {
		return nil
	}
	return func(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
		return m.inventory.Handle(ctx, body)
	}
}
