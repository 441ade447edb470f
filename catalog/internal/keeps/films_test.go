package keeps_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const smallFilm, largeFilm = "Heat (1995) - 720p.mkv", "Heat (1995) - 1080p.mkv"

func filmOf(f teleplay.File) athome.Target { return athome.Target{File: f.ID, OneVersion: true} }

func TestPartIsKeptWithTheOtherParts(t *testing.T) {
	for name, parts := range map[string][]string{
		"film":    {"Long (1962) cd1.mkv", "Long (1962) cd2.mkv"},
		"episode": {"Dark S01E01 cd1.mkv", "Dark S01E01 cd2.mkv"},
	} {
		t.Run(name, func(t *testing.T) {
			catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
				tc.AddPaths(t, tc.A, "Dark S01E02 cd1.mkv", "Dark S01E02 cd2.mkv")
				file := tc.AddPaths(t, tc.A, parts...)[parts[0]]
				for _, oneVersion := range []bool{false, true} {
					tc.Keep(t, tc.A, athome.Target{File: file, OneVersion: oneVersion})
					wantKeptAfterSweep(t, tc, parts...)
				}
			})
		})
	}
}

func TestKeptFilmFollowsItsVersions(t *testing.T) { catalogtest.Run(t, testKeptFilmFollowsItsVersions) }

func testKeptFilmFollowsItsVersions(t *testing.T, tc *catalogtest.Catalog) {
	old := tc.NewFile(t, tc.A, smallFilm, 0)
	s := surround(t, tc, old)
	keep := tc.Keep(t, tc.A, filmOf(old))
	better := tc.NewFile(t, tc.A, largeFilm, 0)
	wantKeptAfterSweep(t, tc, smallFilm, largeFilm)
	s.copies[better.Message] = whereabouts.Kept
	wantKeptAfterSweep(t, tc, largeFilm)
	check.Equal(t, tc.Keep(t, tc.A, filmOf(better)).ID, keep.ID)
	check.Equal(t, tc.Keep(t, tc.A, filmOf(old)).Target.File, better.ID)
	tc.RestoreItself(t)
	wantKeptAfterSweep(t, tc, largeFilm)

	check.Equal(t, tc.Keep(t, tc.A, athome.Target{File: better.ID}).ID, keep.ID)
	tc.NewFile(t, tc.A, "Heat (1995) - 2160p.mkv", 0)
	wantKeptAfterSweep(t, tc, largeFilm)
}

func TestKeptFilmOutlivesItsVersion(t *testing.T) { catalogtest.Run(t, testKeptFilmOutlivesItsVersion) }

func testKeptFilmOutlivesItsVersion(t *testing.T, tc *catalogtest.Catalog) {
	other, kept := tc.NewFile(t, tc.A, smallFilm, 0), tc.NewFile(t, tc.A, largeFilm, 0)
	tc.Keep(t, tc.A, filmOf(kept))
	tc.WantKept(t, largeFilm)
	check.OK(t, tc.TrashFile(t.Context(), tc.A, kept.ID))
	tc.WantKept(t, smallFilm)
	check.OK(t, tc.PurgeFile(t.Context(), tc.A, kept.ID))
	wantKeptAfterSweep(t, tc, smallFilm)
	check.OK(t, tc.PurgeFile(t.Context(), tc.A, other.ID))
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM keeps`), int32(0))
}

func TestKeptVersionIsThatOfTheProfile(t *testing.T) {
	for name, title := range map[string]string{"film": "Heat (1995) -", "series": "Dark S01E01"} {
		t.Run(name, func(t *testing.T) {
			catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
				english, german := title+" 1080p English.mkv", title+" 720p German.mkv"
				tc.NewFile(t, tc.A, german, 0)
				f := tc.NewFile(t, tc.A, english, 0)
				target := filmOf(f)
				if name == "series" {
					target = oneVersionOf(t, tc, f)
				}
				target.Watcher = tc.NewProfile(t, tc.A, nil)
				check.OK(t, tc.Parts().Languages.Set(t.Context(), target.Watcher, playback.Languages{Audio: []string{"de"}}))
				tc.Keep(t, tc.A, target)
				wantKeptAfterSweep(t, tc, german)
				check.OK(t, tc.Profiles().Delete(t.Context(), tc.A, target.Watcher))
				wantKeptAfterSweep(t, tc, english)
			})
		})
	}
}
