package ring

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// testSnapshot returns the owners of extents in a ring with this number of nodes. If newOwners is
// true, the first node has owned extents for 1 minute, the second for 2 minutes and so on.
// Otherwise all nodes have owned extents for a long time.
func testSnapshot(nodes int, newOwners bool) *Snapshot {
	weighted := randomNodes(rand.New(rand.NewPCG(3, 3)), nodes)
	s := &Snapshot{own: siteRing{ownerTable: bounded.build(weighted), since: make([]time.Time, nodes)}}
	for i := range s.own.since {
		if newOwners {
			s.own.since[i] = time.Now().Add(-time.Duration(i+1) * time.Minute)
		}
	}
	return s
}

func BenchmarkPlace(b *testing.B) {
	for _, newOwners := range []bool{false, true} {
		s := testSnapshot(5, newOwners)
		b.Run(fmt.Sprintf("newOwners=%v", newOwners), func(b *testing.B) {
			b.ReportAllocs()
			message := int32(0)
			for b.Loop() {
				message++
				s.Owners(teleplay.ChunkID{Message: message})
			}
		})
	}
}

func BenchmarkDraw(b *testing.B) {
	for _, p := range []placement{bounded, rendezvous} {
		for _, nodes := range []int{3, 5, 10, 30} {
			weighted := randomNodes(rand.New(rand.NewPCG(4, 4)), nodes)
			b.Run(fmt.Sprintf("%d/nodes=%d", p.id, nodes), func(b *testing.B) {
				for b.Loop() {
					p.build(weighted)
				}
			})
		}
	}
}
