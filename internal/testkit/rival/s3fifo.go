package rival

import (
	"container/list"
	"sync"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// S3FIFO is an eviction policy with three queues. New chunks enter the small queue, which has a
// tenth of the memory. At the end of the small queue, chunks that were read at least twice after
// their first read move to the main queue. The others are evicted, and their ids are remembered in
// the ghost queue. A chunk whose id is in the ghost queue enters the main queue directly. At the
// end of the main queue a chunk gets another round for each counted read, three at most.
type S3FIFO struct {
	mu                 sync.Mutex
	elements           map[teleplay.ChunkID]*list.Element
	small, main, ghost queue
	maxBytes           int64
	evict              func(*cache.Entry)
}

// queue is one of the three queues of an S3FIFO: a list of *item, the newest first.
type queue struct {
	list.List
	bytes int64
}

type item struct {
	id    teleplay.ChunkID
	size  int64
	entry *cache.Entry // the cached chunk; nil if the chunk was evicted and only its id is in the ghost queue
	reads int
	queue *queue
}

const (
	smallShare      = 10
	maxCountedReads = 3
	promoteReads    = 2 // chunks with at least this many counted reads move from the small to the main queue
)

// OpenS3FIFO creates an S3FIFO, for cache.Options.Evictor.
func OpenS3FIFO(memory int64, evict func(*cache.Entry)) cache.Evictor {
	return &S3FIFO{elements: map[teleplay.ChunkID]*list.Element{}, maxBytes: memory, evict: evict}
}

func (s *S3FIFO) Touch(id teleplay.ChunkID, e *cache.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	// The policy does not count the first read of a chunk.
	if at := s.elements[id]; at != nil && e != nil && e.Read() {
		p := at.Value.(*item)
		p.reads = min(p.reads+1, maxCountedReads)
	}
}

func (s *S3FIFO) Add(e *cache.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	to := &s.small
	if old := s.take(e.ID()); old != nil {
		to = &s.main
		if old.entry != nil { // the policy still has an old entry of this chunk, from before the chunk was pinned
			s.evict(old.entry)
		}
	}
	s.put(to, &item{id: e.ID(), size: e.Size(), entry: e})
	for s.small.bytes+s.main.bytes > s.maxBytes {
		if s.small.bytes > s.maxBytes*smallShare/100 || s.main.Len() == 0 {
			s.shrinkSmall()
		} else {
			s.shrinkMain()
		}
	}
}

func (s *S3FIFO) shrinkSmall() {
	p := s.take(s.small.Back().Value.(*item).id)
	if p.reads >= promoteReads {
		p.reads = 0
		s.put(&s.main, p)
		return
	}
	s.evict(p.entry)
	s.put(&s.ghost, &item{id: p.id, size: p.size})
	for s.ghost.bytes > s.maxBytes*(100-smallShare)/100 {
		s.take(s.ghost.Back().Value.(*item).id)
	}
}

func (s *S3FIFO) shrinkMain() {
	p := s.take(s.main.Back().Value.(*item).id)
	if p.reads > 0 {
		p.reads--
		s.put(&s.main, p)
		return
	}
	s.evict(p.entry)
}

func (s *S3FIFO) Remove(e *cache.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if at := s.elements[e.ID()]; at != nil && at.Value.(*item).entry == e {
		s.take(e.ID())
	}
}

func (s *S3FIFO) put(q *queue, p *item) {
	p.queue = q
	q.bytes += p.size
	s.elements[p.id] = q.PushFront(p)
}

func (s *S3FIFO) take(id teleplay.ChunkID) *item {
	at := s.elements[id]
	if at == nil {
		return nil
	}
	delete(s.elements, id)
	p := at.Value.(*item)
	p.queue.Remove(at)
	p.queue.bytes -= p.size
	return p
}

func (s *S3FIFO) Close() {}
