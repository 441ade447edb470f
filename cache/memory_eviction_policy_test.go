package cache_test

import (
	"testing"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/testkit/rival"
)

// TestBurstKeepsTheBudget adds chunks to the memory cache faster than ristretto can decide which
// are popular. The cache must keep its budget and contain each chunk right after Put, even if
// ristretto drops every Set.
func TestBurstKeepsTheBudget(t *testing.T) {
	for _, lose := range []bool{false, true} {
		c := open(t, 100)
		if lose {
			cache.LoseSets(c)
		}
		for i := range 20000 {
			film, index := 1+i/200%50, i%200
			c.Put(chunk(film, index), true)
			c.Get(id(film, index-index%20))
			if _, ok := c.Peek(id(film, index)); !ok {
				t.Fatalf("chunk %d is not cached right after Put", i)
			}
			if s := c.Stats(); s.Chunks != min(int64(i)+1, 90) || s.Bytes != s.Chunks*mib {
				t.Fatalf("after %d Puts into a memory cache for 90 chunks, its statistics are wrong: %+v", i+1, s)
			}
		}
		if s := c.Stats(); s.Proposed == 0 || (lose && s.Dropped != s.Proposed) {
			t.Errorf(
				"at least one chunk must have been proposed to ristretto, and if ristretto drops every chunk (%v), all of them must count as dropped; statistics: %+v",
				lose, s)
		}
	}
}

// TestPiecesOfAChunkAreOneRead: if a player requests a chunk in many pieces, this counts as one
// read. A second read is counted only when a later viewer reads the chunk.
func TestPiecesOfAChunkAreOneRead(t *testing.T) {
	c := open(t, 400)
	watch := func(films ...int) {
		for _, n := range films {
			for i := range 50 {
				if _, ok := c.Get(id(n, i)); !ok {
					c.Put(chunk(n, i), true)
				}
				for range 15 {
					c.Get(id(n, i))
				}
			}
		}
	}
	watch(1, 2, 3, 4, 5)
	watch(1)
	watch(6, 7, 8, 9, 10, 11, 12, 13)
	if s := c.Stats(); s.Proposed != 50 {
		t.Errorf("%d chunks were proposed to ristretto because they were read again, want the 50 chunks of one film", s.Proposed)
	}
}

// TestReadAheadSurvivesRereadChunks: a client starts another film when all cached chunks have been
// read twice. Such chunks get a second chance to stay, but the chunks that are read ahead for this
// client must not be evicted instead.
func TestReadAheadSurvivesRereadChunks(t *testing.T) {
	c := open(t, 100)
	for i := range 90 {
		c.Put(chunk(1, i), true)
	}
	for i := range 90 {
		c.Get(id(1, i))
	}
	c.Get(id(2, 0))
	c.Put(chunk(2, 0), true)
	for i := range 8 {
		c.Put(chunk(2, 1+i), false)
	}
	for i := range 8 {
		if _, ok := c.Get(id(2, 1+i)); !ok {
			t.Errorf("chunk %d was evicted before it was read: %+v", 1+i, c.Stats())
		}
	}
}

// For each name of an eviction policy, policies has the function that opens it: the default policy
// ("product") and two others for comparison.
var policies = map[string]rival.Open{"product": rival.OpenDefault, "S3-FIFO": rival.OpenS3FIFO, "LRU": rival.OpenLRU}

// TestSecondViewerHitsTheCache: a second viewer starts a film whose chunks fill the cache, while
// another film is added. An LRU would evict each chunk just before the second viewer reaches it.
// The default policy must keep at least half of the chunks.
func TestSecondViewerHitsTheCache(t *testing.T) {
	hits := map[string]int{}
	for name, open := range policies {
		c := cache.Open(cache.Options{Memory: 100 * mib, Evictor: open})
		t.Cleanup(c.Close)
		for i := range 90 {
			c.Put(chunk(1, i), true)
		}
		for i := range 90 {
			if _, ok := c.Get(id(1, i)); ok {
				hits[name]++
			} else {
				c.Put(chunk(1, i), true)
			}
			for n := range 3 {
				c.Put(chunk(2, 3*i+n), true)
			}
		}
	}
	if hits["product"] < 2*hits["LRU"] || hits["product"] < 45 {
		t.Errorf(
			"of 90 chunks, the second viewer must find at least 45 in the cache with the default policy (product), and at least twice as many as with LRU; found with each policy: %v",
			hits)
	}

}

// TestPolicyFetchesNoMoreThanOthers is a short version of `tpbench policy`. The default policy may
// fetch at most 3 % more chunks from Telegram than S3-FIFO, and no more than an LRU. It must fetch
// no chunk twice while a viewer wants the chunk.
func TestPolicyFetchesNoMoreThanOthers(t *testing.T) {
	h := rival.Workload{Titles: 150, Viewers: 6, Hours: 15, Seed: 1}
	fetches := map[string]float64{}
	for name, open := range policies {
		r := rival.Replay(h, 1024, rival.Ahead, open)
		fetches[name] = float64(r.Fetches)
		if r.Reads < 20000 || r.AgainHits != r.Agains || (name == "product" && r.Refetched != 0) {
			t.Errorf("the simulation of the policy %s has a wrong result: %+v", name, r)
		}
	}

	if fetches["product"] > 1.03*fetches["S3-FIFO"] || fetches["product"] > fetches["LRU"] {
		t.Errorf("the default policy fetches too many chunks; number of fetched chunks with each policy: %v", fetches)
	}
}
