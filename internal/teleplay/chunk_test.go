package teleplay_test

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"pgregory.net/rapid"
)

func TestChunkIDFitsUint64(t *testing.T) {
	for _, c := range []struct {
		id   teleplay.ChunkID
		want uint64
	}{
		{teleplay.ChunkID{Message: 1}, 1 << 16},
		{teleplay.ChunkID{Message: 1000, Index: 3}, 1000<<16 | 3},
		{teleplay.ChunkID{Message: 1<<31 - 1, Index: 65535}, (1<<31-1)<<16 | 65535},
	} {
		if got := c.id.Uint64(); got != c.want {
			t.Errorf("ChunkID %v: Uint64 returned %d, want %d", c.id, got, c.want)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		id := teleplay.ChunkID{Message: rapid.Int32Min(1).Draw(t, "message"), Index: rapid.Uint16().Draw(t, "index")}
		if back := teleplay.UnpackChunkID(id.Uint64()); back != id {
			t.Fatalf("UnpackChunkID returned %v for the packed ChunkID %v", back, id)
		}
	})
	id := teleplay.ChunkID{Message: 7, Index: 9}
	if n := testing.AllocsPerRun(100, func() { id = teleplay.UnpackChunkID(id.Uint64()) }); n != 0 {
		t.Errorf("converting a ChunkID to a uint64 and back allocates memory %v times, want 0", n)
	}
}

func TestChunkLength(t *testing.T) {
	for _, c := range []struct {
		index uint16
		size  int64
		want  int
	}{
		{0, 0, 0}, {0, 1, 1}, {0, teleplay.ChunkSize, teleplay.ChunkSize}, {1, teleplay.ChunkSize, 0},
		{1, teleplay.ChunkSize + 1, 1}, {4095, teleplay.MaxFileSize, teleplay.ChunkSize}, {4095, teleplay.MaxFileSize - 1, teleplay.ChunkSize - 1},
	} {
		if got := (teleplay.ChunkID{Message: 1, Index: c.index}).Length(c.size); got != c.want {
			t.Errorf("chunk %d of a file of %d bytes has %d bytes, want %d", c.index, c.size, got, c.want)
		}
	}
	if teleplay.Parts(0) != 0 || teleplay.Parts(1) != 1 || teleplay.Parts(teleplay.PartSize) != 1 ||
		teleplay.Parts(teleplay.ChunkSize) != teleplay.PartsPerChunk {
		t.Error("Parts returned a wrong number of parts for a chunk of 0 bytes, of 1 byte, of one part or of full length, want 0, 1, 1 and PartsPerChunk")
	}
}

// TestTrimmedChunksMakeTheRange checks, for random ranges of a file, that Range.Chunks and
// Range.Trim together return exactly the bytes of the range, in order.
func TestTrimmedChunksMakeTheRange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		start := rapid.Int64Range(0, teleplay.MaxFileSize-1).Draw(t, "start")
		r := teleplay.Range{Start: start, Length: rapid.Int64Range(0, min(teleplay.MaxFileSize-start, 20<<20)).Draw(t, "length")}
		offset := r.Start
		for id := range r.Chunks(5) {
			from, to := r.Trim(id)
			if from >= to || id.Offset()+int64(from) != offset {
				t.Fatalf("range %+v: Trim returned the bytes from offset %d up to offset %d of chunk %v, want bytes that begin at offset %d of the file",
					r, from, to, id, offset)
			}
			offset += int64(to - from)
		}
		if offset != r.End() {
			t.Fatalf("range %+v: the bytes that Trim returned end at offset %d of the file, want the end of the range", r, offset)
		}
	})
	if from, to := (teleplay.Range{Start: 5, Length: 5}).Trim(teleplay.ChunkID{Message: 1, Index: 1}); from != to {
		t.Error("Trim returned bytes for a chunk that does not overlap the range, want none")
	}
	if n := len(slices.Collect((teleplay.Range{Start: 1 << 20}).Chunks(1))); n != 0 {
		t.Errorf("Chunks returned %d chunks for an empty range, want 0", n)
	}
}

// TestWantReportsChanges checks the method Now of copies of one Want. Now must return the latest
// From, Urgency and Shared, which all copies have in common, and the other fields of its own copy.
// The channel that Now returns must be closed at the next change.
func TestWantReportsChanges(t *testing.T) {
	asked := teleplay.Want{ID: teleplay.ChunkID{Message: 7}, Size: 9, Urgency: teleplay.ReadAhead}
	if now, changed := asked.Now(); now != asked || changed != nil {
		t.Errorf("for a Want that never changes, Now returned the Want %+v, want %+v; whether Now returned a channel for changes: %v, want false",
			now, asked, changed != nil)
	}
	w, change := asked.Changeable()
	peek := w
	peek.Peek = true
	_, first := w.Now()
	for _, to := range []teleplay.Want{{From: 5}, {Urgency: teleplay.ReadAhead, Shared: true}} {
		_, before := w.Now()
		change(to)
		select {
		case <-before:
		default:
			t.Errorf("the changed channel was not closed after the change to %+v", to)
		}
		now, changed := peek.Now()
		if now.ID != asked.ID || now.Size != 9 || !now.Peek || now.From != to.From || now.Urgency != to.Urgency || now.Shared != to.Shared {
			t.Errorf("after a change Now returned %+v, want the From, Urgency and Shared of %+v, and the other fields unchanged", now, to)
		}
		select {
		case <-changed:
			t.Errorf("the new changed channel was closed before another change, Want %+v", now)
		default:
		}
	}
	<-first
}
