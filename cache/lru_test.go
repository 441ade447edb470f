package cache

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestLeastRecentlyUsedIsEvicted checks which entries an lru evicts for a new entry of 5 bytes,
// after different calls. Calls with an entry that is not in the list must do nothing.
func TestLeastRecentlyUsedIsEvicted(t *testing.T) {
	for name, row := range map[string]struct {
		use  func(*lru, []*Entry)
		want []int64
	}{
		"nothing": {func(*lru, []*Entry) {}, []int64{1, 2, 3}},
		"touch":   {func(l *lru, e []*Entry) { l.touch(e[0]); l.touch(new(Entry)) }, []int64{2, 3}},
		"remove":  {func(l *lru, e []*Entry) { l.remove(e[0]); l.remove(e[0]); l.touch(e[0]) }, []int64{2, 3}},
		"turn":    {func(l *lru, e []*Entry) { l.remove(e[0]); l.reinsert(e[0]) }, []int64{2, 3}},
	} {
		l := &lru{max: 10}
		var all []*Entry
		for i := range int64(4) {
			e := &Entry{chunk: &teleplay.Chunk{Bytes: make([]byte, 1+i)}}
			all = append(all, e)
			if evicted := l.add(e); evicted != nil {
				t.Fatalf("%s: an entry of %d bytes was added, and another one was evicted although all fit", name, e.Size())
			}
		}
		row.use(l, all)
		var got []int64
		last := &Entry{chunk: &teleplay.Chunk{Bytes: make([]byte, 5)}}
		for e := l.add(last); e != nil; e = l.evict() {
			got = append(got, e.Size())
		}
		if diff := cmp.Diff(row.want, got); diff != "" || l.size() > 10 {
			t.Errorf("%s: the list has %d bytes, want at most 10; sizes of the evicted entries (-want +got):\n%s", name, l.size(), diff)
		}
	}
}
