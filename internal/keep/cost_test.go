package keep

import (
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestTerabytesCostNothingWhileIdleAndLittleAfterAChange(t *testing.T) {
	const films, size = 500, 4096 // 2 TiB
	simulate(t, equalNodes(1, 64, 3<<20), func(s *simulation) {
		whole := inventory.Post(slices.Repeat([]byte{0xff}, size/4))
		s.options.Inventory = fullIndex{countingIndex{s.index.Index, &s.lookups}, films, whole}
		s.keep(filesOf(films, size*mib)...)
		s.start()
		s.wait(time.Minute)
		s.lookups.Store(0)
		before := read(s, func() any { return s.counts })
		s.wait(time.Hour)
		if after := read(s, func() any { return s.counts }); after != before || s.lookups.Load() > 0 {
			t.Errorf("an idle planner went from %+v to %+v, and looked up %d posts", before, after, s.lookups.Load())
		}

		// A viewer changes the catalog and the inventory all the time.
		for i := range 60 {
			s.editCatalog(func() { s.nodes[0].put(teleplay.ChunkID{Message: 9999, Index: uint16(i)}, teleplay.ClassRead) })
			s.wait(time.Second)
		}
		if reads := read(s, func() int { return s.counts.listReads }); reads > 32 || s.lookups.Load() > 0 {
			t.Errorf("in a minute of viewing, the planner read the list %d times, and looked up %d posts", reads, s.lookups.Load())
		}

		s.keep(append(filesOf(films, size*mib), fileOf(films+1, 4*mib))...)
		s.wait(time.Minute)
		s.wantDownloads(4)
		if n := s.lookups.Load(); n > 10*films {
			t.Errorf("one further file caused %d lookups for %d posts", n, films)
		}
	})
}

// fullIndex says that each node keeps all chunks of the posts up to last.
type fullIndex struct {
	countingIndex
	last  int32
	whole inventory.Post
}

func (x fullIndex) Chunks(node string, post posts.Key) inventory.Post {
	if chunks := x.countingIndex.Chunks(node, post); post.Number > x.last {
		return chunks
	}
	return x.whole
}

// BenchmarkPlanKeeping plans 4 TiB on three nodes.
func BenchmarkPlanKeeping(b *testing.B) {
	nodes, l := equalNodes(3, 64, 5<<20), &list{posts: map[posts.Key]bool{}}
	for _, f := range filesOf(2048, 2048*mib) {
		l.files, l.posts[firstPost(f)] = append(l.files, f.Posts()), true
	}
	index := countingIndex{inventory.NewMemory(nodes[0]).Index, &new(simulation).lookups}
	s := newSite("home", &Options{Inventory: fullIndex{index, 2000, slices.Repeat([]byte{0xff}, 512)}})
	s.update(nodes)
	for b.Loop() {
		s.planKeeping(l)
	}
}
