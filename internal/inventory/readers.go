package inventory

import "github.com/teleplay/teleplay"

// Readers tells this node's readers which nodes of its site to ask for a chunk. It implements node.Inventory.
type Readers struct{ index *Index }

// ForReaders returns the Readers of the Index.
func (x *Index) ForReaders() Readers { return Readers{x} }

// Holders returns the nodes that have the chunk on their disks. Some of them may be absent.
func (r Readers) Holders(id teleplay.ChunkID) (list []string) {
	for _, h := range r.index.Holders("", id) {
		list = append(list, h.Node)
	}
	return list
}

// Unlisted returns the other running nodes that may have chunks which the Index does not list,
// because they have an older version, have not answered yet, or have only a memory cache.
func (r Readers) Unlisted() (list []string) {
	x := r.index
	x.mu.RLock()
	defer x.mu.RUnlock()
	for _, n := range x.nodes {
		if n != x.self && n.running && x.inSite(n, "") && (!n.Present || !n.HasInventory || n.Room.Size == 0) {
			list = append(list, n.ID)
		}
	}
	return list
}
