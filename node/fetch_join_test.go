package node

import (
	"testing"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/rival"
)

// TestJoinAfterTheFetchSucceeded: a reader does not find a chunk in the cache. Before this reader
// calls join, the fetch of another reader succeeds. Then join must return the cached chunk. This
// counts as a read only if a player waits for the chunk.
func TestJoinAfterTheFetchSucceeded(t *testing.T) {
	const size = teleplay.ChunkSize
	for u, want := range map[teleplay.Urgency]int64{teleplay.Urgent: 1, teleplay.ReadAhead: 0} {
		c := cache.Open(cache.Options{Memory: 4 * size, Evictor: rival.OpenLRU})
		e := New(Options{Cache: c})
		cached := &teleplay.Chunk{ID: teleplay.ChunkID{Message: 1}, Bytes: make([]byte, size)}
		c.Put(cached, false)
		if f, ch, err := e.join(cached.ID, size, 0, u); f != nil || ch != cached || err != nil {
			t.Errorf("urgency %d: join returned the fetch %v, the chunk %v and the error %v, want only the cached chunk", u, f, ch, err)
		}
		for i := range uint16(4) {
			c.Put(&teleplay.Chunk{ID: teleplay.ChunkID{Message: 2, Index: i}, Bytes: cached.Bytes}, false)
		}
		if s := c.Stats(); s.Evicted-s.EvictedUnread != want {
			t.Errorf("urgency %d: %d chunks count as read, want %d", u, s.Evicted-s.EvictedUnread, want)
		}
		e.Close()
		c.Close()
	}
}
