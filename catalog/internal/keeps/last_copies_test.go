package keeps_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Only the owner's end of the last keep, or deleting the file for good, releases a last copy.
func TestLastCopies(t *testing.T) { catalogtest.Run(t, testLastCopies) }

func testLastCopies(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	wantIn := func(db *catalog.DB, want string) {
		t.Helper()
		kept, others, err := db.Keeps.Gone(ctx)
		check.OK(t, err)
		check.Equal(t, fmt.Sprint(catalogtest.FileNames(kept), catalogtest.FileNames(others)), want)
	}
	want := func(text string) { t.Helper(); wantIn(tc.DB, text) }
	shared := tc.NewFolder(t, tc.A, "Shared", 0)
	film := tc.NewFile(t, tc.A, "Alien", shared)
	tc.NewFile(t, tc.A, "Heat", shared)
	surround(t, tc, film)
	tc.Share(t, tc.A, shared, teleplay.Share{})
	folder := tc.Keep(t, tc.B, athome.Target{Folder: shared})
	want("[] []")
	check.OK(t, tc.MarkMissing(ctx, []int32{film.Message}, nil))
	want("[Alien] []")
	wantIn(tc.RestoredCopy(t), "[Alien] []")

	own := tc.Keep(t, tc.A, athome.Target{File: film.ID})
	check.OK(t, tc.Keeps.Remove(ctx, tc.A, own.ID, false))
	want("[Alien] []")
	tc.Share(t, tc.A, shared)
	want("[] [Alien]")
	tc.Share(t, tc.A, shared, teleplay.Share{})
	check.OK(t, tc.Keeps.Remove(ctx, tc.B, folder.ID, false))
	want("[] [Alien]")
	check.OK(t, tc.Keeps.Remove(ctx, tc.A, tc.Keep(t, tc.A, own.Target).ID, false))
	want("[] []")
	wantIn(tc.RestoredCopy(t), "[] []")

	tc.Keep(t, tc.B, folder.Target)
	want("[Alien] []")
	check.Must(tc.MoveFiles(ctx, tc.A, []int32{film.ID}, 0, true))(t)
	want("[] [Alien]")
	check.OK(t, tc.TrashFile(ctx, tc.A, film.ID))
	want("[] [Alien]")
	check.OK(t, tc.PurgeFile(ctx, tc.A, film.ID))
	want("[] []")
}

func TestLastCopiesOfADeletedProfile(t *testing.T) {
	catalogtest.Run(t, testLastCopiesOfADeletedProfile)
}

func testLastCopiesOfADeletedProfile(t *testing.T, tc *catalogtest.Catalog) {
	ctx, profile := t.Context(), tc.NewProfile(t, tc.A, nil)
	tide, heat := tc.AddAt(t, tc.A, "Tide (2001).mkv"), tc.AddAt(t, tc.A, "Heat (1995).mkv")
	for range 2 {
		tc.Keep(t, tc.A, athome.Target{List: tc.ListOfWorks(t, profile, tide, heat), Watcher: profile})
	}
	tc.Keep(t, tc.A, athome.Target{List: tc.ListOfWorks(t, tc.A, heat), Watcher: tc.A})
	check.OK(t, tc.MarkMissing(ctx, []int32{tide.Message, heat.Message}, nil))
	check.OK(t, tc.Profiles.Delete(ctx, tc.A, profile))
	kept, others, err := tc.Keeps.Gone(ctx)
	check.OK(t, err)
	check.Equal(t, fmt.Sprint(catalogtest.FileNames(kept), catalogtest.FileNames(others)), "[Heat (1995).mkv] [Tide (2001).mkv]")
}
