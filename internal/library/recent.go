package library

import (
	"maps"
	"slices"
	"sync"
	"time"
)

// maxRecent is the number of values in a recent.
const maxRecent = 512

// recent keeps the values that were stored last. The zero value is empty.
type recent[K comparable, V any] struct {
	mu     sync.Mutex
	values map[K]dated[V]
}

type dated[V any] struct {
	value V
	at    time.Time
}

func (r *recent[K, V]) get(key K, maxAge time.Duration) (V, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	d, ok := r.values[key]
	return d.value, ok && time.Since(d.at) < maxAge
}

func (r *recent[K, V]) put(key K, value V) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.values == nil {
		r.values = map[K]dated[V]{}
	}
	r.values[key] = dated[V]{value, time.Now()}
	if len(r.values) > maxRecent {
		delete(r.values, slices.MinFunc(slices.Collect(maps.Keys(r.values)), func(a, b K) int { return r.values[a].at.Compare(r.values[b].at) }))
	}
}
