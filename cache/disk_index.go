package cache

import (
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// diskEntry describes one chunk file of the disk cache. It takes 32 bytes, because a node may have
// millions of them.
type diskEntry struct {
	id       teleplay.ChunkID
	blocks   uint16 // disk space of the chunk file, in blocks of blockSize
	class    teleplay.ChunkClass
	named    teleplay.ChunkClass // the class in the file's name, which changes soon after class
	misnamed bool                // whether the entry is in diskIndex.misnamed
	list     diskList

	next, prev *diskEntry
}

func (e *diskEntry) size() int64 { return int64(e.blocks) * blockSize }

// diskList names one of the lists of the index. Chunks are evicted from the lists in this order.
type diskList uint8

const (
	listDeleting diskList = iota // damaged, missing or evicted chunks, which the index ignores until their files are deleted
	listFilled
	listRead
	listPinned
	listProtected
	listKept // never evicted
)

// diskIndex knows which chunks are in the disk cache without accessing the disk. Its lock is never
// held during a disk operation.
// It takes about 70 MiB of memory for each TiB of chunks.
type diskIndex struct {
	mu        sync.Mutex
	entries   map[uint64]*diskEntry
	lists     [listKept + 1]diskLRU
	filled    int64        // disk space of the filled chunks in bytes, including the protected ones
	inFolder  [256]int     // number of entries by their folder
	misnamed  []*diskEntry // chunks whose class has changed, so that their files need new names
	maxPinned int64        // how much disk space the pinned chunks may use together, in bytes
	changed   bool         // whether the chunks' order of use has changed since it was last saved
	live      int          // number of chunks in the disk cache, without those whose files will be deleted
	evicted   int64

	protected      map[uint64]bool // see Disk.Protect
	protectedUntil time.Time
	watch          func(teleplay.ChunkID, teleplay.ChunkClass, bool) // see Disk.Watch
}

// find returns the entry of a chunk, or nil if the chunk is not in the disk cache. The caller holds
// the lock.
func (x *diskIndex) find(id teleplay.ChunkID) *diskEntry {
	if e := x.entries[id.Uint64()]; e != nil && e.list != listDeleting {
		return e
	}
	return nil
}

// get returns the entry of a chunk and a copy of its current values. e is nil if the chunk is not
// in the disk cache.
func (x *diskIndex) get(id teleplay.ChunkID) (e *diskEntry, now diskEntry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if e = x.find(id); e != nil {
		now = *e
	}
	return e, now
}

// current returns a copy of an entry's current values.
func (x *diskIndex) current(e *diskEntry) diskEntry {
	x.mu.Lock()
	defer x.mu.Unlock()
	return *e
}

// touch marks a chunk as just read by a viewer, and returns its entry, or nil if the chunk is not
// in the disk cache. rename is true if the chunk's class has changed.
func (x *diskIndex) touch(id teleplay.ChunkID) (e *diskEntry, rename bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	switch e = x.find(id); {
	case e == nil || e.class == teleplay.ClassKept:
		return e, false
	case e.class == teleplay.ClassFilled:
		x.changeClass(e, teleplay.ClassRead)
		return e, true
	}
	x.changed = true
	x.move(e, e.list == listPinned)
	return e, false
}

// add adds a new chunk file to the index, which must have no entry for this chunk.
func (x *diskIndex) add(id teleplay.ChunkID, size int64, class teleplay.ChunkClass, pin bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	e := &diskEntry{id: id, blocks: uint16(size / blockSize), class: class, named: class}
	x.entries[id.Uint64()] = e
	x.live++
	x.inFolder[folderOf(id)]++
	x.changed = x.changed || class != teleplay.ClassKept
	x.move(e, pin)
	x.notify(e)
}

// pin pins a chunk of ClassRead, so that it is evicted after the other ones.
func (x *diskIndex) pin(e *diskEntry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if e.list != listDeleting && e.class == teleplay.ClassRead {
		x.changed = true
		x.move(e, true)
	}
}

// move puts a chunk into the list that it belongs to, as the most recently used one. If the pinned
// chunks then need more disk space than they may use, the least recently used of them are unpinned.
func (x *diskIndex) move(e *diskEntry, pin bool) {
	x.unlink(e)
	switch {
	case e.class == teleplay.ClassKept:
		x.link(e, listKept, true)
	case pin:
		x.link(e, listPinned, true)
		for pinned := &x.lists[listPinned]; pinned.bytes > x.maxPinned; {
			x.move(pinned.back(), false)
		}
	case x.protected[e.id.Uint64()]:
		x.link(e, listProtected, false) // it was just read, or is needed later than the others
	case e.class == teleplay.ClassFilled:
		x.link(e, listFilled, true)
	default:
		x.link(e, listRead, true)
	}
}

// link puts a chunk that is in no list at the front or at the back of a list.
func (x *diskIndex) link(e *diskEntry, list diskList, front bool) {
	e.list = list
	if front {
		x.lists[list].pushFront(e)
	} else {
		x.lists[list].pushBack(e)
	}
	if e.class == teleplay.ClassFilled && list != listDeleting {
		x.filled += e.size()
	}
}

func (x *diskIndex) unlink(e *diskEntry) {
	if e.next == nil {
		return
	}
	x.lists[e.list].remove(e)
	if e.class == teleplay.ClassFilled && e.list != listDeleting {
		x.filled -= e.size()
	}
}

func (x *diskIndex) notify(e *diskEntry) {
	if x.watch != nil {
		x.watch(e.id, e.class, e.list != listDeleting)
	}
}

// discard marks a chunk file as damaged or missing, so that the goroutine that writes to the disk
// deletes the file. It returns false if the file was already marked.
func (x *diskIndex) discard(e *diskEntry) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	if e.list == listDeleting {
		return false
	}
	x.markDeleting(e)
	return true
}

