package server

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

// openInventory returns the index of the chunks on all nodes' disks, and lets this node answer the
// other nodes' calls for its own chunks. disk may be nil.
func (c *cluster) openInventory(s *config.Settings, disk *cache.Disk) *inventory.Index {
	o := inventory.Options{Self: inventory.Member{ID: c.self, Name: s.Name(), Site: s.Site}, Disk: disk, KeepSize: s.KeepLimit(), Log: c.log}
	if c.ring != nil {
		o.Members, o.Unasked = c.runningMembers, c.unaskedMembers
		o.Call = func(ctx context.Context, node string, body []byte) ([]byte, error) {
			return c.wire.Call(ctx, node, "inventory", body)
		}
		// Another channel has other files with the same ids.
		o.File = filepath.Join(string(s.DataDir), fmt.Sprintf("kept-%d.json", -int64(s.Channel)))
	}
	index := inventory.New(o)
	c.inventory.Store(index)
	return index
}

// runningMembers implements inventory.Options.Members.
func (c *cluster) runningMembers() (list []inventory.Member, changed <-chan struct{}) {
	changed = c.ring.Changed()
	for _, m := range c.ring.Members() {
		if servesLibrary(m) && !c.removed.has(m.ID) || string(m.ID) == c.self {
			list = append(list, inventory.Member{ID: string(m.ID), Name: m.Name, Site: m.Site, Address: m.Gossip, Draining: m.State == ring.Draining})
		}
	}
	return list, changed
}

// unaskedMembers implements inventory.Options.Unasked.
func (c *cluster) unaskedMembers() (ids []string) {
	for _, m := range c.gate.otherVersions() {
		ids = append(ids, string(m.ID))
	}
	slices.Sort(ids)
	return ids
}

// handleInventory tells another node how the chunks on this node's disk have changed.
func (c *cluster) handleInventory(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	if index := c.inventory.Load(); index != nil {
		return index.Handle(ctx, body)
	}
	return nil, errStarting
}
