// Package cache stores chunks in memory and on disk.
//
// In memory, an index finds the chunks, and an eviction policy (Evictor) chooses which chunks are
// evicted. The default is Policy, an LRU with exceptions. For one exception the library ristretto
// counts which chunks are read most often. ristretto does not store the chunks themselves, because
// it may drop what it is given. The beginning and the index of a film, which players need first,
// are pinned. The policy does not evict pinned chunks.
//
// Chunks never change, so the cache never has an outdated one. The memory of an evicted chunk goes
// to the garbage collector and is not reused, because a reader may still be sending the chunk.
package cache

import (
	"cmp"
	"log/slog"
	"runtime/debug"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// DefaultMemory is the default size of the memory cache in bytes.
const DefaultMemory = 256 << 20

// pinnedShare is how many percent of the memory cache are reserved for pinned chunks.
const pinnedShare = 10

// After Shrink, the cache keeps shrunkMemory bytes of chunks that are not pinned. That is enough for a few players.
const shrunkMemory = 8 << 20

// Options configure a Cache. The zero value works.
type Options struct {
	// Memory is how many bytes the cached chunks may use; 0 means DefaultMemory. A cache of less
	// than a few MiB works but stores hardly anything.
	Memory int64
	// Evictor opens the eviction policy; nil means OpenPolicy. Tests and benchmarks use other
	// policies.
	Evictor func(memory int64, leave func(*Entry)) Evictor
	// Log receives the log lines of the memory cache; nil means that nothing is logged.
	Log *slog.Logger
}

// Cache stores complete chunks in memory. Its methods are safe for concurrent use.
type Cache struct {
	index   memoryIndex
	pinned  lru
	evictor Evictor

	hits, misses atomic.Int64
}

// Open creates a memory cache. The caller must close it.
func Open(o Options) *Cache {
	if o.Memory <= 0 {
		o.Memory = DefaultMemory
	}
	if o.Evictor == nil {
		o.Evictor = func(memory int64, leave func(*Entry)) Evictor { return OpenPolicy(memory, leave) }
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	pinned := o.Memory * pinnedShare / 100
	c := &Cache{pinned: lru{max: pinned}}
	c.index.init()
	c.evictor = o.Evictor(o.Memory-pinned, c.index.remove)
	o.Log.Info("memory cache opened; a part of it is reserved for pinned chunks", "memory", o.Memory, "pinned", pinned)
	return c
}

// Get returns a chunk that a client reads now. The eviction policy learns of this read even if the
// chunk is not in the memory cache.
func (c *Cache) Get(id teleplay.ChunkID) (*teleplay.Chunk, bool) {
	e := c.index.get(hashKey(id))
	c.countRead(id, e)
	if e == nil {
		c.misses.Add(1)
		return nil, false
	}
	c.hits.Add(1)
	return e.chunk, true
}

func (c *Cache) countRead(id teleplay.ChunkID, e *Entry) {
	switch {
	case e == nil:
		c.evictor.Touch(id, nil)
	case e.pinned:
		c.pinned.touch(e)
		c.evictor.Touch(id, nil)
	default:
		c.evictor.Touch(id, e)
		e.reads.CompareAndSwap(neverRead, readOnce)
	}
}

// Peek returns a chunk from the memory cache. Unlike Get, Peek does not count as a read, so it has
// no influence on when the chunk is evicted.
func (c *Cache) Peek(id teleplay.ChunkID) (*teleplay.Chunk, bool) {
	e := c.index.get(hashKey(id))
	if e == nil {
		return nil, false
	}
	return e.chunk, true
}

// Put stores a complete chunk in the memory cache without copying its bytes; nobody may change them
// afterwards. Put does not block. read says whether a client has read the chunk; false means that
// the chunk was only read ahead. A chunk that is already in the cache is not replaced.
func (c *Cache) Put(ch *teleplay.Chunk, read bool) {
	e, added := c.index.add(hashKey(ch.ID), ch, read)
	switch {
	case added:
		c.evictor.Add(e)
	case read:
		c.countRead(ch.ID, e)
	}
}

// Pin stores a complete chunk in the memory cache and pins it, or pins a chunk that is already
// there. Pinned chunks have a part of the memory for themselves. When this part is full, the least
// recently used pinned chunk becomes a normal chunk that counts as read. Pin returns whether the
// chunk was not pinned before.
func (c *Cache) Pin(ch *teleplay.Chunk) bool {
	e, old := c.index.pin(hashKey(ch.ID), ch)
	if e == old {
		c.pinned.touch(e)
		return false
	}
	if old != nil {
		c.evictor.Remove(old)
	}
	for fallen := c.pinned.add(e); fallen != nil; fallen = c.pinned.evict() {
		c.evictor.Add(c.index.unpin(fallen))
	}
	return true
}

// Shrink gives most of the cache's memory back to the system, for another process that needs it. Pinned chunks stay.
// After restore, the cache may grow again.
func (c *Cache) Shrink() (restore func()) {
	p, ok := c.evictor.(*Policy)
	if !ok {
		return func() {}
	}
	p.recent.resize(min(shrunkMemory, p.size))
	for old := p.recent.evict(); old != nil; old = p.recent.evict() {
		p.evict(old)
	}
	debug.FreeOSMemory()
	return func() { p.recent.resize(p.size) }
}

// Close stops the goroutines of the eviction policy. The cache can still be used afterwards.
func (c *Cache) Close() { c.evictor.Close() }
