package cache

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// When the policy evicts old chunks to make room for a new one, it lets at most maxAwaited of them
// stay because a viewer will reach them. With a higher limit, chunks that were read ahead would be
// evicted before they are read.
const maxAwaited = 3

// Policy is the default Evictor: an LRU in which the least recently used chunk gets a second chance
// for one of three reasons. It is one of the chunks that are read most often, according to the
// library ristretto; or it was read again since its last chance; or a viewer is at an earlier chunk
// of the film. A plain LRU would evict exactly the chunks that a second viewer is about to reach.
type Policy struct {
	size      int64 // in bytes; Cache.Shrink gives recent less for a while
	recent    lru
	popular   *popularChunks
	positions readPositions
	evict     func(*Entry)
}

// OpenPolicy creates a policy for a cache of memory bytes. The policy calls evict for each entry to
// evict. The caller must close the policy.
func OpenPolicy(memory int64, evict func(*Entry)) *Policy {
	return &Policy{
		size:    memory,
		recent:  lru{max: memory},
		popular: openPopularChunks(memory),
		evict:   evict,
	}
}

// Touch tells ristretto at once about reads of chunks that the policy does not have. If a chunk
// that the policy has was read again, ristretto hears of it only when the chunk is about to be
// evicted.
func (p *Policy) Touch(id teleplay.ChunkID, e *Entry) {
	came := p.positions.record(id)
	switch {
	case e == nil:
		if came {
			p.popular.countRead(hashKey(id))
		}
		return
	case came && e.Read():
		e.reads.Store(readAgain)
	}
	p.recent.touch(e)
}

// Add adds a new chunk and evicts others. Add always returns, because only a limited number of
// chunks get a second chance in one call.
func (p *Policy) Add(e *Entry) {
	held, awaited := p.popular.maxBytes, maxAwaited
	for old := p.recent.add(e); old != nil; old = p.recent.evict() {
		switch {
		case held > 0 && (p.reread(old) || p.popular.isPopular(old.key)):
			held -= old.Size()
		case awaited > 0 && p.positions.approaching(old.ID()):
			awaited--
		default:
			p.evict(old)
			continue
		}
		p.recent.reinsert(old)
	}
}

// reread returns whether the chunk was read again since the last call. If so, it also proposes the
// chunk to ristretto, whose decision is known when the chunk is about to be evicted the next time.
func (p *Policy) reread(e *Entry) bool {
	if !e.reads.CompareAndSwap(readAgain, readOnce) {
		return false
	}
	p.popular.countRead(e.key)
	p.popular.propose(e.key, e.Size())
	return true
}

func (p *Policy) Remove(e *Entry) { p.recent.remove(e) }

// Settle waits for ristretto's decisions. Only simulations and tests need it: real players take
// much longer until they request the next chunk.
func (p *Policy) Settle() { p.popular.wait() }

// Close stops ristretto, which counts the reads. Afterwards no chunk counts as popular.
func (p *Policy) Close() { p.popular.close() }

// Evictor is an eviction policy: it chooses which chunks are evicted from the memory cache. It does
// not find chunks: the index of the cache does that. All methods are safe for concurrent use and do
// not block.
//
// A policy is opened with a budget in bytes and a function that it calls for each entry to evict.
// Calling the function for an entry that was already removed is harmless. Concurrent calls may
// arrive in any order: an entry may be removed before it is added, or added while the policy still
// has an older entry of the same chunk.
type Evictor interface {
	// Touch counts a read of a chunk. e is nil if the policy does not have the chunk, because the
	// chunk is not cached or is pinned. During the first read of a chunk that was read ahead,
	// e.Read() still returns false.
	Touch(id teleplay.ChunkID, e *Entry)
	// Add adds a newly cached chunk to the policy and evicts others to make room for it.
	Add(e *Entry)
	// Remove removes a chunk from the policy, but does not evict it from the cache.
	Remove(e *Entry)
	// Close stops the goroutines of the eviction policy. Its other methods still work afterwards.
	Close()
}

// Hot returns the most useful chunks of the memory cache, the most useful first: the pinned chunks,
// then the normal chunks that clients have read.
func (c *Cache) Hot() []*Entry {
	list := c.pinned.list()
	if p, ok := c.evictor.(*Policy); ok {
		read := slices.DeleteFunc(p.recent.list(), func(e *Entry) bool { return !e.Read() })
		slices.SortStableFunc(read, func(a, b *Entry) int { return cmp.Compare(b.reads.Load(), a.reads.Load()) })
		list = append(list, read...)
	}
	return list
}
