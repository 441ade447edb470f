// Package recent has a map that forgets: it has a size limit, and its entries can expire.
// It starts no goroutine and no timer, so it needs no Close, and works with any clock.
//
// Reading must never extend an entry's life, or a grant that is in use would never end. ttlcache does that by default.
package recent

import (
	"cmp"
	"sync"
	"time"
)

// DefaultMax is the size limit of a Map that sets none.
const DefaultMax = 10_000

// Map forgets the least recently used entry when it is full. The zero value is ready, and any goroutine may use it.
// Its fields must not change after the first use.
type Map[K comparable, V any] struct {
	Max int              // the most entries; 0 = DefaultMax
	Now func() time.Time // nil = time.Now

	mu      sync.Mutex
	entries map[K]*entry[K, V]
	ring    *entry[K, V] // has no value; its next is the entry that was used last
}

type entry[K comparable, V any] struct {
	key        K
	value      V
	end        time.Time // zero = never
	prev, next *entry[K, V]
}

// Get returns the value of a key, or the zero value.
func (m *Map[K, V]) Get(key K) V {
	value, _ := m.Lookup(key)
	return value
}

// Lookup is Get, and also reports whether there is a value. Reading does not extend an entry's life.
func (m *Map[K, V]) Lookup(key K) (value V, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	e := m.entries[key]
	if e == nil || m.hasExpired(e) {
		return value, false
	}
	e.unlink()
	e.linkAfter(m.ring)
	return e.value, true
}

// Put stores a value that does not expire.
func (m *Map[K, V]) Put(key K, value V) { m.put(&entry[K, V]{key: key, value: value}) }

// PutFor stores a value that expires when life has passed.
func (m *Map[K, V]) PutFor(key K, value V, life time.Duration) {
	m.put(&entry[K, V]{key: key, value: value, end: m.now().Add(life)})
}

func (m *Map[K, V]) put(e *entry[K, V]) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.entries == nil {
		m.entries, m.ring = map[K]*entry[K, V]{}, &entry[K, V]{}
		m.ring.prev, m.ring.next = m.ring, m.ring
	}
	m.remove(e.key)
	for len(m.entries) >= cmp.Or(m.Max, DefaultMax) || m.hasExpired(m.ring.prev) {
		m.remove(m.ring.prev.key)
	}
	m.entries[e.key] = e
	e.linkAfter(m.ring)
}

// Delete forgets a key.
func (m *Map[K, V]) Delete(key K) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.remove(key)
}

// All returns a copy of the entries that have not expired. That does not count as a use.
func (m *Map[K, V]) All() map[K]V {
	m.mu.Lock()
	defer m.mu.Unlock()
	all := map[K]V{}
	for key, e := range m.entries {
		if !m.hasExpired(e) {
			all[key] = e.value
		}
	}
	return all
}

func (m *Map[K, V]) remove(key K) {
	if e := m.entries[key]; e != nil {
		e.unlink()
		delete(m.entries, key)
	}
}

func (m *Map[K, V]) hasExpired(e *entry[K, V]) bool { return !e.end.IsZero() && !m.now().Before(e.end) }

func (m *Map[K, V]) now() time.Time {
	if m.Now == nil {
		return time.Now()
	}
	return m.Now()
}

func (e *entry[K, V]) unlink() { e.prev.next, e.next.prev = e.next, e.prev }

func (e *entry[K, V]) linkAfter(prev *entry[K, V]) {
	e.prev, e.next = prev, prev.next
	e.prev.next, e.next.prev = e, e
}
