package keeps_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const small, large = "Dark S01E01 720p.mkv", "Dark S01E01 1080p.mkv"

func oneVersionOf(t *testing.T, tc *catalogtest.Catalog, f teleplay.File) athome.Target {
	return athome.Target{Series: tc.ViewOfWork(t, f).SeriesKey, OneVersion: true}
}

func wantKeptAfterSweep(t *testing.T, tc *catalogtest.Catalog, want ...string) {
	t.Helper()
	check.OK(t, tc.Keeps.RecordEpisodes(t.Context()))
	tc.WantKept(t, want...)
	changed := tc.Changed()
	check.OK(t, tc.Keeps.RecordEpisodes(t.Context()))
	check.Equal(t, tc.Changed() == changed, true)
}

func TestOneVersionIsWhatPlayStarts(t *testing.T) { catalogtest.Run(t, testOneVersionIsWhatPlayStarts) }

func testOneVersionIsWhatPlayStarts(t *testing.T, tc *catalogtest.Catalog) {
	const subtitle = "Dark S01E01 720p.en.srt"
	first := check.Must(tc.File(t.Context(), tc.A, tc.AddPaths(t, tc.A, small, large)[small]))(t)
	document(t, tc, tc.A, subtitle, 0)
	target := oneVersionOf(t, tc, first)
	keep := tc.Keep(t, tc.A, target)
	tc.WantKept(t, subtitle, large)
	tc.WatchUntil(t, tc.A, first.ID, 600)
	wantKeptAfterSweep(t, tc, subtitle, small)
	tc.RestoreItself(t)
	wantKeptAfterSweep(t, tc, subtitle, small)

	check.Equal(t, tc.Keep(t, tc.A, target.Subject()).ID, keep.ID)
	tc.WantKept(t, subtitle, small, large)
	check.Equal(t, tc.Keep(t, tc.A, target).ID, keep.ID)
	tc.WantKept(t, subtitle, small)
}

func TestOneVersionLosesNoEpisode(t *testing.T) {
	catalogtest.RunOnSQLite(t, testOneVersionLosesNoEpisode)
}

func testOneVersionLosesNoEpisode(t *testing.T, tc *catalogtest.Catalog) {
	tc.NewFile(t, tc.A, "Dark S01E01-E02 720p.mkv", 0)
	tc.Keep(t, tc.A, oneVersionOf(t, tc, tc.NewFile(t, tc.A, large, 0)))
	wantKeeps(t, tc, tc.A, false, "series Dark 2")
}

func TestKeptVersionAwaitsItsReplacement(t *testing.T) {
	catalogtest.Run(t, testKeptVersionAwaitsItsReplacement)
}

func testKeptVersionAwaitsItsReplacement(t *testing.T, tc *catalogtest.Catalog) {
	const second = "Dark S01E02.mkv"
	old := tc.NewFile(t, tc.A, small, 0)
	tc.NewFile(t, tc.A, second, 0)
	s := surround(t, tc, old)
	tc.Keep(t, tc.A, oneVersionOf(t, tc, old))
	better, worse := tc.NewFile(t, tc.A, large, 0), tc.NewFile(t, tc.A, "Dark S01E01 480p.mkv", 0)
	wantKeptAfterSweep(t, tc, small, second, large)

	s.copies[better.Message] = whereabouts.Kept
	s.inCabin = map[int32]whereabouts.Copy{old.Message: whereabouts.Unknown, better.Message: whereabouts.Unknown, worse.Message: whereabouts.Unknown}
	wantKeptAfterSweep(t, tc, small, second, large)
	s.inCabin = map[int32]whereabouts.Copy{old.Message: whereabouts.Kept, better.Message: whereabouts.Cached}
	wantKeptAfterSweep(t, tc, small, second, large)
	s.inCabin[better.Message] = whereabouts.Kept
	wantKeptAfterSweep(t, tc, large, second)

	check.Equal(t, s.releases(old), true)
	s.deleted = []int32{old.Message}
	check.Equal(t, s.releases(old), false)
}

func TestKeptListAwaitsItsReplacement(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		old := tc.NewFile(t, tc.A, small, 0)
		s := surround(t, tc, old)
		tc.Keep(t, tc.A, athome.Target{Watcher: tc.A, List: tc.ListOfWorks(t, tc.A, old)})
		better := tc.NewFile(t, tc.A, large, 0)
		wantKeptAfterSweep(t, tc, small, large)
		s.copies[better.Message] = whereabouts.Kept
		wantKeptAfterSweep(t, tc, large)
	})
}
