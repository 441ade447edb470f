package keep

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (n *simNode) copy(ctx context.Context, from string, id teleplay.ChunkID, _ int) error {
	if err := sleep.For(ctx, 50*time.Millisecond); err != nil {
		return err
	}
	return read(n.sim, func() error {
		source := n.sim.nodes[slices.IndexFunc(n.sim.nodes, func(o *simNode) bool { return o.ID == from })]
		if _, ok := source.chunks[id]; !ok {
			return teleplay.ErrNotFound
		}
		return n.store(id, teleplay.ClassKept)
	})
}

// keepUntilComplete returns as soon as the progress says that the files are stored.
func (s *simulation) keepUntilComplete(files []teleplay.File) {
	s.t.Helper()
	s.keep(files...)
	for range 300 {
		s.wait(200 * time.Millisecond)
		if p := s.planner.Progress("", files); p.Stored == p.Size {
			return
		}
	}
	s.t.Fatalf("after a minute the progress is %+v", s.planner.Progress("", files))
}

func TestACompleteKeepSurvivesTheLeadersDisk(t *testing.T) {
	nodes := equalNodes(3, 64, 200)
	slices.Reverse(nodes) // the leader's id is not the lowest
	simulate(t, nodes, func(s *simulation) {
		s.options.Spares = true
		s.start()
		s.keepUntilComplete(filesOf(4, 60*mib-5))
		s.wantDownloads(240)
		s.wantKeptChunks(240 + s.keptChunks()[0])
		if l, stats := s.currentLimit(), s.planner.Stats(); l.Used != 240*mib-20 || stats.Kept != l.Used || stats.Missing != 0 {
			t.Errorf("the spares count in the limit %+v or in the counters %+v", l, stats)
		}
		s.stop()
		s.nodes[0].setPresent(false)
		s.wantKept(1, 2, 3, 4)
	})
}

func TestSparesGiveWayToFiles(t *testing.T) {
	for _, absentRoom := range []int64{0, 100} {
		simulate(t, equalNodes(2, 64, 60), func(s *simulation) {
			s.options.Spares = true
			s.add(nodeWith("c", 64, absentRoom)).setPresent(false)
			s.start()
			for n := range int32(6) {
				s.keepUntilComplete(filesOf(n+1, 20*mib))
			}
			s.wait(time.Minute)
			s.wantKept(1, 2, 3, 4, 5, 6)
			s.wantKeptChunks(120)
			s.wantDownloads(120)
		})
	}
}

func TestSparesThatFailHoldUpNoKeepAndComeLater(t *testing.T) {
	simulate(t, equalNodes(2, 64, 60), func(s *simulation) {
		s.options.Spares, s.nodes[1].broken = true, true
		s.options.Owner = func(string, teleplay.ChunkID) string { return "a" }
		s.start()
		s.keepUntilComplete(filesOf(1, 20*mib))
		s.do(func() { s.nodes[1].broken = false })
		s.wait(time.Minute)
		s.wantKeptChunks(40)
		s.wantDownloads(20)
	})
}
