package tree

import (
	"iter"
	"maps"
)

// shards is into how many maps a table is split. A change copies one of them.
const shards = 256

// table maps ids to values. A copy of it shares the maps in which it changes nothing.
type table[V comparable] [shards]*shard[V]

type shard[V comparable] struct{ values map[int32]V }

func (s *shard[V]) all() map[int32]V {
	if s == nil {
		return nil
	}
	return s.values
}

func (t *table[V]) get(id int32) V { return t[uint32(id)%shards].all()[id] }

// set changes t, which is a copy of original. The zero value removes the id.
func (t *table[V]) set(original *table[V], id int32, v V) {
	at := uint32(id) % shards
	switch t[at] {
	case nil:
		t[at] = &shard[V]{map[int32]V{}}
	case original[at]:
		t[at] = &shard[V]{maps.Clone(t[at].values)}
	}
	var none V
	if v == none {
		delete(t[at].values, id)
	} else {
		t[at].values[id] = v
	}
}

// differences returns the old and the new value of each id for which they differ.
func (t *table[V]) differences(old *table[V]) iter.Seq2[V, V] {
	return func(yield func(V, V) bool) {
		var none V
		for at := range t {
			if t[at] == old[at] {
				continue
			}
			for id, now := range t[at].all() {
				if before := old.get(id); before != now && !yield(before, now) {
					return
				}
			}
			for id, before := range old[at].all() {
				if t.get(id) == none && !yield(before, none) {
					return
				}
			}
		}
	}
}
