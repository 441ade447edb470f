package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

func TestEntriesFollowVersions(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){"playlist": testPlaylistFollowsVersions, "favourites": testFavoriteFollowsVersions})
}

func (tc *testCatalog) wantListedFiles(t *testing.T, list int32, files ...teleplay.File) {
	t.Helper()
	var want []lists.Ref
	for _, f := range files {
		want = append(want, lists.Ref{File: f.ID})
	}
	equal(t, must(tc.Parts().Lists.Refs(t.Context(), tc.a, list))(t), want)
}

func testPlaylistFollowsVersions(t *testing.T, tc *testCatalog) {
	ctx, song := t.Context(), tc.addAt(t, tc.a, "a.mp3")
	for name, other := range map[string]string{"Kite S01E01": "Kite S01E02.mkv", "Heat (1995)": "Heat (2030).mkv"} {
		old := tc.addAt(t, tc.a, name+" 720p.mkv")
		list := must(tc.Parts().Lists.Create(ctx, tc.a, name, lists.Ref{File: old.ID}, lists.Ref{File: song.ID}))(t).ID
		better := tc.addAt(t, tc.a, name+" 1080p.mkv")
		tc.wantListedFiles(t, list, old, song)
		ok(t, tc.TrashFile(ctx, tc.a, old.ID))
		tc.wantListedFiles(t, list, better, song)
		_, _, err := tc.Restore(ctx, tc.a, []int32{old.ID}, nil)
		ok(t, err)
		tc.wantListedFiles(t, list, old, song)
		ok(t, tc.PurgeFile(ctx, tc.a, old.ID))
		tc.wantListedFiles(t, list, better, song)

		ok(t, tc.PurgeFile(ctx, tc.a, better.ID))
		tc.wantListedFiles(t, list, song)
		tc.addAt(t, tc.a, other)
		tc.wantListedFiles(t, list, song)
		tc.wantListedFiles(t, list, tc.addAt(t, tc.a, name+" 2160p.mkv"), song)
	}
}

func testFavoriteFollowsVersions(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	a, b, best := tc.addAt(t, tc.a, "Kite S01E01 480p.mkv"), tc.addAt(t, tc.a, "Kite S01E01 720p.mkv"), tc.addAt(t, tc.a, "Kite S01E01 1080p.mkv")
	ok(t, tc.Parts().Lists.Add(ctx, tc.a, lists.Favorites, lists.Ref{File: a.ID}, lists.Ref{File: b.ID}))
	ok(t, tc.TrashFile(ctx, tc.a, a.ID))
	ok(t, tc.TrashFile(ctx, tc.a, b.ID))
	tc.wantListedFiles(t, lists.Favorites, best)
}
