package cache

// With the race detector, sync.Pool loses a quarter of its elements, and with them some of the
// reads that ristretto should count. So this test runs only without the race detector.

import (
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestMostReadChunksBecomePopular fills the memory for popular chunks. A chunk that is read more
// often than the others then becomes popular, and a chunk that is read less often does not. Calls
// of isPopular do not count as reads.
func TestMostReadChunksBecomePopular(t *testing.T) {
	needs.NoRaceDetector(t)
	const size, count = teleplay.ChunkSize, 16
	synctest.Test(t, func(t *testing.T) {
		p := openPopularChunks(count * size * 100 / popularShare)
		defer p.close()
		read := func(id teleplay.ChunkID, times int) {
			for range times {
				p.countRead(hashKey(id))
				synctest.Wait()
			}
		}
		countPopular := func() (n int) {
			for i := range count {
				if p.isPopular(hashKey(chunkID(1, i))) {
					n++
				}
			}
			return n
		}
		for i := range count {
			read(chunkID(1, i), 5)
			p.propose(hashKey(chunkID(1, i)), size)
		}
		p.wait()
		if n := countPopular(); n != count {
			t.Fatalf("%d of %d chunks are popular although all fit", n, count)
		}
		for range 100 {
			p.isPopular(hashKey(chunkID(2, 0)))
		}
		read(chunkID(3, 0), 40) // more reads than a chunk needs to become popular, because ristretto may count the last ones later
		p.propose(hashKey(chunkID(2, 0)), size)
		p.wait()
		if p.isPopular(hashKey(chunkID(2, 0))) || countPopular() != count {
			t.Error("calls of isPopular made a chunk popular, want that only reads do")
		}
		p.propose(hashKey(chunkID(3, 0)), size)
		p.wait()
		if !p.isPopular(hashKey(chunkID(3, 0))) || countPopular() != count-1 {
			t.Error("the most read chunk did not become popular in place of exactly one other chunk, want that it does")
		}
	})
}
