package keep

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func homeAndCabin() []inventory.Node {
	nodes := equalNodes(3, 64, 20)
	nodes[2].Site = "cabin"
	return nodes
}

func TestEachSiteKeepsItsOwnFiles(t *testing.T) {
	simulate(t, homeAndCabin()[1:], func(s *simulation) {
		files := filesOf(2, 8*mib)
		files[0].ID, files[1].ID = 1, 2
		keepAt := func(sites map[int32][]string, want ...int) {
			s.editCatalog(func() { s.files, s.sites = files, sites })
			s.wait(time.Minute)
			check.Equal(s.t, s.keptChunks(), want)
		}
		s.start()
		keepAt(map[int32][]string{1: {"cabin"}}, 8, 16)
		more := []teleplay.File{fileOf(3, 8*mib)}
		check.OK(s.t, s.planner.Fit(s.t.Context(), "home", more))
		check.Error(s.t, s.planner.Fit(s.t.Context(), "cabin", more), teleplay.ErrConflict, "no_room")
		keepAt(map[int32][]string{1: {"cabin"}, 2: {"cabin"}}, 0, 16)
		keepAt(map[int32][]string{1: {"cabin", "home"}, 2: {"home"}}, 16, 8)
	})
}

func TestANodeThatCannotBeReachedIsNoLackOfRoom(t *testing.T) {
	nodes := homeAndCabin()
	nodes[2] = inventory.Node{Member: nodes[2].Member}
	simulate(t, nodes, func(s *simulation) {
		s.options.Silent = func(site string) string { return map[string]string{"cabin": "hut"}[site] }
		files := filesOf(1, mib)
		s.start()
		check.OK(s.t, s.planner.Fit(s.t.Context(), "cabin", files))
		s.keep(files...)
		s.wait(time.Minute)
		for site, want := range map[string]string{"cabin": "hut cannot be reached", "sold": "No machine of the house sold"} {
			if got := s.planner.Progress(site, files).Problem.String(); !strings.Contains(got, want) {
				t.Errorf("the problem at %s is %q, want %q", site, got, want)
			}
		}
	})
}

func TestEvacuation(t *testing.T) {
	for name, c := range map[string]struct {
		before func(nodes []*simNode)
		want   []int
	}{
		"its own site comes first": {func([]*simNode) {}, []int{8, 8, 0}},
		"a disk fills up":          {func(n []*simNode) { n[0].keptLimit = 3 }, []int{3, 8, 5}},
		"a node may keep nothing":  {func(n []*simNode) { n[0].KeepSize, n[0].KeepSizeSet = 0, true }, []int{0, 8, 8}},
		"no disk takes all":        {func(n []*simNode) { n[0].keptLimit, n[2].keptLimit = 3, 0 }, []int{3, 8, 0}},
		"a copy fails":             {func(n []*simNode) { n[0].broken = true }, []int{0, 8, 0}},
		"the node is off":          {func(n []*simNode) { n[1].Present = false }, []int{0, 8, 0}},
	} {
		simulate(t, homeAndCabin(), func(s *simulation) {
			f, p := fileOf(1, 8*mib-1), New(s.options)
			s.do(func() {
				for chunk := range f.Chunks(teleplay.Range{Length: f.Size}) {
					s.nodes[1].put(chunk.ID, teleplay.ClassKept)
				}
				c.before(s.nodes)
				s.nodes[0].publish()
				s.nodes[1].publish()
			})
			saved, err := p.Evacuate(s.t.Context(), "b", f)
			wantSaved := c.want[0]+c.want[2] == 8
			check.Equal(s.t, []bool{err != nil, p.Answers("b")}, []bool{s.nodes[0].broken, s.nodes[1].Present})
			s.wait(time.Second)
			if got := s.keptChunks(); !slices.Equal(got, c.want) || saved != wantSaved || saved != (len(p.KeptOnlyOn("b")) == 0) {
				t.Errorf("%s: the nodes keep %v chunks, want %v; the file counts as saved: %v", name, got, c.want, saved)
			}
			s.wantDownloads(0)
		})
	}
}
