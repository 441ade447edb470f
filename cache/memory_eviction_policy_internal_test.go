package cache

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestPopularChunksAreEvictedToo: even if ristretto considers all cached chunks popular, the policy
// evicts some of them for new chunks.
func TestPopularChunksAreEvictedToo(t *testing.T) {
	c := Open(Options{Memory: 100 * teleplay.ChunkSize})
	defer c.Close()
	p := c.evictor.(*Policy)
	for i := range 200 {
		// ristretto is told that each chunk has only 1 byte, so it accepts all of them as popular.
		p.popular.propose(hashKey(chunkID(1, i)), 1)
	}
	p.Settle()
	bytes := make([]byte, teleplay.ChunkSize)
	for i := range 200 {
		if !p.popular.isPopular(hashKey(chunkID(1, i))) {
			t.Fatalf("ristretto does not consider chunk %d popular, but this test needs that", i)
		}
		c.Put(&teleplay.Chunk{ID: chunkID(1, i), Bytes: bytes}, true)
	}
	if s := c.Stats(); s.Chunks != 90 || s.Evicted != 110 {
		t.Errorf("after 200 Puts into a cache for 90 chunks, want 90 cached and 110 evicted: %+v", s)
	}
}
