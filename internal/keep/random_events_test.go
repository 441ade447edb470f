package keep

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestASiteSettlesAfterRandomEvents checks that each file ends up whole or has a problem that says why not, that
// all limits hold, and that the planner then rests.
func TestASiteSettlesAfterRandomEvents(t *testing.T) {
	needs.RaceDetector(t)
	seeds := uint64(12)
	if needs.LongVariant() {
		seeds = 500
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			nodes := equalNodes(1+random.IntN(4), 64, 0)
			for i, n := range nodes {
				nodes[i] = nodeWith(n.ID, 64, 5+random.Int64N(40))
			}
			simulate(t, nodes, func(s *simulation) {
				s.options.Wait, s.options.Spares = 2*time.Minute, seed%3 != 0
				s.start()
				var files []teleplay.File
				for post := range int32(12) {
					files = append(files, fileOf(post+1, 1+random.Int64N(20*mib)))
				}
				for range 30 {
					s.randomEvent(random, files)
					s.wait(time.Duration(random.Int64N(int64(time.Second) << random.IntN(7))))
				}
				s.refuseWith(nil)
				s.wish()
				s.wait(15 * time.Minute)
				s.wantSettled()
			})
		})
	}
}

func (s *simulation) randomEvent(random *rand.Rand, files []teleplay.File) {
	n, f := s.nodes[random.IntN(len(s.nodes))], files[random.IntN(len(files))]
	switch random.IntN(12) {
	case 0:
		s.keep(slices.DeleteFunc(slices.Clone(s.files), func(o teleplay.File) bool { return o.Message == f.Message })...)
	case 1:
		s.setLimit(random.Int64N(3) * random.Int64N(100*mib))
	case 2:
		n.setPresent(n == s.nodes[0] || random.IntN(2) == 0)
	case 3:
		n.change(func(n *inventory.Node) { n.KeepSize, n.KeepSizeSet = random.Int64N(40)*mib, random.IntN(2) == 0 })
		s.start() // the setting needs a restart
	case 4:
		id := f.ChunkAt(random.Int64N(f.Size)).ID
		s.do(func() { n.remove(id) })
	case 5:
		s.start()
	case 6:
		s.wish(wishFrom(f, 0))
	case 7:
		s.refuseWith([]func(teleplay.ChunkID) error{nil, func(teleplay.ChunkID) error { return errOutage }}[random.IntN(2)])
	default:
		s.keep(slices.Insert(slices.Clone(s.files), random.IntN(len(s.files)+1), f)...)
	}
}

func (s *simulation) wantSettled() {
	var stored int64
	seen := map[int32]bool{}
	for _, f := range s.files {
		p := s.planner.Progress("", []teleplay.File{f})
		if p.Stored < p.Size && p.Problem.IsZero() {
			s.t.Errorf("file %d has the progress %+v", f.Message, p)
		}
		if !seen[f.Message] {
			stored, seen[f.Message] = stored+p.Stored, true
		}
	}
	if missing := s.planner.Stats().Missing; missing > 0 && !slices.ContainsFunc(s.nodes, func(n *simNode) bool { return n.keptChunks() >= n.keptLimit }) {
		s.t.Errorf("%d bytes have room and are missing, although no disk is full", missing)
	}
	if s.limit > 0 && stored > s.limit {
		s.t.Errorf("the site keeps %d bytes, and its limit is %d", stored, s.limit)
	}
	for _, n := range s.nodes {
		var bytes int64
		for id, class := range n.chunks {
			if class != teleplay.ClassKept || !n.Present {
				continue
			}
			i := slices.IndexFunc(s.files, func(f teleplay.File) bool { return f.Message == id.Message })
			if i < 0 {
				s.t.Fatalf("node %s keeps %v, which is not in the list", n.ID, id)
			}
			bytes += int64(id.Length(s.files[i].Size))
		}
		if n.KeepSizeSet && bytes >= n.KeepSize+mib {
			s.t.Errorf("node %s keeps %d bytes, and its limit is %d", n.ID, bytes, n.KeepSize)
		}
	}
	before := read(s, func() any { return s.counts })
	s.wait(5 * time.Minute)
	if after := read(s, func() any { return s.counts }); after != before {
		s.t.Errorf("the planner does not rest: it went from %+v to %+v", before, after)
	}
}
