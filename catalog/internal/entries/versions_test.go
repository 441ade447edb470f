package entries_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/lists"
)

func wantListedFiles(t *testing.T, tc *catalogtest.Catalog, list int32, files ...teleplay.File) {
	t.Helper()
	var want []lists.Ref
	for _, f := range files {
		want = append(want, lists.Ref{File: f.ID})
	}
	check.Equal(t, check.Must(tc.Lists.Refs(t.Context(), tc.A, list))(t), want)
}

func TestPlaylistFollowsVersions(t *testing.T) { catalogtest.Run(t, testPlaylistFollowsVersions) }

func testPlaylistFollowsVersions(t *testing.T, tc *catalogtest.Catalog) {
	ctx, song := t.Context(), tc.AddAt(t, tc.A, "a.mp3")
	for name, other := range map[string]string{"Kite S01E01": "Kite S01E02.mkv", "Heat (1995)": "Heat (2030).mkv"} {
		old := tc.AddAt(t, tc.A, name+" 720p.mkv")
		list := check.Must(tc.Lists.Create(ctx, tc.A, name, lists.Ref{File: old.ID}, lists.Ref{File: song.ID}))(t).ID
		better := tc.AddAt(t, tc.A, name+" 1080p.mkv")
		wantListedFiles(t, tc, list, old, song)
		check.OK(t, tc.TrashFile(ctx, tc.A, old.ID))
		wantListedFiles(t, tc, list, better, song)
		_, _, err := tc.Restore(ctx, tc.A, []int32{old.ID}, nil)
		check.OK(t, err)
		wantListedFiles(t, tc, list, old, song)
		check.OK(t, tc.PurgeFile(ctx, tc.A, old.ID))
		wantListedFiles(t, tc, list, better, song)

		check.OK(t, tc.PurgeFile(ctx, tc.A, better.ID))
		wantListedFiles(t, tc, list, song)
		tc.AddAt(t, tc.A, other)
		wantListedFiles(t, tc, list, song)
		wantListedFiles(t, tc, list, tc.AddAt(t, tc.A, name+" 2160p.mkv"), song)
	}
}

func TestFavoriteFollowsVersions(t *testing.T) { catalogtest.Run(t, testFavoriteFollowsVersions) }

func testFavoriteFollowsVersions(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	a, b, best := tc.AddAt(t, tc.A, "Kite S01E01 480p.mkv"), tc.AddAt(t, tc.A, "Kite S01E01 720p.mkv"), tc.AddAt(t, tc.A, "Kite S01E01 1080p.mkv")
	check.OK(t, tc.Lists.Add(ctx, tc.A, lists.Favorites, lists.Ref{File: a.ID}, lists.Ref{File: b.ID}))
	check.OK(t, tc.TrashFile(ctx, tc.A, a.ID))
	check.OK(t, tc.TrashFile(ctx, tc.A, b.ID))
	wantListedFiles(t, tc, lists.Favorites, best)
}
