package catalog_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// The release 19e464d5 stores a favourite series or album of Jellyfin's apps as a mark on its first file.
func TestFavoritesOfJellyfinApps(t *testing.T) { catalogtest.Run(t, testFavoritesOfJellyfinApps) }

func testFavoritesOfJellyfinApps(t *testing.T, tc *catalogtest.Catalog) {
	ctx, raw, profile := t.Context(), tc.OpenRaw(t), tc.NewProfile(t, tc.A, nil)
	tc.AppLogin(t, tc.A, profile, "tv")
	tc.AddPaths(t, tc.A, "Kite S00E01.mkv", "Kite S01E02.mkv", "Frost S01E01.mkv", "Music/Band/Dawn/02 Rain.mp3", "Music/Band/Dusk/01 Fog.mp3")
	var marked []lists.Ref
	var files []teleplay.File
	for name := range strings.SplitSeq("Kite S01E01.mkv|Music/Band/Dawn/01 Wind.mp3|Frost S01E02.mkv|Music/Band/Dusk/02 Dew.mp3|Beach.jpg", "|") {
		f := tc.AddAt(t, tc.A, name)
		files, marked = append(files, f), append(marked, lists.Ref{File: f.ID})
		for _, user := range []int32{tc.A, profile} {
			check.OK(t, tc.MarkFiles(ctx, user, []int32{f.ID}, teleplay.Marks{Favorite: new(true)}))
		}
	}
	added := tc.WorkRefs(t, files[:2]...)
	catalogtest.Exec(t, raw, `DELETE FROM goose_db_version WHERE version_id = 58`)
	check.Must(check.Must(migrations.NewProvider(check.Must(sqldb.DialectOf(tc.URL))(t).Goose(), raw))(t).Up(ctx))(t)
	check.Equal(t, check.Must(tc.Lists.Refs(ctx, tc.A, lists.Favorites))(t), marked) // the person has no such app
	check.Equal(t, check.Must(tc.Lists.Refs(ctx, profile, lists.Favorites))(t), append(marked, added...))
}
