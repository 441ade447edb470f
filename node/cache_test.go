package node_test

import (
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/rival"
	"github.com/teleplay/teleplay/node"
)

// smallLRU returns a memory cache of 16 MiB with a plain LRU, a function that evicts all its
// chunks, and an option that makes an engine use this cache.
func smallLRU() (c *cache.Cache, evictAll func(), use func(*node.Options)) {
	c = cache.Open(cache.Options{Memory: 16 * mib, Evictor: rival.OpenLRU})
	next := 0
	evictAll = func() {
		for range 16 {
			id := teleplay.ChunkID{Message: 99, Index: uint16(next)}
			c.Put(&teleplay.Chunk{ID: id, Bytes: make([]byte, mib)}, false)
			next++
		}
	}
	return c, evictAll, func(o *node.Options) { o.Cache = c }
}

// evictedRead returns how many of the evicted chunks a client had read.
func evictedRead(c *cache.Cache) int64 {
	s := c.Stats()
	return s.Evicted - s.EvictedUnread
}

func isCached(c *cache.Cache, index uint16) bool {
	_, ok := c.Peek(teleplay.ChunkID{Message: 7, Index: index})
	return ok
}

// TestReadAheadIsCachedAsUnread: chunks that were only read ahead are cached as unread, and chunks
// that a client has waited for as read.
func TestReadAheadIsCachedAsUnread(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, evictAll, use := smallLRU()
		e := engine(t, new(source), use)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		readBytes(t, r, 1) // the client reads chunk 0, and chunks 1 and 2 are read ahead
		r.Close()
		evictAll()
		if n := evictedRead(c); n != 1 {
			t.Errorf("%d of 3 chunks count as read, want 1: the first", n)
		}
		if isCached(c, 1) || isCached(c, 2) {
			t.Error("the cache still has a chunk that was only read ahead, want that it was evicted")
		}
	})
}

// TestReadAheadOfACachedChunkIsNoRead: if read-ahead finds a chunk in the cache, this does not
// count as a read.
func TestReadAheadOfACachedChunkIsNoRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, evictAll, use := smallLRU()
		s := new(source)
		e := engine(t, s, use)
		f := file(100 * mib)
		for i := range uint16(3) {
			id := teleplay.ChunkID{Message: 7, Index: i}
			c.Put(&teleplay.Chunk{ID: id, Bytes: chunkBytes(id, mib)}, false)
		}
		r := e.Open(f, whole(f))
		readBytes(t, r, 1)
		r.Close()
		evictAll()
		if n := evictedRead(c); n != 1 || len(s.all()) != 0 {
			t.Errorf("%d chunks count as read, want 1; %d were fetched from the source, want 0", n, len(s.all()))
		}
	})
}

// TestReadAheadChunkCountsAsReadWhenRead: a chunk that was read ahead and evicted is cached again,
// as read, when the client reads it.
func TestReadAheadChunkCountsAsReadWhenRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, evictAll, use := smallLRU()
		s := new(source)
		e := engine(t, s, use)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		readBytes(t, r, 1)
		evictAll()
		if isCached(c, 1) {
			t.Fatal("the chunk that was read ahead is still cached")
		}
		readBytes(t, r, mib)
		if !isCached(c, 1) {
			t.Error("the client read a chunk that had been evicted, and the chunk is not cached again, want that it is")
		}
		evictAll()
		if n := evictedRead(c); n != 2 {
			t.Errorf("%d chunks count as read, want the 2 that the client has read", n)
		}
		s.checkFetchedOnce(t, 4)
	})
}

// TestWaitingReaderMarksReadAheadAsRead: if a client waits for a chunk that is being read ahead,
// the chunk counts as read.
func TestWaitingReaderMarksReadAheadAsRead(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		c, evictAll, use := smallLRU()
		fetch, open := gate()
		s := new(source)
		e := engine(t, s, use)
		f := file(100 * mib)
		r := e.Open(f, teleplay.Range{Length: 2 * mib})
		if err := r.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.fetch = fetch
		readBytes(t, r, mib)
		go r.Ready(t.Context()) // the reader waits for chunk 1, which is being read ahead
		synctest.Wait()
		r.Close()
		open()
		synctest.Wait()
		evictAll()
		if n := evictedRead(c); n != 2 {
			t.Errorf("%d chunks count as read, want 2: the one that the client has read and the one that it has waited for", n)
		}
		s.checkFetchedOnce(t, 2)
	})
}
