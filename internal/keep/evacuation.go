package keep

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Evacuate lets other nodes keep the chunks of a file that one node has and no other present node keeps. Nodes of its site
// come first. It returns false if the file would then still lose a chunk with that node, and an error if another try may succeed.
func (p *Planner) Evacuate(ctx context.Context, from string, f teleplay.File) (saved bool, _ error) {
	failed := map[string]bool{}
	for _, post := range f.Posts() {
		for _, span := range p.onlyOn(from, post.Key()) {
			for index := span.First; index < span.End; index++ {
				fill := Fill{Span{post.Key(), index, index + 1}, post.Size, teleplay.ClassKept, from}
				if copied, err := p.copyChunk(ctx, fill, failed); !copied {
					return false, err
				}
			}
		}
	}
	return true, nil
}

// Answers reports whether all chunks of a node are known now.
func (p *Planner) Answers(node string) bool {
	return slices.ContainsFunc(p.o.Inventory.Nodes(), func(n inventory.Node) bool { return n.ID == node && n.Present })
}

// KeptOnlyOn returns the posts of which a node keeps chunks that no other present node keeps.
func (p *Planner) KeptOnlyOn(node string) []posts.Key {
	return slices.DeleteFunc(p.o.Inventory.KeptPosts(node), func(post posts.Key) bool { return len(p.onlyOn(node, post)) == 0 })
}

func (p *Planner) onlyOn(node string, post posts.Key) []Span {
	chunks, _ := setsOf(p.o.Inventory.Chunks(node, post))
	for _, other := range p.o.Inventory.Nodes() {
		if other.ID != node && other.Present {
			_, kept := setsOf(p.o.Inventory.Chunks(other.ID, post))
			chunks.InPlaceDifference(kept)
		}
	}
	return appendSpans(nil, post, chunks)
}

// copyChunk tries each node that has room and is not in failed. It adds those that do not take the chunk.
func (p *Planner) copyChunk(ctx context.Context, f Fill, failed map[string]bool) (bool, error) {
	nodes := p.o.Inventory.Nodes()
	var source inventory.Node
	if i := slices.IndexFunc(nodes, func(n inventory.Node) bool { return n.ID == f.From }); i >= 0 {
		source = nodes[i]
	}
	room := func(n inventory.Node) int64 { return (&node{Node: n}).maxShare() - fileBytes(n.Room.Kept) }
	has := func(n inventory.Node) bool {
		_, ok := p.o.Inventory.Chunks(n.ID, f.Post).Class(uint16(f.First))
		return ok
	}
	slices.SortFunc(nodes, func(a, b inventory.Node) int {
		return cmp.Or(compareBool(has(b), has(a)), compareBool(b.Site == source.Site, a.Site == source.Site), cmp.Compare(room(b), room(a)))
	})
	for _, n := range nodes {
		order := f
		switch {
		case n.ID == f.From, !n.Present, n.Draining, failed[n.ID], room(n) < f.bytes():
			continue
		case has(n):
			order.From = ""
		case !source.Present:
			continue
		}
		switch p.fill(ctx, n.ID, order).Failure {
		case "":
			return true, nil
		case DiskFull, DiskFailed, PostGone:
			failed[n.ID] = true
		default:
			return false, fmt.Errorf("copying to %s has not finished: check its disk and the network, and try again while nobody watches", n.Name)
		}
	}
	return false, nil
}
