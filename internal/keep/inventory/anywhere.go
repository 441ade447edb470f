package inventory

import (
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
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

// CopyOf returns what the nodes of all sites have of a file.
func (x *Index) CopyOf(f teleplay.File) whereabouts.Copy {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if len(x.unasked) > 0 && f.Size > 0 {
		return max(copyOn(x.nodes, f), whereabouts.Unknown)
	}
	return copyOn(x.nodes, f)
}

// CopiesBySite returns what the nodes of each site are known to have of a file.
func (x *Index) CopiesBySite(f teleplay.File) map[string]whereabouts.Copy {
	x.mu.RLock()
	defer x.mu.RUnlock()
	nodes, copies := map[string][]*node{}, map[string]whereabouts.Copy{}
	for _, n := range x.nodes {
		nodes[n.Site] = append(nodes[n.Site], n)
	}
	for site := range nodes {
		copies[site] = copyOn(nodes[site], f)
	}
	return copies
}

func copyOn(nodes []*node, f teleplay.File) whereabouts.Copy {
	if f.Size <= 0 {
		return whereabouts.Incomplete
	}
	whole := whereabouts.Kept
	for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
		best := whereabouts.Incomplete
		for _, n := range nodes {
			best = max(best, n.copyOf(c.ID))
		}
		if whole = min(whole, best); whole == whereabouts.Incomplete {
			break
		}
	}
	return whole
}

func (n *node) copyOf(id teleplay.ChunkID) whereabouts.Copy {
	switch class, stored := n.chunks.post(id.Key()).Class(id.Index); {
	case stored && class == teleplay.ClassKept:
		return whereabouts.Kept
	case stored && n.Present:
		return whereabouts.Cached
	case n.Pending:
		return whereabouts.Unknown
	}
	return whereabouts.Incomplete
}

// PostsAnywhere is like Posts for the nodes of all sites, also the absent ones.
func (x *Index) PostsAnywhere() []int32 { return x.postsOn(func(*node) bool { return true }) }
