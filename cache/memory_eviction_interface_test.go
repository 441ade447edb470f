package cache_test

import (
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestChunksThatFitStay(t *testing.T) {
	c := open(t, 20) // the memory cache has room for 18 normal and 2 pinned chunks
	for i := range 18 {
		c.Put(chunk(1, i), i%2 == 0)
	}
	if s := c.Stats(); s.Chunks != 18 || s.Evicted != 0 {
		t.Errorf("after 18 Puts into a cache for 18 chunks, want all of them cached: %+v", s)
	}
	c.Put(chunk(1, 18), true)
	if s := c.Stats(); s.Chunks != 18 || s.Evicted != 1 {
		t.Errorf("after one more Put, want 18 cached chunks and 1 evicted: %+v", s)
	}
}

// TestMemoryBudget adds chunks of all sizes to the memory cache and reads them. After each call the
// cached chunks must fit into the budget, and each added chunk must be either cached or counted as
// evicted.
func TestMemoryBudget(t *testing.T) {
	const memory, most = 40 * mib, 36 * mib
	c := open(t, 40)
	rnd := rand.New(rand.NewPCG(1, 2))
	puts := int64(0)
	for range 5000 {
		id := id(1+rnd.IntN(4), rnd.IntN(50))
		if _, ok := c.Get(id); !ok {
			size := 1 + rnd.IntN(mib)
			c.Put(&teleplay.Chunk{ID: id, Bytes: bytes[:size]}, rnd.IntN(2) == 0)
			puts++
		}
		if s := c.Stats(); s.Bytes > most || s.Chunks+s.Evicted != puts {
			t.Fatalf("after %d Puts the memory cache exceeds its budget of %d bytes or has lost a chunk: %+v", puts, most, s)
		}
	}
	if s := c.Stats(); s.Bytes < most-mib || s.Evicted == 0 {
		t.Errorf("the memory cache does not use its whole budget: %+v", s)
	}
}

func TestChunkInUseStays(t *testing.T) {
	c := open(t, 100)
	c.Put(chunk(1, 0), true)
	for i := range 2000 {
		c.Put(chunk(2, i), true)
		if _, ok := c.Get(id(1, 0)); !ok {
			t.Fatalf("a chunk that is read all the time was evicted after %d other chunks had been added", i)
		}
	}
}

// TestPinnedChunksAreNotEvicted: when a cached chunk is pinned, the eviction policy cannot evict it
// any more, and the chunk no longer uses the budget of normal chunks.
func TestPinnedChunksAreNotEvicted(t *testing.T) {
	c := open(t, 40)
	for i := range 32 {
		c.Put(chunk(2, i), true)
	}
	for i := range 4 {
		c.Put(chunk(1, i), true)
	}
	for i := range 4 {
		c.Pin(chunk(1, i))
		c.Put(chunk(2, 32+i), true)
	}
	if s := c.Stats(); s.Chunks != 40 || s.Evicted != 0 {
		t.Errorf("4 pinned and 36 normal chunks must fit into a memory cache for 40 chunks; statistics: %+v", s)
	}
	for i := range 964 {
		c.Put(chunk(3, i), true)
	}
	for i := range 4 {
		if _, ok := c.Peek(id(1, i)); !ok {
			t.Errorf("pinned chunk %d was evicted", i)
		}
	}
	if s := c.Stats(); s.Chunks != 40 || s.Bytes != 40*mib || s.Pinned != 4*mib || s.Evicted != 964 {
		t.Errorf("the memory cache must contain 4 pinned and 36 normal chunks, and must have evicted 964; statistics: %+v", s)
	}
}

func TestConcurrentUse(t *testing.T) {
	needs.RaceDetector(t)
	const memory, goroutines = 32, 8
	c := open(t, memory)
	var wg sync.WaitGroup
	for g := range goroutines {
		wg.Go(func() {
			rnd := rand.New(rand.NewPCG(1, uint64(g)))
			for range 3000 {
				i := id(1+rnd.IntN(3), rnd.IntN(64))
				switch rnd.IntN(8) {
				case 0:
					c.Peek(i)
				case 1:
					c.Pin(&teleplay.Chunk{ID: i, Bytes: bytes})
				default:
					ch, ok := c.Get(i)
					if !ok {
						c.Put(&teleplay.Chunk{ID: i, Bytes: bytes}, rnd.IntN(2) == 0)
					} else if ch.ID != i {
						t.Errorf("Get(%v) returned chunk %v", i, ch.ID)
					}
				}
				// Each of the 8 goroutines may exceed the cache's memory budget by one chunk until
				// another chunk is evicted.
				if s := c.Stats(); s.Bytes > (memory+goroutines)*mib {
					t.Errorf("the memory cache uses %d MiB, which is too much for its budget of %d MiB", s.Bytes/mib, memory)
					return
				}
			}
		})
	}
	wg.Wait()
	if s := c.Stats(); s.Bytes > memory*mib || s.Bytes != s.Chunks*mib {
		t.Errorf("after concurrent use, the memory cache exceeds its budget or counts its bytes wrong: %+v", s)
	}
}

func TestCloseDuringUse(t *testing.T) {
	needs.RaceDetector(t)
	c := open(t, 16)
	begun := make(chan struct{})
	var wg sync.WaitGroup
	for g := range 4 {
		wg.Go(func() {
			for i := range 2000 {
				if g == 0 && i == 100 {
					close(begun)
				}
				c.Get(id(g, i/2))
				c.Get(id(g, i/3))
				c.Put(chunk(g, i), true)
			}
		})
	}
	<-begun
	c.Close()
	c.Close()
	wg.Wait()
	c.Put(chunk(9, 0), true)
	if _, ok := c.Get(id(9, 0)); !ok {
		t.Error("the memory cache did not find a chunk that was put after Close, want that it still works")
	}
	if s := c.Stats(); s.Bytes > 16*mib {
		t.Errorf("after Close, the memory cache exceeds its budget of 16 MiB: %+v", s)
	}
}
