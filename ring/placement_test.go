package ring

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cespare/xxhash/v2"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestGoldenRing compares the owners and successors that the default placement computes with fixed
// results. Nodes of all versions must compute the same owners, so these results must never change.
// If a new version of the hashing library computes other owners, add a new placement for it.
func TestGoldenRing(t *testing.T) {
	needs.NoRaceDetector(t)
	for _, c := range []struct {
		p                            placement
		weights                      [3]int
		hash                         uint64
		owned                        [3]int
		ownersHead, successorsHead   string
		ownersTable, successorsTable uint64
	}{
		{bounded, [3]int{1, 1, 1}, 0x80d29a8b74767a77, [3]int{1144, 1400, 1555}, "bbbcaacc", "accaccba", 0xfc3751bd59b7e2aa, 0x142559c6d5923f3f},
		{bounded, [3]int{1, 2, 4}, 0xd430f45f0ba0baea, [3]int{565, 1075, 2459}, "ccbcaccc", "bbcababb", 0x7cf070e34b5024d3, 0xaf8853efbe937bdb},
	} {
		got := c.p.build([]weightedNode{{"alpha", c.weights[0]}, {"bravo", c.weights[1]}, {"charlie", c.weights[2]}})
		var owned [3]int
		for _, o := range got.owners {
			owned[o]++
		}
		oh, ot := letters(got.owners)
		sh, st := letters(got.successors)
		if got.hash != c.hash || owned != c.owned || oh != c.ownersHead || sh != c.successorsHead || ot != c.ownersTable || st != c.successorsTable {
			t.Errorf(
				"placement %d with the weights %v does not give the fixed result: hash of the ring %x, partitions of each node %v, first owners %s, hash of all owners %x, first successors %s, hash of all successors %x",
				c.p.id, c.weights, got.hash, owned, oh, ot, sh, st)
		}
	}
}

// letters returns the nodes of the first 8 partitions in the table as letters, a for the first
// node, and a hash of the whole table.
func letters(table []uint16) (head string, hash uint64) {
	b := make([]byte, len(table))
	for i, n := range table {
		b[i] = byte(n)
		if i < 8 {
			head += string('a' + rune(n))
		}
	}
	return head, xxhash.Sum64(b)
}

// TestGoldenExtents compares the partitions of some chunks with fixed results. These must never
// change, because all nodes use them to find the owner of a chunk.
func TestGoldenExtents(t *testing.T) {
	needs.NoRaceDetector(t)
	for _, c := range []struct {
		message int32
		extent  uint16
		want    uint64
	}{{1, 0, 3765}, {1, 1, 3606}, {1, 2, 3533}, {1000, 0, 2296}, {123456, 511, 2301}} {
		for i := range uint16(teleplay.ExtentChunks) {
			id := teleplay.ChunkID{Message: c.message, Index: c.extent*teleplay.ExtentChunks + i}
			if got := extentHash(id) % partitions; got != c.want {
				t.Errorf("chunk %v belongs to partition %d, want %d", id, got, c.want)
			}
		}
	}
}

// TestPlacement checks three rules for both placements, which are the methods to choose the owners
// of the partitions. No node owns much more than its share. The order in which the nodes are listed
// does not matter. When a node leaves, the successors get its partitions, and hardly any other
// partition moves.
func TestPlacement(t *testing.T) {
	needs.NoRaceDetector(t)
	for _, p := range []placement{bounded, rendezvous} {
		t.Run(fmt.Sprint(p.id), func(t *testing.T) {
			r := rand.New(rand.NewPCG(1, uint64(p.id)))
			moves, joins := 0.0, 0
			sizes := []int{1, 2, 3, 3, 5, 5, 8}
			// Computing the owners for 10 or more nodes takes a second or more, so the test does it
			// only if TELEPLAY_SOAK is set.
			if needs.LongVariant() {
				sizes = append(sizes, 10, 20, 30)
			}
			for _, nodes := range sizes {
				weighted := randomNodes(r, nodes)
				c := p.build(weighted)
				checkFair(t, c)
				if nodes < 2 {
					continue
				}
				// The owner of a partition must not depend on the order in which the nodes are
				// listed.
				mixed := slices.Clone(c.weighted)
				r.Shuffle(nodes, func(i, j int) { mixed[i], mixed[j] = mixed[j], mixed[i] })
				for part, o := range p.prepare(mixed)(-1) {
					if mixed[o] != c.weighted[c.owners[part]] {
						t.Fatalf("%d nodes: partition %d has another owner when the nodes are in another order", nodes, part)
					}
				}
				// When a node leaves, the successors must own its partitions, and hardly any other
				// partition may move.
				gone := r.IntN(nodes)
				rest := slices.Delete(slices.Clone(c.weighted), gone, gone+1)
				after := make([]uint16, partitions)
				if nodes > 2 {
					after = p.prepare(rest)(-1)
				}
				moved := 0
				for part := range partitions {
					now := rest[after[part]].id
					switch {
					case int(c.owners[part]) != gone:
						if now != c.weighted[c.owners[part]].id {
							moved++
						}
					case now != c.weighted[c.successors[part]].id:
						t.Fatalf("%d nodes: partition %d moved to %s and not to its successor", nodes, part, now)
					}
				}
				moves += float64(moved) / partitions
				joins++
			}
			if moves /= float64(joins); moves > 0.003 {
				t.Errorf("when a node leaves, on average %.2f %% of all partitions move between the other nodes, want at most 0.3 %%", 100*moves)
			} else {
				t.Logf("when a node leaves, on average %.3f %% of all partitions move between the other nodes", 100*moves)
			}
		})
	}
}

