package inventory

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Memory is an Index for the tests of other packages. It has no disk and calls no node: the test
// says which nodes exist and which chunks they have.
type Memory struct{ *Index }

// NewMemory returns a Memory whose own node is self. That node is present and has an inventory.
func NewMemory(self Node) Memory {
	m := Memory{New(Options{Self: self.Member})}
	self.Present, self.HasInventory = true, true
	m.SetNode(self)
	return m
}

// SetNode adds a node, or replaces everything about it except its chunks. If the node is not
// present, its Absent grows from now on.
func (m Memory) SetNode(to Node) {
	m.edit(to.ID, func(n *node) { n.Node, n.absentSince = to, time.Now() })
}

// Put adds a chunk to a node, or changes its class. It does not change the node's Room.
func (m Memory) Put(nodeID string, id teleplay.ChunkID, class teleplay.ChunkClass) {
	m.edit(nodeID, func(n *node) { n.set(id, class, true) })
}

// Remove removes a chunk from a node. It does not change the node's Room.
func (m Memory) Remove(nodeID string, id teleplay.ChunkID) {
	m.edit(nodeID, func(n *node) { n.set(id, 0, false) })
}

func (m Memory) edit(id string, change func(*node)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change(m.add(Member{ID: id}))
	m.changed.send()
}
