package catalog_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// Only the end of the last keep, or deleting the file for good, releases a last copy.
func testLastCopies(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	wantIn := func(db *catalog.DB, want string) {
		t.Helper()
		kept, others, err := db.Parts().Keeps.Gone(ctx)
		ok(t, err)
		equal(t, fmt.Sprint(fileNames(kept), fileNames(others)), want)
	}
	want := func(text string) { t.Helper(); wantIn(tc.DB, text) }
	shared := tc.folder(t, tc.a, "Shared", 0)
	film := tc.file(t, tc.a, "Alien", shared)
	tc.file(t, tc.a, "Heat", shared)
	tc.share(t, tc.a, shared, teleplay.Share{})
	folder := tc.keep(t, tc.b, athome.Target{Folder: shared})
	want("[] []")
	ok(t, tc.MarkMissing(ctx, []int32{film.Message}, nil))
	want("[Alien] []")
	wantIn(tc.restoredCopy(t), "[Alien] []")

	own := tc.keep(t, tc.a, athome.Target{File: film.ID})
	ok(t, tc.Keeps().Remove(ctx, tc.a, own.ID, false))
	want("[Alien] []")
	tc.share(t, tc.a, shared)
	want("[] [Alien]")
	tc.share(t, tc.a, shared, teleplay.Share{})
	ok(t, tc.Keeps().Remove(ctx, tc.b, folder.ID, false))
	want("[] []")
	wantIn(tc.restoredCopy(t), "[] []")

	tc.keep(t, tc.b, folder.Target)
	want("[Alien] []")
	must(tc.MoveFiles(ctx, tc.a, []int32{film.ID}, 0, true))(t)
	want("[] [Alien]")
	ok(t, tc.TrashFile(ctx, tc.a, film.ID))
	want("[] [Alien]")
	ok(t, tc.PurgeFile(ctx, tc.a, film.ID))
	want("[] []")
}

func testLastCopiesOfADeletedProfile(t *testing.T, tc *testCatalog) {
	ctx, profile := t.Context(), tc.profile(t, tc.a, nil)
	tide, heat := tc.addAt(t, tc.a, "Tide (2001).mkv"), tc.addAt(t, tc.a, "Heat (1995).mkv")
	for range 2 {
		tc.keep(t, tc.a, athome.Target{List: tc.listOfWorks(t, profile, tide, heat), ListUser: profile})
	}
	tc.keep(t, tc.a, athome.Target{List: tc.listOfWorks(t, tc.a, heat), ListUser: tc.a})
	ok(t, tc.MarkMissing(ctx, []int32{tide.Message, heat.Message}, nil))
	ok(t, tc.Profiles().Delete(ctx, tc.a, profile))
	kept, others, err := tc.Parts().Keeps.Gone(ctx)
	ok(t, err)
	equal(t, fmt.Sprint(fileNames(kept), fileNames(others)), "[Heat (1995).mkv] [Tide (2001).mkv]")
}
