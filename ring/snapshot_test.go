package ring

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestNewOwner checks that a new node gets its extents bit by bit during its first minute. For 10
// minutes NewOwner must be true for these extents, because their previous owner may still have
// chunks that the new owner lacks.
func TestNewOwner(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		before := bounded.build([]weightedNode{{"alpha", 1}, {"charlie", 1}})
		c := bounded.build([]weightedNode{{"alpha", 1}, {"bravo", 1}, {"charlie", 1}})
		start := time.Now()
		s := siteRing{ownerTable: c, since: []time.Time{start.Add(-time.Hour), start, start.Add(-time.Hour)}}
		last := 0
		for _, at := range []time.Duration{0, 15 * time.Second, 30 * time.Second, 59 * time.Second, 60 * time.Second, 9 * time.Minute, 11 * time.Minute} {
			time.Sleep(time.Until(start.Add(at)))
			owned, total := 0, 0
			for message := range int32(3000) {
				id := teleplay.ChunkID{Message: message + 1}
				part := extentHash(id) % partitions
				p := s.ownersOf(id)
				if c.weighted[c.owners[part]].id != "bravo" {
					if p.NewOwner || p.Owner != c.weighted[c.owners[part]].id {
						t.Fatalf("%v after a node joined, chunk %v, which does not belong to this node, has the wrong owners %+v", at, id, p)
					}
					continue
				}
				total++
				old := before.weighted[before.owners[part]].id
				switch {
				case p.Owner == "bravo":
					owned++
					if p.Successor != old || p.NewOwner != (at < previousOwnerTime) {
						t.Fatalf("%v after a node joined, chunk %v, which belonged to %s before, has the wrong owners %+v", at, id, old, p)
					}
				case p.Owner != old || p.Successor != "bravo" || p.NewOwner:
					t.Fatalf("%v after a node joined, chunk %v, which belonged to %s before, has the wrong owners %+v", at, id, old, p)
				}
			}
			want := min(1, float64(at)/float64(rampUp))
			if got := float64(owned) / float64(total); total < 800 || got < want-0.05 || got > want+0.05 {
				t.Errorf("%v after a node joined, it owns %d of the %d extents that it will get, which is too many or too few", at, owned, total)
			}
			if owned < last {
				t.Errorf("%v after a node joined, it owns fewer extents than before", at)
			}
			last = owned
		}
	})
}

// TestStartTogether checks that nodes that start less than a minute apart, as after a power cut,
// own all their extents at once. Only a node that joins later gets its extents bit by bit.
func TestStartTogether(t *testing.T) {
	now := time.Now()
	s := siteRing{ownerTable: bounded.build([]weightedNode{{"alpha", 1}, {"bravo", 1}}), since: []time.Time{now.Add(-30 * time.Second), now}}
	for message := range int32(1000) {
		id := teleplay.ChunkID{Message: message + 1}
		if p := s.ownersOf(id); p.NewOwner || p.Owner != s.weighted[s.owners[extentHash(id)%partitions]].id {
			t.Fatalf("chunk %v has the owners %+v, want its final owner at once", id, p)
		}
	}
}

// TestFewNodes checks the owners of extents in a ring without nodes and in a ring with one node.
func TestFewNodes(t *testing.T) {
	id := teleplay.ChunkID{Message: 1}
	if p := (siteRing{ownerTable: bounded.build(nil)}).ownersOf(id); p != (Owners{}) {
		t.Errorf("in a ring without nodes, a chunk has the owners %+v, want none", p)
	}
	if p := (siteRing{ownerTable: bounded.build([]weightedNode{{"alpha", 3}}), since: []time.Time{time.Now()}}).ownersOf(id); p != (Owners{Owner: "alpha"}) {
		t.Errorf("in a ring with one node, a chunk has the owners %+v, want only this node", p)
	}
}
