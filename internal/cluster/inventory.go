package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/ring"
)

// inventoryCall asks a node for the changes to the list of chunks on its disk.
const inventoryCall Call[[]byte, []byte] = "inventory"

// NewInventory returns the index of which chunks are on which node's disk. It also registers the handler that tells other nodes which chunks this node has.
// The disk argument is nil if this node has no disk cache.
func (c *Cluster) NewInventory(s *config.Settings, disk *cache.Disk) *inventory.Index {
	o := inventory.Options{Self: inventory.Member{ID: c.Self, Name: s.Name(), Site: s.Site}, Disk: disk, KeepSize: s.KeepLimit(), Log: c.Log}
	if c.Ring != nil {
		o.Members, o.Unasked = c.runningMembers, c.unaskedMembers
		o.Call = func(ctx context.Context, node string, body []byte) ([]byte, error) {
			return inventoryCall.Send(ctx, c, node, body)
		}
		// The file's name contains the library's id, because the same chunk ids mean other bytes in another library.
		o.File = filepath.Join(string(s.DataDir), fmt.Sprintf("kept-%d.json", -int64(s.Channel)))
	}
	index := inventory.New(o)
	inventoryCall.Handle(c, func(ctx context.Context, _ string, body []byte) ([]byte, error) { return index.Handle(ctx, body) })
	return index
}

// runningMembers returns this node and the others that serve the library, and a channel that is closed at the next change in gossip.
func (c *Cluster) runningMembers() (list []inventory.Member, changed <-chan struct{}) {
	changed = c.Ring.Changed()
	for _, m := range c.Ring.Members() {
		if (servesLibrary(m) && !c.removed.has(m.ID)) || string(m.ID) == c.Self {
			list = append(list, inventory.Member{ID: string(m.ID), Name: m.Name, Site: m.Site, Address: m.Gossip, Draining: m.State == ring.Draining})
		}
	}
	return list, changed
}

// unaskedMembers returns the ids of the running nodes that cannot be asked for their list of chunks, because they have another protocol version.
func (c *Cluster) unaskedMembers() (ids []string) {
	for _, m := range c.gate.otherVersions() {
		ids = append(ids, string(m.ID))
	}
	slices.Sort(ids)
	return ids
}
