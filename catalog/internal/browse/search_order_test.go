package browse

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestFirstResultsBeginTheSortedResults(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		var n searchIndex
		var found bitset.BitSet
		var want []resultKey
		share := random.Float64()   // few results and many are read in different ways
		slope := random.IntN(3) - 1 // whole blocks are skipped if the numbers rise or fall
		for at, id := range random.Perm(random.IntN(400)) {
			key := resultKey{number: float64(random.IntN(50) + at*slope), id: int32(id)}
			n.IDs = append(n.IDs, key.id)
			n.sizes.set(uint(at), key.number+random.NormFloat64()) // the file changes
			n.sizes.set(uint(at), key.number)
			if random.Float64() < share {
				found.Set(uint(at))
				want = append(want, key)
			}
		}
		q, count := teleplay.FileQuery{Sort: "size", Asc: seed%2 == 0}, 1+random.IntN(30)
		slices.SortFunc(want, resultKey.compare)
		if !q.Asc {
			slices.Reverse(want)
		}
		want = want[:min(count, len(want))]
		if got := n.firstResults(&found, q, nil, count); !slices.Equal(got, want) {
			t.Fatalf("seed %d: got %v, want %v", seed, got, want)
		}
	}
}
