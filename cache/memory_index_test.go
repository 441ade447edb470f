package cache

import (
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestRemovingAnOldEntryKeepsTheNewOne: the eviction policy may evict an entry when the same chunk
// already has a new entry. The new entry must stay.
func TestRemovingAnOldEntryKeepsTheNewOne(t *testing.T) {
	var x memoryIndex
	x.init()
	ch := &teleplay.Chunk{Bytes: make([]byte, 10)}
	old, _ := x.add(5, ch, false)
	x.remove(old)
	next, added := x.add(5, ch, false)
	x.remove(old)
	if !added || x.get(5) != next || x.chunks.Load() != 1 || x.bytes.Load() != 10 {
		t.Errorf(
			"after the old entry of a chunk was removed twice, the index must still have the chunk's new entry, 1 chunk and 10 bytes; it has the entry %v, %d chunks and %d bytes",
			x.get(5), x.chunks.Load(), x.bytes.Load())
	}
}

// unhashKey is the inverse of hashKey: for the key z it returns the packed chunk id. Because there
// is an inverse, two chunk ids never have the same key.
func unhashKey(z uint64) uint64 {
	z = (z ^ z>>31 ^ z>>62) * 0x319642b2d24d8ec3
	z = (z ^ z>>27 ^ z>>54) * 0x96de1b173f119089
	return z ^ z>>30 ^ z>>60
}

func TestHashKeyIsABijection(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		id := teleplay.ChunkID{Message: r.Int32(), Index: uint16(r.Uint32())}
		if got := teleplay.UnpackChunkID(unhashKey(hashKey(id))); got != id {
			t.Fatalf("unhashKey(hashKey(id)) changed the chunk id %v to %v", id, got)
		}
	}
}
