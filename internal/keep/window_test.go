package keep

import (
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// stretchOf returns the MiB of a file from one number to before another.
func stretchOf(f teleplay.File, from, to int64, step Step) Stretch {
	return Stretch{File: f, Range: teleplay.Range{Start: from * mib, Length: min(to*mib, f.Size) - from*mib}, Step: step}
}

// wishFrom returns the wish of a viewer who is at this MiB of a film: 40 MiB soon, and then the rest.
func wishFrom(f teleplay.File, at int64) Wish {
	return Wish{Stretches: []Stretch{stretchOf(f, at, at+40, Soon), stretchOf(f, at+40, f.Size/mib+1, Rest)}}
}

// wantCached checks that the site "home" has a stretch.
func (s *simulation) wantCached(st Stretch) {
	s.t.Helper()
	for c := range st.File.Chunks(st.Range) {
		if read(s, func() *simNode { return s.holder("home", c.ID) }) == nil {
			s.t.Fatalf("no node has the chunk %v", c.ID)
		}
	}
}

// wantOrder checks that the downloads have begun in the order of their ranks. Jobs that start together may swap.
func (s *simulation) wantOrder(rank func(teleplay.ChunkID) int) {
	s.t.Helper()
	ids := s.downloaded()
	for i := maxChunks; i < len(ids); i++ {
		if earlier := ids[i-maxChunks]; rank(earlier) > rank(ids[i]) {
			s.t.Fatalf("%v was downloaded long before %v", earlier, ids[i])
		}
	}
}

func TestViewersComeBeforeKeptFilesAndTheNight(t *testing.T) {
	simulate(t, equalNodes(1, 2000, 1000), func(s *simulation) {
		film, next, kept, later := fileOf(1, 200*mib), fileOf(2, 160*mib), fileOf(3, 80*mib), fileOf(4, 80*mib)
		s.wish(Wish{Stretches: []Stretch{
			stretchOf(film, 20, 100, Soon), stretchOf(next, 0, 80, NextStart), stretchOf(film, 100, 200, Rest), stretchOf(next, 80, 160, NextRest),
		}})
		s.keep(kept)
		s.do(func() { s.night, s.fetchNight = []Wish{{Stretches: []Stretch{stretchOf(later, 0, 80, Soon)}}}, true })
		s.start()
		s.wait(time.Minute)
		s.wantDownloads(180 + 160 + 80 + 80)
		s.wantOrder(func(id teleplay.ChunkID) int {
			switch {
			case id.Message > 2:
				return int(id.Message) * 1000
			case (id.Message == 1 && id.Index >= 100) || (id.Message == 2 && id.Index >= 80):
				return 1000 + int(id.Message)*200 + int(id.Index)
			}
			return int(id.Message)*200 + int(id.Index)
		})
	})
}

func TestViewersShareTheLineAndTheRoom(t *testing.T) {
	needs.RaceDetector(t)
	simulate(t, equalNodes(3, 400, 0), func(s *simulation) {
		films := filesOf(3, 2000*mib)
		s.wish(wishFrom(films[0], 0), wishFrom(films[1], 0), wishFrom(films[2], 0), wishFrom(films[2], 0))
		s.start()
		s.wait(time.Minute)
		s.wantDownloads(600)
		s.wantOrder(func(id teleplay.ChunkID) int { return int(id.Index) / teleplay.ExtentChunks })
		for _, f := range films {
			s.wantCached(stretchOf(f, 0, 200, Rest))
		}
	})
}

func TestAnEpisodeIsFilledAtTheRateOfTheLine(t *testing.T) {
	for _, nodes := range []int{1, 3} {
		simulate(t, equalNodes(nodes, 4000, 0), func(s *simulation) {
			film := fileOf(1, 0).WithSegments([]teleplay.Segment{{Message: 1, Size: 510*mib + 5}, {Message: 2, Size: 289*mib - 7}})
			s.wish(wishFrom(film, 0))
			s.start()
			s.wait(36 * time.Second) // the line needs 32 s
			s.wantCached(stretchOf(film, 0, 800, Rest))
			s.wantDownloads(800)
			for _, n := range s.nodes {
				for id := range n.chunks {
					if owner := s.owner("home", id); owner != n.ID {
						t.Fatalf("%v is on node %s, but its owner is %s", id, n.ID, owner)
					}
				}
			}
		})
	}
}

func TestFillingFollowsASeekAndEndsWithTheWish(t *testing.T) {
	// On the slowest line an extent takes longer than a call between nodes may.
	for _, rate := range []int64{25 * mib, mib, mib / 16} {
		simulate(t, equalNodes(1, 4000, 0), func(s *simulation) {
			film, extentTime := fileOf(1, 2000*mib), time.Duration(4*mib*int64(time.Second)/rate)
			s.do(func() { s.rate = rate })
			s.wish(wishFrom(film, 0))
			s.start()
			s.wait(20 * extentTime)
			s.wish(wishFrom(film, 1000))
			s.wait(10*time.Second + 3*extentTime)
			s.wantCached(stretchOf(film, 1000, 1004, Soon))
			s.wish()
			s.wait(2 * time.Second)
			ids := s.downloaded()
			s.wait(time.Hour)
			s.wantDownloads(len(ids))
			slices.SortFunc(ids, func(a, b teleplay.ChunkID) int { return int(a.Index) - int(b.Index) })
			if distinct := slices.Compact(slices.Clone(ids)); len(distinct) != len(ids) || len(s.nodes[0].protected) > 0 {
				t.Errorf("at %d bytes a second: %d downloads of %d chunks, and %d chunks are still protected",
					rate, len(ids), len(distinct), len(s.nodes[0].protected))
			}
		})
	}
}

func TestTheWindowOfASmallCacheMovesAndFetchesNothingTwice(t *testing.T) {
	for _, nodes := range [][]inventory.Node{equalNodes(1, 64, 0), {nodeWith("a", 64, 0), nodeWith("b", 200, 0), nodeWith("c", 64, 0)}} {
		simulate(t, nodes, func(s *simulation) {
			const lead = 12 // MiB between the viewer and the wish
			film := fileOf(1, 400*mib)
			s.wish(wishFrom(film, lead))
			s.start()
			for at := range int64(400) {
				wish := wishFrom(film, min(at+lead, 400))
				wish.Stretches = append(wish.Stretches, stretchOf(film, lead, at, NextRest))
				s.wish(wish)
				s.wait(time.Second)
				if at >= lead {
					s.wantCached(stretchOf(film, at, at+1, Soon))
					id := film.ChunkAt(at * mib).ID
					s.do(func() { s.holder("home", id).put(id, teleplay.ClassRead) })
				}
			}
			s.wantDownloads(400 - lead)
			if failures := s.planner.Stats().Failures; len(failures) > 0 {
				t.Errorf("jobs have failed: %v", failures)
			}
		})
	}
}

func TestWishesForTheNightAreProtectedByDay(t *testing.T) {
	simulate(t, equalNodes(1, 400, 0), func(s *simulation) {
		episode, film := stretchOf(fileOf(1, 100*mib), 0, 100, Rest), fileOf(2, 80*mib)
		s.do(func() { s.night = []Wish{{Stretches: []Stretch{episode}}} })
		s.start()
		s.wait(time.Minute)
		s.wantDownloads(0)
		s.do(func() { s.fetchNight = true })
		s.wait(time.Minute)
		s.do(func() { s.fetchNight = false })
		s.nodes[0].Protect(nil, 0) // a restart that the leader has not noticed
		s.wait(2 * time.Minute)
		s.wish(wishFrom(film, 0))
		s.wait(time.Minute)
		s.wantCached(episode)
		s.wantDownloads(180)
	})
}

func TestFillOffStopsWishesButNotKeeping(t *testing.T) {
	simulate(t, equalNodes(1, 400, 100), func(s *simulation) {
		s.options.NoFill = true
		s.wish(wishFrom(fileOf(1, 80*mib), 0))
		s.do(func() { s.night, s.fetchNight = []Wish{wishFrom(fileOf(2, 80*mib), 0)}, true })
		s.keep(fileOf(3, 10*mib))
		s.start()
		s.wait(time.Minute)
		s.wantKept(3)
		s.wantDownloads(10)
	})
}

func TestEachSiteHasItsOwnCopy(t *testing.T) {
	nodes := equalNodes(2, 400, 100)
	nodes[1].Site = "cabin"
	simulate(t, nodes, func(s *simulation) {
		wish, kept := wishFrom(fileOf(1, 50*mib), 0), fileOf(2, 10*mib)
		wish.Site = "cabin"
		s.wish(wish)
		s.keep(kept)
		s.start()
		s.wait(time.Minute)
		if home, cabin := len(s.nodes[0].chunks), len(s.nodes[1].chunks); home != 10 || cabin != 60 {
			t.Errorf("the sites have %d and %d chunks, want 10 and 60", home, cabin)
		}
		if p := s.planner.Progress("cabin", []teleplay.File{kept}); p != (Progress{Size: 10 * mib, Stored: 10 * mib}) {
			t.Errorf("the progress at the other site is %+v", p)
		}
	})
}

func TestNodesWithoutADiskAndLaptopsGetNoChunks(t *testing.T) {
	nodes := equalNodes(4, 400, 100)
	nodes[2] = inventory.Node{Member: nodes[2].Member, Present: true, HasInventory: true}
	nodes[3].KeepSize, nodes[3].KeepSizeSet = 0, true
	simulate(t, nodes, func(s *simulation) {
		s.options.Fills = func(node string) bool { return node != "d" }
		film := fileOf(1, 300*mib)
		s.wish(wishFrom(film, 0))
		s.keep(fileOf(2, 200*mib))
		s.start()
		s.wait(time.Minute)
		s.wantCached(stretchOf(film, 0, 300, Rest))
		s.wantKept(2)
		s.wantDownloads(500)
		if diskless, laptop := len(s.nodes[2].chunks), len(s.nodes[3].chunks); diskless+laptop > 0 {
			t.Errorf("the node without a disk has %d chunks and the laptop %d, want none", diskless, laptop)
		}
	})
}

func TestADiskThatLosesFilledChunksCausesNoEndlessDownloads(t *testing.T) {
	simulate(t, equalNodes(1, 400, 0), func(s *simulation) {
		s.wish(wishFrom(fileOf(1, 40*mib), 0))
		s.start()
		for range 100 {
			s.wait(3 * time.Second)
			s.do(func() {
				for id := range s.nodes[0].chunks {
					s.nodes[0].remove(id)
				}
			})
		}
		s.wantDownloads(40)
	})
}

func TestWishesOutsideTheirFilesAreIgnored(t *testing.T) {
	simulate(t, equalNodes(1, 400, 0), func(s *simulation) {
		film := fileOf(1, 3*mib)
		s.wish(Wish{}, Wish{Stretches: []Stretch{
			{File: film, Range: teleplay.Range{Start: 9 * mib, Length: mib}}, {File: film, Range: teleplay.Range{Length: -1}},
			stretchOf(fileOf(0, mib), 0, 1, Soon), stretchOf(fileOf(2, 0), 0, 1, Soon), stretchOf(fileOf(3, 1<<40), 0, 1, Soon),
			{File: film, Range: teleplay.Range{Start: -mib, Length: 1 << 40}},
		}})
		s.start()
		s.wait(time.Minute)
		s.wantDownloads(3)
	})
}
