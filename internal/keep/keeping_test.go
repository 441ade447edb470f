package keep

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func (s *simulation) currentLimit() Limit {
	s.t.Helper()
	l, err := s.planner.Limit(s.t.Context(), "")
	if err != nil {
		s.t.Fatal(err)
	}
	return l
}

func (s *simulation) wantKeptChunks(want int) {
	s.t.Helper()
	sum := 0
	for _, n := range s.keptChunks() {
		sum += n
	}
	if sum != want {
		s.t.Fatalf("the nodes keep %v chunks, want %d together", s.keptChunks(), want)
	}
}

func TestKeptFilesArriveInOrderWithTheirProgress(t *testing.T) {
	simulate(t, equalNodes(2, 64, 500), func(s *simulation) {
		files := []teleplay.File{fileOf(1, 300*mib), fileOf(2, 100), fileOf(3, 100*mib+1)}
		s.do(func() { s.rate = 4 * mib })
		s.keep(files...)
		s.start()
		s.wait(40 * time.Second)
		first, last := s.planner.Progress("", files[:1]), s.planner.Progress("", files[2:])
		if first.Stored < 140*mib || first.Stored > 160*mib || (first.Left-35*time.Second).Abs() > 8*time.Second || !first.Problem.IsZero() {
			t.Errorf("the progress of the first file is %+v, want about 150 MiB and 35 s", first)
		}
		if last.Stored != 0 || (last.Left-60*time.Second).Abs() > 8*time.Second {
			t.Errorf("the progress of the last file is %+v, want about 60 s, which include the first file", last)
		}
		s.wait(70 * time.Second)
		s.wantKept(1, 2, 3)
		s.wantDownloads(402)
		s.wantOrder(func(id teleplay.ChunkID) int { return int(id.Uint64()) })
		if p, stats := s.planner.Progress("", files), s.planner.Stats(); p != (Progress{Size: 400*mib + 101, Stored: 400*mib + 101}) ||
			stats.Kept != p.Size || stats.Missing != 0 {
			t.Errorf("at the end the progress is %+v, and the counters are %+v", p, stats)
		}
	})
}

func TestFitRefusesWithTheFigures(t *testing.T) {
	simulate(t, equalNodes(1, 64, 100), func(s *simulation) {
		s.planner = New(s.options) // no pass may be needed
		files := filesOf(9, 40*mib)
		s.keep(files[:2]...)
		if l, want := s.currentLimit(), (Limit{Bytes: 100 * mib, Default: 100 * mib, Max: 200 * mib, Used: 80 * mib}); l != want {
			t.Errorf("the limit is %+v, want %+v", l, want)
		}
		for _, c := range []struct {
			limit int64
			files []teleplay.File
			want  string
		}{
			{0, []teleplay.File{files[0], fileOf(20, 20*mib), fileOf(20, 20*mib)}, ""},
			{0, files[:3], "it needs 40 MB, and 20 MB of 100 MB are free. An administrator can raise the limit up to 200 MB."},
			{120 * mib, files[:3], ""},
			{1 << 40, files[2:], "it needs 280 MB, and 120 MB of 200 MB are free. Stop keeping other files"},
			{mib, files[:2], ""},
		} {
			s.setLimit(c.limit)
			err := s.planner.Fit(s.t.Context(), "", c.files)
			e, ok := errors.AsType[*teleplay.Error](err)
			saysNoRoom := ok && e.Kind == teleplay.ErrConflict && e.Code == "no_room" && strings.Contains(e.Detail, c.want)
			if (c.want == "" && err != nil) || (c.want != "" && !saysNoRoom) {
				t.Errorf("with the limit %d, Fit returned %v, want %q", c.limit, err, c.want)
			}
		}
	})
}

func TestRoomAddsUpOverTheNodes(t *testing.T) {
	stored := func(nodes ...inventory.Node) (files int) {
		simulate(t, nodes, func(s *simulation) {
			list := filesOf(40, 10*mib-1000)
			s.keep(list...)
			s.start()
			s.wait(time.Minute)
			p := s.planner.Progress("", list)
			files = int(p.Stored / list[0].Size)
			s.wantDownloads(files * 10)
			if l := s.currentLimit(); l.Used != p.Stored || l.Bytes-l.Used >= list[0].Size {
				t.Errorf("%d nodes have stored %d bytes, but their limit is %+v", len(nodes), p.Stored, l)
			}
			for i, chunks := range s.keptChunks() {
				if int64(chunks-1)*mib > nodes[i].KeepSize {
					t.Errorf("node %d keeps %d chunks, which is above its share", i, chunks)
				}
			}
			s.wantProblem("There is no room for", list...)
		})
		return files
	}
	three := equalNodes(3, 64, 100)
	one, all, withTiny, withSmall := stored(three[0]), stored(three...),
		stored(append(three, nodeWith("d", 64, 1))...), stored(append(three, nodeWith("d", 64, 10))...)
	if one != 10 || all != 30 || withTiny != 30 || withSmall != 31 {
		t.Errorf("one node keeps %d files, three keep %d, and with a further small one %d and %d; want 10, 30, 30 and 31", one, all, withTiny, withSmall)
	}
}

