package inventory

import "github.com/teleplay/teleplay/internal/teleplay"

// Readers tells this node's readers which nodes to ask for a chunk. It implements node.Inventory.
type Readers struct{ index *Index }

// ForReaders returns the Readers of the Index.
func (x *Index) ForReaders() Readers { return Readers{x} }

// Holders returns the nodes of this site that have the chunk on their disks. Some of them may be absent.
func (r Readers) Holders(id teleplay.ChunkID) (list []string) {
	for _, h := range r.index.Holders("", id) {
		list = append(list, h.Node)
	}
	return list
}

// Unlisted returns the other running nodes that may have chunks which the Index does not list,
// because they have not answered yet, or have only a memory cache.
func (r Readers) Unlisted() (list []string) {
	x := r.index
	x.mu.RLock()
	defer x.mu.RUnlock()
	for _, n := range x.nodes {
		if n != x.self && n.running && x.inSite(n, "") && (!n.Present || n.Room.Size == 0) {
			list = append(list, n.ID)
		}
	}
	return list
}

// Everywhere returns the other running nodes of all sites, those of this site first. holders were last known to have
// the chunk on their disks; they may have stopped answering since.
func (r Readers) Everywhere(id teleplay.ChunkID) (holders, others []string) {
	x := r.index
	x.mu.RLock()
	defer x.mu.RUnlock()
	for _, near := range []bool{true, false} {
		for _, n := range x.nodes {
			if n == x.self || !n.running || x.inSite(n, "") != near {
				continue
			}
			if _, ok := n.chunks.post(id.Key()).Class(id.Index); ok {
				holders = append(holders, n.ID)
			} else {
				others = append(others, n.ID)
			}
		}
	}
	return holders, others
}

// IsFar reports whether a node is known to be at another site.
func (r Readers) IsFar(node string) bool {
	r.index.mu.RLock()
	defer r.index.mu.RUnlock()
	n := r.index.find(node)
	return n != nil && !r.index.inSite(n, "")
}
