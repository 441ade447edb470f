package keep

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestARestartOfAllNodesInAnyOrderCausesNoDownloads(t *testing.T) {
	for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {2, 0, 1}, {1, 2, 0}, {2, 1, 0}} {
		simulate(t, equalNodes(3, 64, 80), func(s *simulation) {
			s.keepSeason()
			s.stop()
			s.nodes[1].setPresent(false)
			s.nodes[2].setPresent(false)
			for _, i := range order {
				if i == 0 {
					s.start()
				} else {
					s.nodes[i].setPresent(true)
				}
				s.wait(5 * time.Minute)
			}
			s.wantKept(1, 2, 3, 4)
			s.wantDownloads(240)
		})
	}
}

func TestANewLeaderWaitsForTheInventoryOfAStartingNode(t *testing.T) {
	nodes := equalNodes(2, 64, 100)
	simulate(t, nodes[:1], func(s *simulation) {
		b := s.add(inventory.Node{Member: nodes[1].Member, Pending: true})
		s.keep(fileOf(1, 8*mib))
		s.start()
		s.wait(20 * time.Second)
		b.change(func(state *inventory.Node) {
			*state = nodes[1]
			for id := range (Span{key(1), 0, 8}).ids() {
				b.put(id, teleplay.ClassKept)
			}
		})
		s.wait(time.Minute)
		s.wantDownloads(0)
	})
}

// A node that has lost its database leads with an empty library until somebody restores a backup.
func TestALeaderThatStartsWithoutKeepsWaitsBeforeItReleases(t *testing.T) {
	simulate(t, equalNodes(2, 64, 300), func(s *simulation) {
		s.options.Wait = 10 * time.Minute
		files := s.keepSeason()
		startWith := func(files ...teleplay.File) {
			s.stop()
			s.keep(files...)
			s.start()
			s.wait(9 * time.Minute)
		}
		startWith()
		startWith(files...)
		s.wantDownloads(240)
		startWith()
		s.wantKeptChunks(240)
		s.wait(2 * time.Minute)
		s.wantKeptChunks(0)

		s.keep(files...)
		s.start()
		s.wait(time.Minute)
		s.wantKeptChunks(240)
		s.keep() // the end of the last keep needs no wait
		s.wait(time.Minute)
		s.wantKeptChunks(0)
	})
}

// A leader on a new machine, or one that crashed right after a node had joined, knows only its own room at first.
func TestALeaderThatKnowsNoOtherNodeYetReleasesNothing(t *testing.T) {
	simulate(t, equalNodes(3, 64, 80), func(s *simulation) {
		s.keepSeason()
		s.stop()
		for _, n := range s.nodes[1:] {
			n.change(func(state *inventory.Node) { state.Present, state.Absent = false, 100*time.Hour }) // the planner ignores it
		}
		s.start()
		s.wait(5 * time.Minute)
		for _, n := range s.nodes[1:] {
			n.setPresent(true)
		}
		s.wait(time.Minute)
		s.wantKept(1, 2, 3, 4)
		s.wantDownloads(240)
	})
}