// keepSeason keeps four files with 240 chunks, and waits for them.
func (s *simulation) keepSeason() []teleplay.File {
	files := filesOf(4, 60*mib)
	s.keep(files...)
	s.start()
	s.wait(time.Minute)
	s.wantKept(1, 2, 3, 4)
	s.wantDownloads(240)
	return files
}

func TestALostNodesShareComesBackAfterTheWait(t *testing.T) {
	simulate(t, equalNodes(3, 64, 150), func(s *simulation) {
		files := s.keepSeason()
		share := s.keptChunks()[2]
		s.nodes[2].setPresent(false)
		s.wait(6*time.Hour - time.Minute)
		s.wantDownloads(240)
		s.wantProblem("A part is on node c, which does not answer", files...)
		s.wait(2 * time.Minute)
		s.wantKept(1, 2, 3, 4)
		s.wantDownloads(240 + share)
		s.wantProblem("", files...)

		// When the node returns, the second copies stay until their room is needed.
		s.nodes[2].setPresent(true)
		s.wait(time.Minute)
		s.wantKeptChunks(240 + share)
		s.keep(append(files, fileOf(5, 210*mib))...)
		s.wait(time.Minute)
		s.wantKept(1, 2, 3, 4, 5)
		s.wantKeptChunks(450)
		s.wantDownloads(450 + share)
	})
}

func TestTheFirstFilesBecomeWholeIfTheOtherNodesHaveTooLittleRoom(t *testing.T) {
	simulate(t, equalNodes(3, 64, 90), func(s *simulation) {
		s.options.Wait = time.Minute
		files := s.keepSeason()
		s.nodes[2].setPresent(false)
		s.wait(3 * time.Minute)
		s.wantKept(1, 2, 3)
		s.wantProblem("There is no room for 1 file of 60 MB", files...)
	})
}

func TestALaptopThatLeavesEachDayCausesNoDownloads(t *testing.T) {
	atHome := 10 * time.Minute
	if needs.LongVariant() {
		atHome = 23 * time.Hour
	}
	simulate(t, equalNodes(3, 400, 100), func(s *simulation) {
		files := s.keepSeason()
		before := s.keptChunks()
		s.do(func() { s.night, s.fetchNight = []Wish{wishFrom(files[0], 0)}, true })
		for range 7 {
			s.nodes[2].setPresent(false)
			s.wait(time.Hour)
			s.nodes[2].setPresent(true)
			s.wait(atHome)
		}
		s.wantDownloads(240)
		if after := s.keptChunks(); !slices.Equal(after, before) {
			t.Errorf("the nodes keep %v chunks, and before %v", after, before)
		}
	})
}

func TestANewNodeMovesNothingAndALostChunkComesBack(t *testing.T) {
	simulate(t, equalNodes(1, 64, 300), func(s *simulation) {
		s.keepSeason()
		s.add(nodeWith("b", 64, 300))
		s.wait(time.Minute)
		if counts := s.keptChunks(); counts[0] != 240 || counts[1] != 0 {
			t.Errorf("the nodes keep %v chunks, want all on the first one", counts)
		}
		s.do(func() { s.nodes[0].remove(teleplay.ChunkID{Message: 2, Index: 7}) })
		s.wait(10 * time.Second)
		s.wantKept(1, 2, 3, 4)
		s.wantDownloads(241)
	})
}

func TestALoweredLimitReleasesTheLastFiles(t *testing.T) {
	simulate(t, equalNodes(2, 64, 70), func(s *simulation) {
		s.setLimit(250 * mib)
		files := s.keepSeason()
		for _, c := range []struct {
			limit int64
			want  []int32
		}{{200 * mib, []int32{1, 2, 3}}, {0, []int32{1, 2}}, {100 * mib, []int32{1}}} {
			s.setLimit(c.limit)
			s.wait(time.Minute)
			s.wantKept(c.want...)
			s.wantKeptChunks(60 * len(c.want))
			s.wantDownloads(240)
		}
		s.wantProblem("no room for 3 files with 180 MB together", files...)
		s.setLimit(250 * mib)
		s.wait(time.Minute)
		s.wantKept(1, 2, 3, 4)
	})
}