// randomNodes returns nodes with random ids and weights, sorted by id.
func randomNodes(r *rand.Rand, nodes int) []weightedNode {
	weighted := make([]weightedNode, nodes)
	for i := range weighted {
		weight := 1 + r.IntN(maxWeight)
		if nodes > 10 {
			weight = 1 + r.IntN(3) // with higher weights it would take too long to compute the owners for more than 10 nodes
		}
		weighted[i] = weightedNode{Fingerprint{byte(r.Uint32()), byte(r.Uint32()), byte(i)}.ID(), weight}
	}
	slices.SortFunc(weighted, func(a, b weightedNode) int { return cmp.Compare(a.id, b.id) })
	return weighted
}

// checkFair checks that each node owns at most 1.26 times its share of the partitions, or 1.30
// times in a ring of 20 or more nodes. The share of a node is proportional to its weight.
func checkFair(t *testing.T, c *ownerTable) {
	t.Helper()
	owned, sum := make([]int, len(c.weighted)), 0
	for _, o := range c.owners {
		owned[o]++
	}
	for _, s := range c.weighted {
		sum += s.weight
	}
	most := 1.26
	if len(c.weighted) >= 20 {
		most = 1.30
	}
	worst := 0.0
	for i, s := range c.weighted {
		worst = max(worst, float64(owned[i]*sum)/float64(partitions*s.weight))
	}
	if worst > most {
		t.Errorf("%d nodes: one node owns %.2f times its share of the partitions, which is too much", len(c.weighted), worst)
	} else {
		t.Logf("%d nodes with total weight %d: no node owns more than %.2f times its share of the partitions", len(c.weighted), sum, worst)
	}
}

// TestManyNodes computes the owners for random numbers of nodes with random weights. The hashing
// library must not panic, and each partition must have an owner.
func TestManyNodes(t *testing.T) {
	needs.NoRaceDetector(t)
	r := rand.New(rand.NewPCG(2, 2))
	runs, most := 10, 10
	if needs.LongVariant() {
		runs, most = 30, 40
	}
	for _, p := range []placement{bounded, rendezvous} {
		for range runs {
			if weighted := randomNodes(r, 2+r.IntN(most-1)); len(p.prepare(limitWeights(weighted))(r.IntN(len(weighted)))) != partitions {
				t.Fatalf("%d nodes: the placement did not return an owner for each partition", len(weighted))
			}
		}
		for _, nodes := range []int{0, 1, 2, 4, 7} {
			weighted := randomNodes(r, nodes)
			c := p.build(weighted)
			for part := range partitions {
				o, s := c.owners[part], c.successors[part]
				if (o == noNode) != (nodes == 0) || (s == noNode) != (nodes < 2) || (nodes > 1 && o == s) {
					t.Fatalf("%d nodes: partition %d has owner %d and successor %d (65535 = none)", nodes, part, o, s)
				}
			}
		}
	}
}

func TestWeights(t *testing.T) {
	needs.NoRaceDetector(t)
	for gib, want := range map[int64]int{0: 1, 1: 1, 2: 2, 3: 2, 32: 6, 127: 7, 128: 8, 4096: 8} {
		if got := Weight(gib << 30); got != want {
			t.Errorf("the weight for a cache of %d GiB is %d, want %d", gib, got, want)
		}
	}
	many := make([]weightedNode, 30)
	for i := range many {
		many[i] = weightedNode{NodeID(fmt.Sprint(i)), 1 + i%maxWeight}
	}
	sum := 0
	for i, s := range limitWeights(many) {
		sum += s.weight
		if s.weight < 1 || (i >= maxWeight && s.weight != limitWeights(many)[i-maxWeight].weight) {
			t.Errorf("limitWeights changed the weight of node %d from %d to %d, want at least 1 and the same for all nodes of equal weight",
				i, many[i].weight, s.weight)
		}
	}
	if sum > maxWeights {
		t.Errorf("after limitWeights the weights of 30 nodes have the sum %d, want at most 96", sum)
	}
	if many[7].weight != 8 {
		t.Error("limitWeights changed a weight in the list that it was given, want that this list stays as it is")
	}
}
