package inventory

import (
	"slices"

	"github.com/teleplay/teleplay"
)

// HasAllAnywhere reports whether each chunk of a file is on the disk of a present node, at any site.
func (x *Index) HasAllAnywhere(f teleplay.File) bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
		if !slices.ContainsFunc(x.nodes, func(n *node) bool {
			_, stored := n.chunks.post(c.ID.Key()).Class(c.ID.Index)
			return stored && n.Present
		}) {
			return false
		}
	}
	return f.Size > 0
}
