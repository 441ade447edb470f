package keeps_test

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestKeepsForSites(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, keeps := t.Context(), tc.Keeps
		folder := tc.NewFolder(t, tc.A, "Films", 0)
		f := tc.NewFile(t, tc.A, "Alien.mkv", folder)
		keepAt := func(site string) int32 { return tc.Keep(t, tc.A, athome.Target{File: f.ID, Site: site}).ID }
		want := func(count int, want ...string) {
			t.Helper()
			_, sites, err := keeps.FilesAndSites(ctx)
			check.OK(t, err)
			check.Equal(t, sites[f.ID], want)
			check.Equal(t, len(check.Must(keeps.List(ctx, tc.A, false))(t)), count)
			for _, site := range []string{"town", "cabin", "boat"} {
				check.Equal(t, check.Must(keeps.Covered(ctx, tc.A))(t).At(site).Has(f), want == nil || slices.Contains(want, site))
			}
		}
		first := keepAt("cabin")
		want(1, "cabin")
		keepAt("town")
		want(2, "cabin", "town")
		check.Equal(t, keepAt(""), first)
		want(1)

		check.OK(t, tc.MarkMissing(ctx, []int32{f.Message}, nil))
		check.Equal(t, keepAt("town"), first)
		want(1, "town")
		check.Equal(t, len(check.Must(keeps.Releasable(ctx, []posts.Key{f.Posts()[0].Key()}))(t)), 0)
		tc.Keep(t, tc.A, athome.Target{Folder: folder})
		want(2)
	})
}

func TestIrreplaceableFilesOfOthersHaveNoNames(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		lost, private := tc.NewFile(t, tc.A, "Lost.mkv", 0), tc.NewFile(t, tc.B, "Private.mkv", 0)
		tc.NewFile(t, tc.A, "Fine.mkv", 0)
		check.OK(t, tc.MarkMissing(t.Context(), []int32{lost.Message}, nil))
		files := check.Must(tc.Keeps.Irreplaceable(t.Context(), tc.A, []posts.Key{lost.Posts()[0].Key(), private.Posts()[0].Key()}))(t)
		check.Equal(t, catalogtest.FileNames(files), []string{"Lost.mkv", ""})
	})
}
