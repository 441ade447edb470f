// Package rival has two eviction policies with which the default policy of the memory cache is
// compared: S3-FIFO and a plain LRU. Package rival also simulates people who watch films. Only
// tests and benchmarks import it.
package rival

import (
	"container/list"
	"sync"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// LRU is an eviction policy that evicts the least recently used chunk.
type LRU struct {
	mu       sync.Mutex
	queue    *list.List // the cached chunks as *cache.Entry, the most recently used first
	elements map[teleplay.ChunkID]*list.Element
	bytes    int64
	max      int64
	evict    func(*cache.Entry)
}

// OpenLRU creates an LRU, for cache.Options.Evictor.
func OpenLRU(memory int64, evict func(*cache.Entry)) cache.Evictor {
	return &LRU{queue: list.New(), elements: map[teleplay.ChunkID]*list.Element{}, max: memory, evict: evict}
}

func (l *LRU) Touch(id teleplay.ChunkID, _ *cache.Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if at := l.elements[id]; at != nil {
		l.queue.MoveToFront(at)
	}
}

func (l *LRU) Add(e *cache.Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	// If the policy still has an old entry of this chunk, from before the chunk was pinned, evict
	// that entry.
	if at := l.elements[e.ID()]; at != nil {
		l.evict(l.remove(at))
	}
	l.elements[e.ID()] = l.queue.PushFront(e)
	l.bytes += e.Size()
	for l.bytes > l.max {
		l.evict(l.remove(l.queue.Back()))
	}
}

func (l *LRU) Remove(e *cache.Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if at := l.elements[e.ID()]; at != nil && at.Value == e {
		l.remove(at)
	}
}

func (l *LRU) remove(at *list.Element) *cache.Entry {
	e := l.queue.Remove(at).(*cache.Entry)
	delete(l.elements, e.ID())
	l.bytes -= e.Size()
	return e
}

func (l *LRU) Close() {}
