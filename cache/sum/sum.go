// Package sum calculates the checksums of chunks. The checksum of a part includes the id of the
// chunk and the number of the part, so correct bytes at a wrong position are detected too.
//
// Checksums are made once, when a part arrives from Telegram. They stay with the bytes in memory,
// on disk and between nodes. Code that gets bytes from memory, the disk or another node only checks
// the checksums. If it made new ones, wrong bytes would look correct.
//
// A checksum is an xxhash64 in 8 bytes. All numbers are big endian:
//
//	part  = h(id 8 ‖ part 4 ‖ bytes)
//	chunk = h(id 8 ‖ length 4 ‖ checksums of its parts)
package sum

import (
	"encoding/binary"

	"github.com/cespare/xxhash/v2"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Size is the length of a checksum in bytes.
const Size = 8

// Put calculates the checksum of one part of a chunk and stores it in sums, the checksums of all
// parts. part is the number of the part, and b has its bytes.
func Put(sums []byte, id teleplay.ChunkID, part int, b []byte) {
	binary.BigEndian.PutUint64(sums[part*Size:], hash(id, part, b))
}

// Chunk returns the checksum of a whole chunk. It covers the length of the chunk and the checksums
// of its parts, and so also their bytes.
func Chunk(id teleplay.ChunkID, length int, sums []byte) uint64 { return hash(id, length, sums) }

// PutProven checks the checksums of the parts in b and puts the correct parts into s. at is the
// number of the first part in b, and sums begins with the checksums of these parts. PutProven
// returns false if a checksum is wrong.
func PutProven(s teleplay.Sink, id teleplay.ChunkID, at int, b, sums []byte) bool {
	good, ok := 0, true // the parts n of b with good ≤ n < i are correct and not yet put into the Sink s
	parts := teleplay.Parts(len(b))
	for i := range parts {
		end := min((i+1)*teleplay.PartSize, len(b))
		if hash(id, at+i, b[i*teleplay.PartSize:end]) == binary.BigEndian.Uint64(sums[i*Size:]) {
			continue
		}
		put(s, at, good, i, b, sums)
		good, ok = i+1, false
	}
	put(s, at, good, parts, b, sums)
	return ok
}

// put puts the parts n of b with from ≤ n < to into the Sink s.
func put(s teleplay.Sink, at, from, to int, b, sums []byte) {
	if from >= to {
		return
	}
	b = b[from*teleplay.PartSize : min(to*teleplay.PartSize, len(b))]
	if p, ok := s.(teleplay.Proven); ok {
		p.PutProven(at+from, b, sums[from*Size:to*Size])
	} else {
		s.Put(at+from, b)
	}
}

func hash(id teleplay.ChunkID, n int, b []byte) uint64 {
	var head [12]byte
	binary.BigEndian.PutUint64(head[:], id.Uint64())
	binary.BigEndian.PutUint32(head[8:], uint32(n))
	var d xxhash.Digest
	d.Reset()
	d.Write(head[:])
	d.Write(b)
	return d.Sum64()
}
