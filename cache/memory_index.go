package cache

import (
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The index of the memory cache has several parts, each with its own lock, so that lookups of
// different chunks rarely wait for each other. shards is the number of parts.
const shards = 32

// memoryIndex finds the chunks of the memory cache. It always knows exactly which chunks the cache
// contains.
type memoryIndex struct {
	shards                 [shards]shard
	chunks, bytes          atomic.Int64
	evicted, evictedUnread atomic.Int64
	unreadBytes            atomic.Int64 // total size in bytes of the chunks that were evicted without being read
}

type shard struct {
	mu      sync.Mutex
	entries map[uint64]*Entry
}

func (x *memoryIndex) init() {
	for i := range x.shards {
		x.shards[i].entries = make(map[uint64]*Entry)
	}
}

func (x *memoryIndex) shard(key uint64) *shard { return &x.shards[key%shards] }

func (x *memoryIndex) get(key uint64) *Entry {
	s := x.shard(key)
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.entries[key]
}

// add adds a chunk to the index if the chunk is not there yet. It returns the chunk's entry, and
// whether the entry is new.
func (x *memoryIndex) add(key uint64, ch *teleplay.Chunk, read bool) (e *Entry, added bool) {
	s := x.shard(key)
	s.mu.Lock()
	defer s.mu.Unlock()
	if e := s.entries[key]; e != nil {
		return e, false
	}
	e = &Entry{key: key, chunk: ch}
	if read {
		e.reads.Store(readOnce)
	}
	s.entries[key] = e
	x.chunks.Add(1)
	x.bytes.Add(e.Size())
	return e, true
}

// pin returns the pinned entry of a chunk and the previous entry of the same chunk. old equals e if
// the chunk was already pinned, and is nil if the chunk was not cached. A chunk that was not pinned
// before gets a new entry. So the chunk stays even if the policy still decides to evict the old
// entry.
func (x *memoryIndex) pin(key uint64, ch *teleplay.Chunk) (e, old *Entry) {
	s := x.shard(key)
	s.mu.Lock()
	defer s.mu.Unlock()
	old = s.entries[key]
	switch {
	case old == nil:
		x.chunks.Add(1)
		x.bytes.Add(int64(len(ch.Bytes)))
	case old.pinned:
		return old, old
	default:
		ch = old.chunk
	}
	e = &Entry{key: key, chunk: ch, pinned: true}
	s.entries[key] = e
	return e, old
}

// unpin makes a pinned chunk a normal chunk, which counts as read. The chunk gets a new entry.
func (x *memoryIndex) unpin(old *Entry) *Entry {
	s := x.shard(old.key)
	s.mu.Lock()
	defer s.mu.Unlock()
	e := &Entry{key: old.key, chunk: old.chunk}
	e.reads.Store(readOnce)
	s.entries[old.key] = e
	return e
}

// remove removes this entry of a chunk from the index. It does nothing if the chunk has a newer
// entry.
func (x *memoryIndex) remove(e *Entry) {
	s := x.shard(e.key)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.entries[e.key] == e {
		delete(s.entries, e.key)
		x.chunks.Add(-1)
		x.bytes.Add(-e.Size())
		x.evicted.Add(1)
		if !e.Read() {
			x.evictedUnread.Add(1)
			x.unreadBytes.Add(e.Size())
		}
	}
}

// hashKey mixes the bits of a chunk id with the finalizer of splitmix64. ristretto selects its read
// counters by the low bits of a key: with plain ids, chunks with the same index in different films
// would share a counter. Different ids always have different keys.
func hashKey(id teleplay.ChunkID) uint64 {
	z := id.Uint64()
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// Entry is a chunk in the memory cache.
type Entry struct {
	key    uint64
	chunk  *teleplay.Chunk
	pinned bool         // the eviction policy does not know pinned chunks
	reads  atomic.Int32 // neverRead, readOnce or readAgain

	// next and prev are the neighbours of the chunk in the linked list of an lru, which guards them
	// with its lock. next is nil if the chunk is in no list.
	next, prev *Entry
}

const (
	neverRead = iota // the chunk was read ahead, but no client has read it
	readOnce
	readAgain // the chunk was read again since the eviction policy last checked it, and not just in several pieces by one player
)

func (e *Entry) ID() teleplay.ChunkID { return e.chunk.ID }

// Size returns how many bytes of the memory cache the chunk uses.
func (e *Entry) Size() int64 { return int64(len(e.chunk.Bytes)) }

// Read returns whether the chunk counts as read. A chunk that was only read ahead does not.
func (e *Entry) Read() bool { return e.reads.Load() > neverRead }

// Pinned returns whether the chunk is pinned.
func (e *Entry) Pinned() bool { return e.pinned }
