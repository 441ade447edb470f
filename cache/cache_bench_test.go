package cache_test

import (
	"testing"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func openWithChunks(b *testing.B) *cache.Cache {
	c := open(b, 256)
	for i := range 64 {
		c.Put(chunk(1, i), true)
	}
	b.ReportAllocs()
	return c
}

func BenchmarkHit(b *testing.B) {
	c := openWithChunks(b)
	for i := 0; b.Loop(); i++ {
		c.Get(id(1, i%64))
	}
}

func BenchmarkHitParallel(b *testing.B) {
	c := openWithChunks(b)
	b.RunParallel(func(pb *testing.PB) {
		for i := 0; pb.Next(); i++ {
			c.Get(id(1, i%64))
		}
	})
}

// manyChunks returns 4096 chunks, many more than fit into the memory caches of these benchmarks.
func manyChunks() []*teleplay.Chunk {
	all := make([]*teleplay.Chunk, 4096)
	for i := range all {
		all[i] = chunk(2, i)
	}
	return all
}

func BenchmarkPut(b *testing.B) {
	c, all := openWithChunks(b), manyChunks()
	for i := 0; b.Loop(); i++ {
		c.Put(all[i%len(all)], true)
	}
}

func BenchmarkPin(b *testing.B) {
	c, all := openWithChunks(b), manyChunks()
	for i := 0; b.Loop(); i++ {
		c.Pin(all[i%len(all)])
	}
}
