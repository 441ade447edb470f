package keep

import (
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// wantDownloads checks the number of chunks that have come from Telegram.
func (s *simulation) wantDownloads(want int) {
	s.t.Helper()
	if got := len(s.downloaded()); got != want {
		s.t.Fatalf("%d chunks were downloaded, want %d", got, want)
	}
}

// wantKept checks that present nodes of the site "home" keep all chunks of exactly these posts of the list.
func (s *simulation) wantKept(want ...int32) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	whole := map[int32]bool{}
	for _, f := range s.files {
		whole[f.Message] = true
		for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
			if !slices.ContainsFunc(s.nodes, func(n *simNode) bool { return n.Present && n.Site == "home" && n.chunks[c.ID] == teleplay.ClassKept }) {
				delete(whole, f.Message)
			}
		}
	}
	if got := slices.Sorted(maps.Keys(whole)); !slices.Equal(got, want) {
		s.t.Fatalf("the site keeps the files %v, want %v", got, want)
	}
}

// keptChunks returns how many chunks each node keeps.
func (s *simulation) keptChunks() (counts []int) {
	s.do(func() {
		for _, n := range s.nodes {
			counts = append(counts, n.keptChunks())
		}
	})
	return counts
}

// wantProblem checks that the problem of these files contains a text, or is empty.
func (s *simulation) wantProblem(want string, files ...teleplay.File) {
	s.t.Helper()
	if got := s.planner.Progress("", files).Problem.String(); !strings.Contains(got, want) || (want == "" && got != "") {
		s.t.Fatalf("the problem is %q, want %q", got, want)
	}
}
