package catalog_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay"
)

// A member gets only the shared files of a work, with the member's own marks.
func testOutlines(t *testing.T, tc *testCatalog) {
	ctx, lists := t.Context(), tc.WorkLists()
	const first, other, special, private = "Kite/Season 1/Kite S01E01 Wind 1080p.mkv", "Kite/Season 1/Kite S01E01 Wind 720p.mkv", "Kite/Specials/Kite S00E01 Bonus.mkv", "Tide (2001).mkv"
	ids := tc.addPaths(t, tc.a, first, other, special, private)
	ok(t, tc.SetShares(ctx, tc.a, ids["Kite/Season 1"], []teleplay.Share{{Member: tc.b}}))
	ok(t, tc.MarkFiles(ctx, tc.b, []int32{ids[other]}, teleplay.Marks{Favorite: new(true), Watched: new(true)}))
	series, film := tc.workOfFile(t, tc.a, ids[first]).ID, tc.workOfFile(t, tc.a, ids[private]).ID
	for user, want := range map[int32]string{tc.a: "2 works, 2 outlines, 2 files; Wind 2 false false; Bonus 1 false false", tc.b: "1 works, 1 outlines, 1 files; Wind 2 true true"} {
		outlines := must(lists.Outlines(ctx, user, []int32{series, film, 7}))(t)
		got := fmt.Sprintf("%d works, %d outlines, %d files", len(must(lists.All(ctx, user, "", ""))(t)), len(outlines), len(must(lists.Files(ctx, user, []int32{ids[first], ids[private], 7}))(t)))
		for _, s := range outlines[series].Steps {
			got += fmt.Sprint("; ", s.Title, " ", len(s.Files), " ", s.Favorite, " ", s.Watched)
		}
		if got != want {
			t.Errorf("user %d gets %q, want %q", user, got, want)
		}
	}
	if found := must(lists.All(ctx, tc.a, teleplay.WorkFilm, "tide"))(t); len(found) != 1 || found[0].ID != film || found[0].Added.IsZero() {
		t.Errorf("the search finds %+v, want the film", found)
	}
	if len(must(lists.Files(ctx, tc.a, nil))(t))+len(must(lists.Outlines(ctx, tc.a, nil))(t)) != 0 {
		t.Error("a read without ids has found something")
	}
}
