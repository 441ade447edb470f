package cache

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func chunkID(film, index int) teleplay.ChunkID {
	return teleplay.ChunkID{Message: int32(film), Index: uint16(index)}
}

// TestApproachingViewers: a viewer counts as approaching all later chunks of the film. If two
// viewers watch the same film, this is true for each of them. A viewer who has stopped watching is
// forgotten.
func TestApproachingViewers(t *testing.T) {
	var r readPositions
	for i := range 5 {
		r.record(chunkID(1, 100+i))
		r.record(chunkID(1, 500+i))
		r.record(chunkID(2, 7))
	}
	for id, want := range map[teleplay.ChunkID]bool{
		chunkID(1, 0): false, chunkID(1, 104): false, chunkID(1, 105): true, chunkID(1, 400): true, chunkID(1, 4000): true,
		chunkID(2, 6): false, chunkID(2, 7): false, chunkID(2, 8): true, chunkID(3, 8): false,
	} {
		if got := r.approaching(id); got != want {
			t.Errorf("a viewer approaches chunk %v: %v, want %v", id, got, want)
		}
	}
	for i := range positionLife {
		r.record(chunkID(3, i))
	}
	if r.approaching(chunkID(1, 4000)) || r.approaching(chunkID(2, 8)) || !r.approaching(chunkID(3, positionLife)) {
		t.Error("readPositions still knows a viewer who has stopped, or has forgotten an active viewer, want only the active one")
	}
	if !r.record(chunkID(2, 7)) || !r.approaching(chunkID(2, 8)) {
		t.Error("readPositions did not remember a viewer who began where an earlier viewer had stopped, want that it does")
	}
}

// TestOldestPositionIsForgotten records the positions of one more viewer than readPositions can
// remember. The oldest position must be forgotten.
func TestOldestPositionIsForgotten(t *testing.T) {
	var r readPositions
	for film := range maxPositions + 1 {
		r.record(chunkID(1+film, 0))
	}
	if r.approaching(chunkID(1, 1)) || !r.approaching(chunkID(2, 1)) {
		t.Error("readPositions did not forget the oldest position, or forgot another one, want only the oldest forgotten")
	}
}

// TestReadsOfOneChunkCountOnce: players request less than a chunk at a time. If a viewer reads the
// same chunk several times in a row, only the first read counts.
func TestReadsOfOneChunkCountOnce(t *testing.T) {
	var r readPositions
	for i, x := range []struct {
		to      teleplay.ChunkID
		counted bool
	}{
		{chunkID(1, 0), true}, {chunkID(1, 0), false}, {chunkID(1, 1), true}, {chunkID(1, 1), false},
		{chunkID(1, 1+maxSkip), true}, {chunkID(1, 1), true}, {chunkID(1, 1), false}, {chunkID(2, 1), true}, {chunkID(1, 1), false},
	} {
		if counted := r.record(x.to); counted != x.counted {
			t.Errorf("read %d, of chunk %v: counted %v, want %v", i, x.to, counted, x.counted)
		}
	}
}
