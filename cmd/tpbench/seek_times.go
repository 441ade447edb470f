package main

import (
	"math/bits"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// seekTimes has the times, in ms, from the start of each seek until the first byte, the first 64
// KiB and the whole chunk had arrived.
type seekTimes struct{ firstByte, first64K, wholeChunk sample }

func (t *seekTimes) add(s *chunkSink) {
	t.firstByte = append(t.firstByte, ms(s.firstPartAfter))
	t.first64K = append(t.first64K, ms(s.startRangeAfter))
	t.wholeChunk = append(t.wholeChunk, ms(s.chunkAfter))
}

func (t *seekTimes) addTo(r *report, conditions, notes string) {
	r.addMeasurement("first byte", conditions, notes, "ms", t.firstByte)
	r.addMeasurement("first 64 KiB", conditions, notes, "ms", t.first64K)
	r.addMeasurement("whole MiB", conditions, notes, "ms", t.wholeChunk)
}

// A player can start when it has received startParts parts of the film from its position on. Each
// part has 16 KiB, so these are 64 KiB.
const startParts = 4

// chunkSink is a teleplay.Sink that receives a whole chunk and measures when the chunk's parts
// arrive. Read the fields of a chunkSink only after the Fetch that fills it has returned.
type chunkSink struct {
	id         teleplay.ChunkID
	created    time.Time
	firstPart  uint64        // bit mask of the part that contains the byte for which the player waits
	startRange uint64        // bit mask of the parts with the first 64 KiB that the player needs
	received   *atomic.Int64 // counts the received bytes of several chunks together; may be nil

	mu      sync.Mutex
	data    []byte
	missing uint64 // bit mask of the parts that have not arrived
	// These times begin when the chunkSink is created. They end when the part that the player waits
	// for has arrived (firstPartAfter), the first 64 KiB that the player needs (startRangeAfter),
	// and the whole chunk (chunkAfter). 0 means that this has not arrived yet.
	firstPartAfter, startRangeAfter, chunkAfter time.Duration
}

// newChunkSink returns a chunkSink for a chunk. offset is the position in the chunk of the first
// byte that the player needs.
func newChunkSink(id teleplay.ChunkID, offset int, received *atomic.Int64) *chunkSink {
	part := offset / teleplay.PartSize
	s := &chunkSink{id: id, received: received, data: make([]byte, teleplay.ChunkSize), missing: ^uint64(0)}
	s.firstPart = 1 << part
	s.startRange = (1<<startParts - 1) << part // the shift drops the bits of parts after the end of the chunk
	s.created = time.Now()
	return s
}

func (s *chunkSink) Missing() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.missing
}

// Put stores parts of the chunk that have arrived, and ignores parts that had arrived before.
func (s *chunkSink) Put(part int, b []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	run := uint64(1)<<(len(b)/teleplay.PartSize) - 1
	added := s.missing & (run << part)
	for m := added; m != 0; m &= m - 1 {
		i := bits.TrailingZeros64(m)
		copy(s.data[i*teleplay.PartSize:(i+1)*teleplay.PartSize], b[(i-part)*teleplay.PartSize:])
	}
	s.missing &^= added
	if s.received != nil {
		s.received.Add(int64(bits.OnesCount64(added)) * teleplay.PartSize)
	}
	at := time.Since(s.created)
	for _, e := range []struct {
		parts uint64
		at    *time.Duration
	}{{s.firstPart, &s.firstPartAfter}, {s.startRange, &s.startRangeAfter}, {^uint64(0), &s.chunkAfter}} {
		if *e.at == 0 && s.missing&e.parts == 0 {
			*e.at = at
		}
	}
}

// bytesPerSeek is how many bytes a viewer reads after a seek.
// A browser needs more before it shows a picture.
const bytesPerSeek = 64 << 10

// seekDistance is the distance in bytes between the offsets of two seeks that must not influence
// each other. It is more than a node reads ahead for a viewer.
const seekDistance = 32 * teleplay.ChunkSize

// seekOffsets returns a function that returns another offset in the film f with each call, in
// random order. All offsets are multiples of seekDistance. In a film of the maximum size, the
// function can be called 128 times.
func seekOffsets(f *libraryFile) func() int64 {
	order := rand.New(rand.NewPCG(uint64(f.seed), 0)).Perm(int(f.size / seekDistance))
	return func() (offset int64) {
		offset, order = int64(order[0])*seekDistance, order[1:]
		return offset
	}
}
