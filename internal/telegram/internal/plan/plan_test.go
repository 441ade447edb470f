package plan

import (
	"math/bits"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestPlanRequestsEachMissingPartOnce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		size := rapid.IntRange(1, teleplay.ChunkSize).Draw(t, "size")
		p := Chunk{Size: size, From: rapid.IntRange(0, size-1).Draw(t, "from"), Seek: rapid.Bool().Draw(t, "seek")}
		lanes := rapid.IntRange(0, 40).Draw(t, "lanes")
		parts := teleplay.Parts(size)
		all := ^uint64(0) >> (64 - parts)
		wanted := rapid.Uint64().Draw(t, "missing") & all
		first := p.From / teleplay.PartSize
		want := wanted &^ (1<<first - 1)
		if want == 0 {
			want = wanted
		}
		begin := bits.TrailingZeros64(want)
		for cut := 0; wanted != 0; cut++ {
			r := p.Next(wanted, rapid.SampledFrom([]int{p.SmallParts(lanes), 3, teleplay.PartsPerChunk}).Draw(t, "limit"))
			p.MarkRequested(r)
			if cut == 0 && r.First != begin {
				t.Fatalf("the first range of the plan begins with part %d, want %d", r.First, begin)
			}
			if r.Count&(r.Count-1) != 0 || r.First%r.Count != 0 || r.Offset()+r.Limit() > teleplay.ChunkSize {
				t.Fatalf("Telegram would refuse a request for the range of parts %+v", r)
			}
			if r.Mask()&all&^wanted != 0 {
				t.Fatalf("the range %+v contains parts that are not missing", r)
			}
			if n := r.Length(size); n <= 0 || n > r.Limit() {
				t.Fatalf("the response for the range of parts %+v would have the impossible length %d", r, n)
			}
			wanted &^= r.Mask()
		}
	})
}

// TestLeadingEdge checks the ranges in which the parts of a chunk are requested for a player. The
// parts that the player waits for come first, in small ranges. The ranges after them are small
// enough to keep all connections busy to the end of the chunk.
func TestLeadingEdge(t *testing.T) {
	for lanes, want := range map[int][]int{
		1:  {1, 1, 2, 4, 8, 8, 8, 8, 8, 8, 8},
		8:  {1, 1, 2, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4},
		16: {1, 1, 2, 4, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2},
	} {
		if got := rangeSizes(Chunk{Size: teleplay.ChunkSize, Seek: true}, lanes); !cmp.Equal(got, want) {
			t.Errorf("with %d connections, the ranges of an urgent chunk have %v parts, want %v", lanes, got, want)
		}
	}
	from := Chunk{Size: teleplay.ChunkSize, From: teleplay.ChunkSize / 2, Seek: true}
	if got, want := rangeSizes(from, 2), []int{1, 1, 2, 4, 8, 8, 8, 8, 8, 8, 8}; !cmp.Equal(got, want) {
		t.Errorf("for a player in the middle of the chunk, the ranges have %v parts, want %v", got, want)
	}
	late := Chunk{Size: teleplay.ChunkSize, From: teleplay.ChunkSize - 1, Seek: true}
	if got, want := rangeSizes(late, 2), []int{1, 8, 8, 8, 8, 8, 8, 8, 4, 2, 1}; !cmp.Equal(got, want) {
		t.Errorf("for a player at the end of the chunk, the ranges have %v parts, want %v", got, want)
	}
}

// rangeSizes returns in which ranges a plan requests a chunk that is completely missing: the number
// of parts of each range, in the order of the requests.
func rangeSizes(p Chunk, lanes int) (lengths []int) {
	for wanted := ^uint64(0); wanted != 0; {
		r := p.Next(wanted, p.SmallParts(lanes))
		p.MarkRequested(r)
		wanted &^= r.Mask()
		lengths = append(lengths, r.Count)
	}
	return lengths
}
