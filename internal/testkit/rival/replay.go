package rival

import (
	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Ahead is how many chunks a simulated viewer reads ahead at most.
const Ahead = 4

// Result has the counters of a simulation of viewers who read chunks through a cache.
type Result struct {
	Reads, Hits int
	// Agains counts the reads of the chunk that the viewer has just read, AgainHits those of them
	// that found the chunk in the cache.
	Agains, AgainHits int
	// Backs counts the first reads after a seek backwards, BackHits those of them that found the
	// chunk in the cache.
	Backs, BackHits int
	Fetches         int // number of chunks that were fetched from Telegram, including read-ahead
	// Refetched counts how often a chunk was fetched again although a viewer had always wanted it
	// since the previous fetch. A viewer wants the chunk that the viewer reads, and the next 4.
	Refetched int
}

// window has the chunks that one viewer wants: the chunk that the viewer reads and the next ones.
type window struct {
	at      teleplay.ChunkID
	fetched [1 + Ahead]bool // for each chunk that the simulated viewer wants now, whether it was fetched since the viewer began to want it
}

// move moves the window to another chunk and keeps the state of chunks that are in the old and the
// new window.
func (w *window) move(to teleplay.ChunkID) {
	var here [1 + Ahead]bool
	for i := range here {
		id := to
		id.Index += uint16(i)
		if old := w.find(id); old != nil {
			here[i] = *old
		}
	}
	w.at, w.fetched = to, here
}

// find returns a pointer to the fetched flag of a chunk, or nil if the chunk is not in the window.
func (w *window) find(id teleplay.ChunkID) *bool {
	i := int(id.Index) - int(w.at.Index)
	if id.Message != w.at.Message || i < 0 || i > Ahead {
		return nil
	}
	return &w.fetched[i]
}

// replay is the state of a simulation: a cache and the viewers that read from it.
type replay struct {
	Result
	cache   *cache.Cache
	ahead   int
	windows []window
	bytes   []byte // content of every simulated chunk
}

// Open is a function that opens an eviction policy, for cache.Options.Evictor.
type Open func(memory int64, leave func(*cache.Entry)) cache.Evictor

// OpenDefault opens the default eviction policy of the cache.
func OpenDefault(memory int64, leave func(*cache.Entry)) cache.Evictor {
	return cache.OpenPolicy(memory, leave)
}

// Replay lets the simulated viewers of h read through a memory cache that has room for the given
// number of chunks. Like a node, Replay fetches each missing chunk, and reads up to ahead chunks
// ahead. ahead must not be more than Ahead.
func Replay(h Workload, chunks, ahead int, open Open) Result {
	settle := func() {}
	c := cache.Open(cache.Options{
		Memory: int64(chunks) * teleplay.ChunkSize,
		Evictor: func(memory int64, leave func(*cache.Entry)) cache.Evictor {
			e := open(memory, leave)
			if e, ok := e.(interface{ Settle() }); ok {
				settle = e.Settle
			}
			return e
		},
	})
	defer c.Close()
	r := replay{cache: c, ahead: ahead, windows: make([]window, h.Viewers), bytes: make([]byte, teleplay.ChunkSize)}
	for x := range h.Reads() {
		before := r.Fetches
		r.read(x)
		if r.Fetches > before {
			settle() // a real player leaves the eviction policy time to decide which chunks to keep before the next read
		}
	}
	return r.Result
}

func (r *replay) read(x Read) {
	w := &r.windows[x.Viewer]
	w.move(x.Chunk)
	r.Reads++
	_, hit := r.cache.Get(x.Chunk)
	if !hit {
		r.fetch(x.Chunk, true)
	}
	n := 0
	if hit {
		n = 1
	}
	r.Hits += n
	switch x.How {
	case Again:
		r.Agains++
		r.AgainHits += n
	case Back:
		r.Backs++
		r.BackHits += n
	}
	for i := 1; i <= min(r.ahead, int(x.Last-x.Chunk.Index)); i++ {
		id := x.Chunk
		id.Index += uint16(i)
		if _, ok := r.cache.Peek(id); !ok {
			r.fetch(id, false)
		}
	}
	if x.Ends {
		*w = window{}
	}
}

func (r *replay) fetch(id teleplay.ChunkID, read bool) {
	r.Fetches++
	lost := false
	for i := range r.windows {
		if here := r.windows[i].find(id); here != nil {
			lost = lost || *here
			*here = true
		}
	}
	if lost {
		r.Refetched++
	}
	r.cache.Put(&teleplay.Chunk{ID: id, Bytes: r.bytes}, read)
}
