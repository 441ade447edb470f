package keeps_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

func TestKeepGoesToEachPart(t *testing.T) { catalogtest.Run(t, testKeepGoesToEachPart) }

func testKeepGoesToEachPart(t *testing.T, tc *catalogtest.Catalog) {
	first, last := tc.NewFile(t, tc.A, "Dark S01E01.mkv", 0), tc.NewFile(t, tc.A, "Dark S01E03.mkv", 0)
	tc.NewFile(t, tc.A, "Dark S01E02.mkv", 0)
	keep := tc.Keep(t, tc.A, oneVersionOf(t, tc, first))
	rename(t, tc, last, "Dusk S01E01.mkv")
	tc.AddNamed(t, 0, "Dark S01E04.mkv", "Dusk S01E02 720p.mkv", "Dusk S01E02 1080p.mkv")
	tc.WantKept(t, "Dark S01E01.mkv", "Dark S01E02.mkv", "Dark S01E04.mkv", "Dusk S01E01.mkv", "Dusk S01E02 1080p.mkv")

	check.OK(t, tc.Keeps.RecordEpisodes(t.Context()))
	check.OK(t, tc.Keeps.Remove(t.Context(), tc.A, keep.ID, false))
	tc.NewFile(t, tc.A, "Dusk S01E03.mkv", 0)
	wantKeptAfterSweep(t, tc, "Dusk S01E01.mkv", "Dusk S01E02 1080p.mkv", "Dusk S01E03.mkv")
	wantKeeps(t, tc, tc.A, false, "series Dusk 3")
}

func TestKeepsOfPartsBecomeOneAgain(t *testing.T) { catalogtest.Run(t, testKeepsOfPartsBecomeOneAgain) }

func testKeepsOfPartsBecomeOneAgain(t *testing.T, tc *catalogtest.Catalog) {
	var files []teleplay.File
	for n := range 3 {
		files = append(files, tc.NewFile(t, tc.A, fmt.Sprintf("Dark S01E0%d.mkv", n+1), 0))
	}
	tc.Keep(t, tc.A, tc.Keeps.Targets(files[0])[2])
	for _, moved := range [][]teleplay.File{files[:1], files[:2]} { // the smaller part is the new one, and then the larger
		tc.Correct(t, works.Correction{Kind: teleplay.WorkSeries, Title: "Dusk"}, moved...)
		check.OK(t, tc.Keeps.RecordEpisodes(t.Context()))
		got := map[string]int{}
		for _, k := range check.Must(tc.Keeps.List(t.Context(), tc.A, false))(t) {
			got[k.Name] += len(k.Files)
		}
		check.Equal(t, got, map[string]int{"Dusk": len(moved), "Dark": 3 - len(moved)})

		tc.Correct(t, works.Correction{Automatic: true}, moved...)
		check.OK(t, tc.Keeps.RecordEpisodes(t.Context()))
		wantKeeps(t, tc, tc.A, false, "series Dark 3")
	}
}
