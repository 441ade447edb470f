package sum_test

import (
	"encoding/binary"
	"testing"

	"github.com/cespare/xxhash/v2"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var id = teleplay.ChunkID{Message: 1000, Index: 3}

// countingBytes returns n bytes with the values 0, 1, 2 and so on; 0 follows 255.
func countingBytes(n int) []byte {
	b := make([]byte, n)
	for i := range b {
		b[i] = byte(i)
	}
	return b
}

// TestKnownSums checks the checksums of one part and of one chunk. These values must never change,
// because other nodes and existing disk caches use them.
func TestKnownSums(t *testing.T) {
	sums := make([]byte, 3*sum.Size)
	sum.Put(sums, id, 2, countingBytes(teleplay.PartSize))
	if got := binary.BigEndian.Uint64(sums[16:]); got != 0xee434222fc2a98c2 {
		t.Errorf("the checksum of the part is %x, want ee434222fc2a98c2", got)
	}
	b := binary.BigEndian.AppendUint64(nil, id.Uint64())
	b = binary.BigEndian.AppendUint32(b, 40000)
	if got, want := sum.Chunk(id, 40000, sums), xxhash.Sum64(append(b, sums...)); got != want {
		t.Errorf("the checksum of the chunk is %x, want %x", got, want)
	}
}

// partSink is a Sink that records which parts of a chunk it receives, and how many bytes.
type partSink struct {
	parts uint64
	bytes int
}

func (s *partSink) Missing() uint64 { return ^s.parts }
func (s *partSink) Put(part int, b []byte) {
	s.parts |= (1<<teleplay.Parts(len(b)) - 1) << part
	s.bytes += len(b)
}

// sumSink is a partSink that also accepts and stores the checksums of the parts.
type sumSink struct {
	partSink
	sums [teleplay.PartsPerChunk * sum.Size]byte
}

func (s *sumSink) PutProven(part int, b, sums []byte) {
	s.Put(part, b)
	copy(s.sums[part*sum.Size:], sums)
}

// TestOnlyProvenPartsArePut checks that PutProven puts only parts with a correct checksum into the
// Sink, together with their checksums.
func TestOnlyProvenPartsArePut(t *testing.T) {
	const at, last = 5, 100
	b := countingBytes(4*teleplay.PartSize + last)
	sums := make([]byte, (at+5)*sum.Size)
	for i := range 5 {
		sum.Put(sums, id, at+i, b[i*teleplay.PartSize:min((i+1)*teleplay.PartSize, len(b))])
	}
	sums = sums[at*sum.Size:]
	for _, c := range []struct {
		name string
		id   teleplay.ChunkID
		at   int
		flip []int // indexes of the bytes that the test damages
		want uint64
	}{
		{"no changes", id, at, nil, 0b11111},
		{"one bit in the middle", id, at, []int{2*teleplay.PartSize + 7}, 0b11011},
		{"first and last byte", id, at, []int{0, len(b) - 1}, 0b01110},
		{"another position", id, at + 1, nil, 0},
		{"another chunk", teleplay.ChunkID{Message: 1000, Index: 4}, at, nil, 0},
	} {
		for _, i := range c.flip {
			b[i] ^= 4
		}
		var s sumSink
		ok := sum.PutProven(&s, c.id, c.at, b, sums)
		if s.parts != c.want<<c.at || ok != (c.want == 0b11111) {
			t.Errorf("%s: PutProven put the wrong parts into the Sink or returned the wrong result: parts %b (one bit for each), result %v",
				c.name, s.parts, ok)
		}
		for i := range 5 {
			put := c.want>>i&1 != 0
			if kept := string(s.sums[(c.at+i)*sum.Size:][:sum.Size]); put && kept != string(sums[i*sum.Size:][:sum.Size]) {
				t.Errorf("%s: part %d has lost its checksum", c.name, i)
			}
		}
		for _, i := range c.flip {
			b[i] ^= 4
		}
	}
	var plain partSink
	if !sum.PutProven(&plain, id, at, b, sums) || plain.bytes != len(b) {
		t.Errorf("a Sink that accepts no checksums must get all bytes of the parts, but it got %d", plain.bytes)
	}
}
