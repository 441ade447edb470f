package catalog_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// The release 19e464d5 stores a favourite series or album of Jellyfin's apps as a mark on its first file.
func testFavoritesOfJellyfinApps(t *testing.T, tc *testCatalog) {
	ctx, raw, profile := t.Context(), tc.openRaw(t), tc.profile(t, tc.a, nil)
	tc.appLogin(t, tc.a, profile, "tv")
	tc.addPaths(t, tc.a, "Kite S00E01.mkv", "Kite S01E02.mkv", "Frost S01E01.mkv", "Music/Band/Dawn/02 Rain.mp3", "Music/Band/Dusk/01 Fog.mp3")
	var marked []lists.Ref
	var files []teleplay.File
	for name := range strings.SplitSeq("Kite S01E01.mkv|Music/Band/Dawn/01 Wind.mp3|Frost S01E02.mkv|Music/Band/Dusk/02 Dew.mp3|Beach.jpg", "|") {
		f := tc.addAt(t, tc.a, name)
		files, marked = append(files, f), append(marked, lists.Ref{File: f.ID})
		for _, user := range []int32{tc.a, profile} {
			ok(t, tc.MarkFiles(ctx, user, []int32{f.ID}, teleplay.Marks{Favorite: new(true)}))
		}
	}
	added := tc.workRefs(t, files[:2]...)
	execute(t, raw, `DELETE FROM goose_db_version WHERE version_id = 58`)
	must(must(migrations.NewProvider(must(sqldb.DialectOf(tc.url))(t).Goose(), raw))(t).Up(ctx))(t)
	equal(t, must(tc.Parts().Lists.Refs(ctx, tc.a, lists.Favorites))(t), marked) // the person has no such app
	equal(t, must(tc.Parts().Lists.Refs(ctx, profile, lists.Favorites))(t), append(marked, added...))
}
