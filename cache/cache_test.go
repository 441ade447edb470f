package cache_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const mib = teleplay.ChunkSize

// bytes is the content of the chunks in these tests. The memory cache never looks at the content.
var bytes = make([]byte, mib)

func id(film, index int) teleplay.ChunkID {
	return teleplay.ChunkID{Message: int32(film), Index: uint16(index)}
}

func chunk(film, index int) *teleplay.Chunk {
	return &teleplay.Chunk{ID: id(film, index), Bytes: bytes}
}

func open(t testing.TB, chunks int64) *cache.Cache {
	t.Helper()
	c := cache.Open(cache.Options{Memory: chunks * mib})
	t.Cleanup(c.Close)
	return c
}

func TestHitRightAfterPut(t *testing.T) {
	c := open(t, 16)
	for i := range 200 {
		ch := chunk(1, i)
		if _, ok := c.Get(ch.ID); ok {
			t.Fatalf("chunk %v is cached before Put", ch.ID)
		}
		c.Put(ch, i%2 == 0)
		if got, ok := c.Get(ch.ID); !ok || got != ch {
			t.Fatalf("chunk %v is not cached right after Put", ch.ID)
		}
	}
	if s := c.Stats(); s.Hits != 200 || s.Misses != 200 {
		t.Errorf("the memory cache counted %d hits and %d misses, want 200 of each", s.Hits, s.Misses)
	}
}

func TestSecondPutKeepsTheFirstChunk(t *testing.T) {
	c := open(t, 16)
	first := chunk(1, 0)
	c.Put(first, false)
	c.Put(chunk(1, 0), true)
	c.Put(&teleplay.Chunk{ID: first.ID, Bytes: bytes[:100]}, true)
	if got, ok := c.Peek(first.ID); !ok || got != first {
		t.Errorf("Peek did not return the chunk of the first Put; found a chunk: %v", ok)
	}
	if diff := cmp.Diff(cache.Stats{Chunks: 1, Bytes: mib}, c.Stats()); diff != "" {
		t.Errorf("wrong statistics of the memory cache after two Puts of the same chunk (-want +got):\n%s", diff)
	}
}

// TestUnreadChunksAreCounted: an evicted chunk counts as unread if it was only read ahead or looked
// up with Peek.
func TestUnreadChunksAreCounted(t *testing.T) {
	c := open(t, 10)
	for film, read := range map[int]func(i int){
		1: func(i int) { c.Put(chunk(1, i), true) },
		2: func(i int) { c.Put(chunk(2, i), false); c.Get(id(2, i)) },
		3: func(i int) { c.Put(chunk(3, i), false); c.Put(chunk(3, i), true) },
		4: func(i int) { c.Put(chunk(4, i), false); c.Peek(id(4, i)); c.Put(chunk(4, i), false) },
	} {
		for i := range 9 {
			read(i)
		}
		before := c.Stats()
		for i := range 100 {
			c.Put(chunk(10+film, i), false)
		}
		now := c.Stats()
		want := int64(100)
		if film < 4 {
			want = 91
		}
		if left, unread := now.Evicted-before.Evicted, now.EvictedUnread-before.EvictedUnread; left != 100 ||
			unread != want || now.UnreadBytes-before.UnreadBytes != want*mib {
			t.Errorf("film %d: %d of %d evicted chunks were never read, want %d", film, unread, left, want)
		}
	}
}

func TestChunksLargerThanTheBudgetAreEvicted(t *testing.T) {
	c := cache.Open(cache.Options{Memory: 1})
	defer c.Close()
	for i := range 10 {
		c.Put(chunk(1, i), true)
		c.Pin(chunk(2, i))
	}
	if s := c.Stats(); s.Chunks != 0 || s.Bytes != 0 || s.Evicted != 20 {
		t.Errorf("after 10 Puts and 10 Pins in a cache of 1 byte, 20 chunks must be evicted and the cache empty; statistics: %+v", s)
	}
}

func TestPinnedChunkIsFound(t *testing.T) {
	c := open(t, 20)
	first := chunk(1, 0)
	c.Put(first, false)
	c.Pin(chunk(1, 0))
	c.Pin(chunk(1, 0))
	c.Put(chunk(1, 0), true)
	if got, ok := c.Get(first.ID); !ok || got != first {
		t.Errorf("Get did not return the chunk of the first Put; found a chunk: %v", ok)
	}
	if got, ok := c.Peek(first.ID); !ok || got != first {
		t.Errorf("Peek did not return the chunk of the first Put; found a chunk: %v", ok)
	}
	want := cache.Stats{Chunks: 1, Bytes: mib, Pinned: mib, Hits: 1}
	if diff := cmp.Diff(want, c.Stats()); diff != "" {
		t.Errorf("wrong statistics of a memory cache with one pinned chunk (-want +got):\n%s", diff)
	}
}