func TestALoweredKeepSizeMovesChunksToOtherNodes(t *testing.T) {
	simulate(t, equalNodes(2, 64, 300), func(s *simulation) {
		s.keepSeason()
		for _, size := range []int{50, 0} {
			s.nodes[1].change(func(n *inventory.Node) { n.KeepSize, n.KeepSizeSet = int64(size)*mib, true })
			s.start()
			s.wait(time.Minute)
			s.wantKept(1, 2, 3, 4)
			if counts := s.keptChunks(); counts[0] != 240-size || counts[1] != size {
				t.Errorf("the nodes keep %v chunks, want %d on the second one", counts, size)
			}
		}
		s.wantDownloads(240)
	})
}

func TestStoredFilesStayWhenFreeSpaceShrinksOrAnEpisodeIsAdded(t *testing.T) {
	simulate(t, equalNodes(1, 64, 250), func(s *simulation) {
		files := s.keepSeason()
		s.nodes[0].change(func(n *inventory.Node) { n.KeepSize = 130 * mib })
		s.keep(slices.Insert(files, 1, fileOf(9, 60*mib))...)
		s.start()
		s.wait(time.Minute)
		s.do(func() { s.nodes[0].remove(teleplay.ChunkID{Message: 1}) })
		s.wait(time.Minute)
		s.wantKept(1, 2, 3, 4)
		s.wantDownloads(241)
		s.wantProblem("no room for 1 file", fileOf(9, 60*mib))
	})
}

func TestOnlyAListThatWasReadReleasesFiles(t *testing.T) {
	simulate(t, equalNodes(2, 64, 300), func(s *simulation) {
		files := s.keepSeason()
		s.editCatalog(func() { s.files, s.listErr = nil, errors.New("the database does not answer") })
		s.wait(time.Minute)
		s.start()
		s.wait(time.Minute)
		s.wantKeptChunks(240)
		if err := s.planner.Fit(s.t.Context(), "", files); err == nil || errors.Is(err, teleplay.ErrConflict) {
			t.Errorf("Fit returned %v, want the catalog's error", err)
		}
		s.nodes[1].setPresent(false)
		s.do(func() { s.files, s.listErr = files[1:2], nil })
		s.wait(time.Minute)
		s.nodes[1].setPresent(true)
		s.wait(time.Minute)
		s.wantKept(2)
		s.wantKeptChunks(60)
	})
}

func TestAFullDiskIsNamedAndLosesNothing(t *testing.T) {
	simulate(t, equalNodes(2, 200, 100), func(s *simulation) {
		files, film := filesOf(3, 50*mib), fileOf(9, 20*mib)
		s.do(func() { s.nodes[0].keptLimit, s.nodes[1].keptLimit = 20, 100 }) // the first node does not know it in advance
		s.keep(files...)
		s.start()
		s.wait(time.Minute)
		s.wantProblem("The disk of node a is full", files...)
		s.nodes[0].change(func(n *inventory.Node) { n.Room.KeptLimit, n.Room.Full = 20*cache.SpaceFor(mib), true })
		s.wait(time.Minute)
		before := len(s.downloaded())
		s.wish(wishFrom(film, 0))
		s.wait(time.Hour)
		s.wantDownloads(before + 20)
		s.wantCached(stretchOf(film, 0, 20, Soon))
		s.wantKeptChunks(120)
		s.wantProblem("The disk of node a is full", files...)

		s.nodes[0].change(func(n *inventory.Node) { n.Room, s.nodes[0].keptLimit = s.nodes[1].Room, 200 })
		s.wait(time.Minute)
		s.wantKept(1, 2, 3)
	})
}

func TestABrokenDiskWastesFewDownloads(t *testing.T) {
	simulate(t, equalNodes(1, 200, 200), func(s *simulation) {
		kept := fileOf(1, 100*mib)
		s.do(func() { s.nodes[0].broken = true })
		s.keep(kept)
		s.wish(wishFrom(fileOf(2, 100*mib), 0))
		s.start()
		s.wait(20 * time.Minute)
		if n := s.downloadsIn(time.Hour); n > 2*7*teleplay.ExtentChunks {
			t.Errorf("%d chunks were downloaded in an hour, want an extent of each class in ten minutes", n)
		}
		s.wantProblem("The disk of node a cannot be written", kept)
		s.do(func() { s.nodes[0].broken = false })
		s.wait(11 * time.Minute)
		s.wantKept(1)
	})
}
