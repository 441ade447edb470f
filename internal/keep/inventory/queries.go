package inventory

import (
	"cmp"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Holder is a node that has a chunk on its disk.
type Holder struct {
	Node    string
	Class   teleplay.ChunkClass
	Present bool
}

// Holders returns the nodes of a site that have a chunk, sorted by id. It includes an absent node
// only if that node keeps the chunk.
func (x *Index) Holders(site string, id teleplay.ChunkID) (list []Holder) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	for _, n := range x.nodes {
		if !x.inSite(n, site) {
			continue
		}
		if class, ok := n.chunks.post(id.Key()).Class(id.Index); ok && (n.Present || class == teleplay.ClassKept) {
			list = append(list, Holder{n.ID, class, n.Present})
		}
	}
	return list
}

func (x *Index) inSite(n *node, site string) bool { return n.Site == cmp.Or(site, x.self.Site) }

// Ranges returns which bytes of a file are on the disks of a site's present nodes. The ranges are
// in order and do not touch each other.
func (x *Index) Ranges(site string, f teleplay.File) (list []teleplay.Range) {
	x.eachChunk(site, f, func(c teleplay.FileChunk, stored bool) bool {
		switch last := len(list) - 1; {
		case !stored:
		case last >= 0 && list[last].End() == c.Start:
			list[last].Length += int64(c.Size)
		default:
			list = append(list, teleplay.Range{Start: c.Start, Length: int64(c.Size)})
		}
		return true
	})
	return list
}

// HasAll reports whether all bytes of a file are on the disks of a site's present nodes. It is
// false for a file without bytes.
func (x *Index) HasAll(site string, f teleplay.File) (all bool) {
	x.eachChunk(site, f, func(c teleplay.FileChunk, stored bool) bool {
		all = stored && c.End() == f.Size
		return stored
	})
	return all
}

// eachChunk tells visit for each chunk of a file whether a present node of the site has it, until
// visit returns false.
func (x *Index) eachChunk(site string, f teleplay.File, visit func(c teleplay.FileChunk, stored bool) bool) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	var key posts.Key
	copies := make([]Post, 0, 8) // what each node has of that post
	for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
		if c.ID.Key() != key {
			key, copies = c.ID.Key(), copies[:0]
			for _, n := range x.nodes {
				if n.Present && x.inSite(n, site) {
					copies = append(copies, n.chunks.post(key))
				}
			}
		}
		if !visit(c, slices.ContainsFunc(copies, func(p Post) bool { _, ok := p.Class(c.ID.Index); return ok })) {
			return
		}
	}
}

// Posts returns the numbers of the posts of which a present node of the site has any chunk, in order.
func (x *Index) Posts(site string) []int32 {
	return x.postsOn(func(n *node) bool { return n.Present && x.inSite(n, site) })
}

func (x *Index) postsOn(counts func(*node) bool) (list []int32) {
	x.mu.RLock()
	for _, n := range x.nodes {
		if counts(n) {
			for key := range n.chunks.posts() {
				list = append(list, key.Number)
			}
		}
	}
	x.mu.RUnlock()
	slices.Sort(list)
	return slices.Compact(list)
}

// Chunks returns which chunks of a post a node has. Of an absent node it returns only the kept ones, also from its note.
func (x *Index) Chunks(node string, key posts.Key) Post {
	x.mu.RLock()
	defer x.mu.RUnlock()
	switch n := x.find(node); {
	case n == nil:
		return slices.Clone(x.notedOf(node)[key])
	case n.Present:
		return slices.Clone(n.chunks.post(key))
	default:
		return n.chunks.post(key).kept().or(x.notedOf(node)[key])
	}
}

// KeptPosts returns the posts of which a node keeps chunks, in order. The node may be absent.
func (x *Index) KeptPosts(node string) (list []posts.Key) {
	x.mu.RLock()
	list = slices.Collect(maps.Keys(x.notedOf(node)))
	if n := x.find(node); n != nil {
		for key, p := range n.chunks.posts() {
			if p.Count(teleplay.ClassKept) > 0 {
				list = append(list, key)
			}
		}
	}
	x.mu.RUnlock()
	slices.SortFunc(list, posts.Key.Compare)
	return slices.Compact(list)
}