// TestPinnedChunksHaveTheirOwnBudget: when the budget for pinned chunks is full, the least recently
// used pinned chunk becomes a normal chunk, which can be evicted.
func TestPinnedChunksHaveTheirOwnBudget(t *testing.T) {
	c := open(t, 40) // the memory cache has room for 36 normal and 4 pinned chunks
	for i := range 4 {
		c.Pin(chunk(1, i))
	}
	c.Get(id(1, 0))
	c.Get(id(1, 3)) // the viewer is at chunk 3 now, so the cache may evict the chunks before it
	for i := 4; i < 7; i++ {
		c.Pin(chunk(1, i))
	}
	want := cache.Stats{Chunks: 7, Bytes: 7 * mib, Pinned: 4 * mib, Hits: 2}
	if diff := cmp.Diff(want, c.Stats()); diff != "" {
		t.Errorf("wrong statistics of a memory cache that still has all chunks (-want +got):\n%s", diff)
	}
	for i := range 200 {
		c.Put(chunk(2, i), false)
	}
	var got []int
	for i := range 7 {
		if _, ok := c.Peek(id(1, i)); ok {
			got = append(got, i)
		}
	}
	if diff := cmp.Diff([]int{3, 4, 5, 6}, got); diff != "" {
		t.Errorf("wrong chunks of film 1 are left in the memory cache (-want +got):\n%s", diff)
	}
	if s := c.Stats(); s.Evicted-s.EvictedUnread != 3 {
		t.Errorf("3 chunks that were first pinned and then evicted must count as read; statistics: %+v", s)
	}
}

// TestPinnedChunkLargerThanTheBudget: a chunk that is larger than the whole budget for pinned
// chunks becomes a normal chunk at once.
func TestPinnedChunkLargerThanTheBudget(t *testing.T) {
	c := open(t, 5)
	c.Pin(chunk(1, 0))
	c.Pin(&teleplay.Chunk{ID: id(1, 1), Bytes: bytes[:10]})
	if s := c.Stats(); s.Chunks != 2 || s.Pinned != 10 {
		t.Errorf("after a chunk of 1 MiB and one of 10 bytes were pinned, both must be cached and only the small one pinned; statistics: %+v", s)
	}
}

// TestHot checks the order of the chunks that Hot returns: first pinned chunks, then chunks that
// were read more than once, then chunks that were read once. Within each of these groups, the most
// recently used chunk comes first. Normal chunks that nobody has read are left out.
func TestHot(t *testing.T) {
	c := open(t, 40)
	c.Put(chunk(1, 0), true)
	c.Put(chunk(1, 5), true)
	c.Put(chunk(2, 0), false)
	c.Put(chunk(3, 0), true)
	c.Get(id(1, 0))
	c.Get(id(2, 7))
	c.Get(id(1, 0))
	c.Pin(chunk(4, 0))
	c.Put(chunk(5, 0), true)
	var got []teleplay.ChunkID
	for _, e := range c.Hot() {
		got = append(got, e.ID())
	}
	if diff := cmp.Diff([]teleplay.ChunkID{id(4, 0), id(1, 0), id(5, 0), id(3, 0), id(1, 5)}, got); diff != "" {
		t.Errorf("Hot returned wrong chunks or a wrong order (-want +got):\n%s", diff)
	}
}

// TestSmallChunksAmongLargeOnes mixes full chunks with chunks of 1 byte, because the last chunk of
// a film can be small. Each chunk must be cached right after Put.
func TestSmallChunksAmongLargeOnes(t *testing.T) {
	c := cache.Open(cache.Options{Memory: 4 << 20})
	defer c.Close()
	sizes := []int{1, 1, 1, teleplay.ChunkSize}
	for i := range 4000 {
		ch := &teleplay.Chunk{ID: teleplay.ChunkID{Message: int32(1 + i/4), Index: uint16(i % 4)}, Bytes: bytes[:sizes[i%4]]}
		c.Put(ch, true)
		for range 1 + i%7 {
			if _, ok := c.Get(ch.ID); !ok {
				t.Fatalf("chunk %v was evicted right after Put", ch.ID)
			}
		}
	}
}

func TestShrinkKeepsPinnedAndNewestChunksUntilRestore(t *testing.T) {
	c := open(t, 100)
	fill := func(film int) (cached int) {
		for i := range 200 {
			c.Put(chunk(film, i), true)
		}
		return count(c, film)
	}
	c.Pin(chunk(9, 0))
	full := fill(1)
	restore := c.Shrink()
	_, newest := c.Peek(id(1, 199))
	if left := count(c, 1); left != 8 || !newest {
		t.Errorf("%d of %d chunks are left; the newest: %v", left, full, newest)
	}
	if cached := fill(2); cached > 8 || count(c, 9) != 1 {
		t.Errorf("the shrunk cache has %d new chunks, and %d pinned ones", cached, count(c, 9))
	}
	restore()
	if cached := fill(3) + count(c, 2) + count(c, 1); cached != full {
		t.Errorf("the restored cache has %d chunks, want %d", cached, full)
	}
}

// count returns how many of the first 200 chunks of a film are cached.
func count(c *cache.Cache, film int) (cached int) {
	for i := range 200 {
		if _, ok := c.Peek(id(film, i)); ok {
			cached++
		}
	}
	return cached
}