func (x *diskIndex) markDeleting(e *diskEntry) {
	x.unlink(e)
	x.link(e, listDeleting, true)
	x.changed = true
	x.live--
	x.notify(e)
}

// remove removes a chunk from the index after its file has been deleted.
func (x *diskIndex) remove(e *diskEntry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.unlink(e)
	x.inFolder[folderOf(e.id)]--
	delete(x.entries, e.id.Uint64())
}

// diskUsage is the disk space of chunk files, in bytes.
type diskUsage struct {
	cache  int64 // all chunks that count towards the size of the cache
	filled int64 // those of them that are filled
	kept   int64
}

func (x *diskIndex) usage() diskUsage {
	x.mu.Lock()
	defer x.mu.Unlock()
	return diskUsage{x.cacheBytes(), x.filled, x.lists[listKept].bytes}
}

// cacheBytes returns the disk space of all chunks that are not kept. The caller holds the lock.
func (x *diskIndex) cacheBytes() (sum int64) {
	for list := range listKept {
		sum += x.lists[list].bytes
	}
	return sum
}

// diskLRU is a linked list of the chunks in the disk cache, the most recently used first. Its zero
// value is an empty list.
type diskLRU struct {
	root  diskEntry
	bytes int64
}

func (o *diskLRU) pushFront(e *diskEntry) { o.insert(e, &o.root) }
func (o *diskLRU) pushBack(e *diskEntry)  { o.insert(e, o.root.prev) }

func (o *diskLRU) insert(e, after *diskEntry) {
	if o.root.next == nil {
		o.root.next, o.root.prev = &o.root, &o.root
		after = &o.root
	}
	e.prev, e.next = after, after.next
	e.prev.next, e.next.prev = e, e
	o.bytes += e.size()
}

func (o *diskLRU) remove(e *diskEntry) {
	e.prev.next, e.next.prev = e.next, e.prev
	e.next, e.prev = nil, nil
	o.bytes -= e.size()
}

func (o *diskLRU) back() *diskEntry {
	if o.root.prev == nil || o.root.prev == &o.root {
		return nil
	}
	return o.root.prev
}
