package inventory

import (
	"slices"

	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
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

// CopyOf returns what the nodes and the noted machines of all sites have of a file.
func (x *Index) CopyOf(f teleplay.File) whereabouts.Copy {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if len(x.unasked) > 0 && f.Size > 0 {
		return max(copyOn(x.nodes, x.notes, f), whereabouts.Unknown)
	}
	return copyOn(x.nodes, x.notes, f)
}

// CopiesBySite returns what the nodes of each site are known to have of a file.
func (x *Index) CopiesBySite(f teleplay.File) map[string]whereabouts.Copy {
	x.mu.RLock()
	defer x.mu.RUnlock()
	nodes, notes, copies := map[string][]*node{}, map[string][]Note{}, map[string]whereabouts.Copy{}
	for _, n := range x.nodes {
		nodes[n.Site], copies[n.Site] = append(nodes[n.Site], n), whereabouts.Incomplete
	}
	for _, n := range x.notes {
		if n.Site != "" {
			notes[n.Site], copies[n.Site] = append(notes[n.Site], n), whereabouts.Incomplete
		}
	}
	for site := range copies {
		copies[site] = copyOn(nodes[site], notes[site], f)
	}
	return copies
}

func copyOn(nodes []*node, notes []Note, f teleplay.File) whereabouts.Copy {
	if f.Size <= 0 {
		return whereabouts.Incomplete
	}
	least := whereabouts.Incomplete
	if slices.ContainsFunc(nodes, func(n *node) bool { return n.Pending }) || slices.ContainsFunc(notes, func(n Note) bool { return !n.Reported }) {
		least = whereabouts.Unknown
	}
	whole := whereabouts.Kept
	for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
		best := least
		for _, n := range nodes {
			best = max(best, n.copyOf(c.ID))
		}
		if best != whereabouts.Kept && slices.ContainsFunc(notes, func(n Note) bool { return n.keeps(c.ID) }) {
			best = whereabouts.Kept
		}
		if whole = min(whole, best); whole == least {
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
	}
	return whereabouts.Incomplete
}

// PostsAnywhere is like Posts for the nodes of all sites, also the absent ones and the noted ones.
func (x *Index) PostsAnywhere() []int32 {
	list := x.postsOn(func(*node) bool { return true })
	for _, n := range x.Notes() {
		for key := range n.Kept {
			list = append(list, key.Number)
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}
