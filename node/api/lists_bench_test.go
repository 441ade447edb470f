package api_test

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// compareLists loads the last page of a list of 10,000 songs, and the only page of a list of 100. The limit does not
// cover the first page after a change of the list or the library, which reads the list into memory.
func compareLists(b *testing.B, s *screenServer) {
	var songs []lists.Ref
	for n := 0; len(songs) < 10_000; n++ {
		for _, f := range hundredFiles(n) {
			if f.tags != (teleplay.Tags{}) {
				songs = append(songs, lists.Ref{File: s.ids[f.path]})
			}
		}
	}
	for person, who := range []string{"owner", "member"} {
		b.Run(who, func(b *testing.B) {
			var pages []screenRequest
			for _, size := range []int32{100, 10_000} {
				l, err := s.db.Parts().Lists.Create(b.Context(), s.users[person], "Songs")
				noError(b, err)
				for some := range slices.Chunk(songs[:size], 1000) {
					noError(b, s.db.Parts().Lists.Add(b.Context(), s.users[person], l.ID, some...))
				}
				pages = append(pages, screenRequest{"/api/lists/" + itoa(l.ID) + "?limit=100&cursor=" + itoa(size-100), 100})
			}
			var took [2][]float64
			round := func() {
				s.change(b, "progress", person)
				for i := range pages {
					took[i] = append(took[i], s.load(b, person, pages[i:i+1]))
				}
			}
			for b.Loop() {
				round()
			}
			for len(took[0]) <= *screenRounds {
				round()
			}
			short, long := median(took[0][1:]), median(took[1][1:])
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(took[1][0], "first-cpu-ms")
			b.ReportMetric(long, "p50-cpu-ms")
			b.ReportMetric(long/short, "x-small")
			b.ReportMetric(maxScreenRatio, "x-small-limit")
			if long > maxScreenRatio*short {
				b.Errorf("a page of the long list takes %.1f ms instead of %.1f ms", long, short)
			}
		})
	}
}
