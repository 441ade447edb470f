package cache

import "sync"

// lru is a list of cached chunks with a maximum total size, from which the least recently used
// chunk is evicted. The zero value is ready when max is set.
type lru struct {
	mu sync.Mutex
	// root is the root of a circular list: root.next is the most recently used entry, root.prev the
	// least recently used one.
	root  Entry
	bytes int64
	max   int64
}

// touch makes a chunk the most recently used one. It does nothing if the chunk is not in the list.
func (l *lru) touch(e *Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if e.next != nil {
		l.unlink(e)
		l.link(e)
	}
}

// add adds a new chunk to the list. If the list is then too large, add removes and returns the
// least recently used chunk; the caller then calls evict until it returns nil.
func (l *lru) add(e *Entry) *Entry {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.link(e)
	return l.evictLast()
}

// evict removes and returns the least recently used chunk if the list is too large. Otherwise it
// returns nil.
func (l *lru) evict() *Entry {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.evictLast()
}

// reinsert puts an evicted chunk back as the most recently used one. The caller then evicts another
// chunk instead.
func (l *lru) reinsert(e *Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.link(e)
}

// remove removes a chunk from the list. It does nothing if the chunk is not in the list.
func (l *lru) remove(e *Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if e.next != nil {
		l.unlink(e)
	}
}

// list returns the entries of all chunks in the list, the most recently used first.
func (l *lru) list() (all []*Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for e := l.root.next; e != nil && e != &l.root; e = e.next {
		all = append(all, e)
	}
	return all
}

// resize sets the maximum size. The caller then calls evict until it returns nil.
func (l *lru) resize(size int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.max = size
}

func (l *lru) size() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.bytes
}

func (l *lru) evictLast() *Entry {
	if l.bytes <= l.max {
		return nil
	}
	e := l.root.prev
	l.unlink(e)
	return e
}

func (l *lru) link(e *Entry) {
	if l.root.next == nil {
		l.root.next, l.root.prev = &l.root, &l.root
	}
	e.prev, e.next = &l.root, l.root.next
	e.prev.next, e.next.prev = e, e
	l.bytes += e.Size()
}

func (l *lru) unlink(e *Entry) {
	e.prev.next, e.next.prev = e.next, e.prev
	e.next, e.prev = nil, nil
	l.bytes -= e.Size()
}
