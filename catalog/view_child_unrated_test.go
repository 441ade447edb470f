package catalog_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func testChildWaitsForNFO(t *testing.T, tc *testCatalog) {
	ids := tc.addPaths(t, tc.a, "Kids/Night (1979).mkv", "Kids/Night (1979).nfo", "Kids/Tide (2001).mkv", "Kids/Tide (2001).nfo", "Kids/Oak (2005).mkv")
	child := tc.profile(t, tc.a, new(6), ids["Kids"])
	wantAfter := func(failure error, want ...string) {
		t.Helper()
		read := func(_ context.Context, f teleplay.File) ([]byte, error) {
			if f.Name == "Night (1979).nfo" {
				return []byte("<movie><title>Night</title><mpaa>NC-17</mpaa></movie>"), failure
			}
			return []byte("<movie><title>Tide</title></movie>"), failure
		}
		for range 3 {
			_, _, err := details.New(details.Options{Catalog: tc.Works().Details(), ReadFile: read}).Step(t.Context())
			ok(t, err)
		}
		equal(t, tc.listed(t, child, teleplay.FileQuery{Kind: teleplay.Video}), want)
	}
	equal(t, tc.listed(t, child, teleplay.FileQuery{}), []string{"Oak (2005).mkv"})
	wantAfter(errors.New("Telegram does not answer"), "Oak (2005).mkv")
	tc.clock.advance(time.Hour)
	wantAfter(nil, "Oak (2005).mkv", "Tide (2001).mkv")
}

func testChildWaitsForLookup(t *testing.T, tc *testCatalog) {
	ids := tc.addPaths(t, tc.a, "Kids/Films/Fog (2018).mkv", "Kids/Films/Tide (2001).mkv", "Kids/Elm.2006.1080p.BluRay.mkv", "Kids/Oak (2005).mkv")
	child := tc.profile(t, tc.a, new(6), ids["Kids"])
	ok(t, tc.Works().Lookups().SetConsent(t.Context(), tc.a, lookup.Consent{Releases: true, Folders: []int32{ids["Kids/Films"]}}))
	equal(t, len(tc.listed(t, child, teleplay.FileQuery{})), 4)
	ok(t, tc.Works().Lookups().SetSettings(t.Context(), lookupsOn))
	equal(t, tc.listed(t, child, teleplay.FileQuery{}), []string{"Oak (2005).mkv"})
	lookUp(t, tc.DB, &lookuptest.Fake{TMDB: []lookuptest.Entry{{ID: 1, Title: "Tide", Year: 2001, Ratings: map[string]string{"US": "PG-13"}}, {ID: 2, Title: "Fog", Year: 2018}}})
	equal(t, tc.listed(t, child, teleplay.FileQuery{}), []string{"Elm.2006.1080p.BluRay.mkv", "Fog (2018).mkv", "Oak (2005).mkv"})
}

func testChildWaitsForNFODuringImport(t *testing.T, tc *testCatalog) {
	ids := tc.addPaths(t, tc.a, "Kids/Night (1979).mkv", "Kids/Oak (2005).mkv")
	child, raw := tc.profile(t, tc.a, new(6), ids["Kids"]), tc.openRaw(t)
	nfo := tc.upload(tc.a, "Night (1979).nfo")
	nfo.File.Folder, nfo.File.Kind, nfo.File.MIME, nfo.File.Duration = ids["Kids"], teleplay.Document, "", 0
	// Two full batches of folders make Regroup work in bulk.
	must(raw.ExecContext(t.Context(), `WITH RECURSIVE n (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM n WHERE id < 400)
		INSERT INTO changed_folders (user_id, folder_id) SELECT u.id, n.id FROM n, users u WHERE u.id = $1`, tc.b))(t)

	var seen []string
	db := tc.Parts().WorkLists.DB
	db.Now = func() time.Time { // each transaction reads the clock when it begins
		var left int
		ok(t, raw.QueryRowContext(t.Context(), `SELECT count(*) FROM changed_folders`).Scan(&left))
		if left == 0 {
			db.Now = tc.clock.Now
			must(tc.AddFile(t.Context(), nfo))(t)
			seen = tc.listed(t, child, teleplay.FileQuery{})
		}
		return tc.clock.Now()
	}
	ok(t, tc.Works().Regroup(t.Context()))
	equal(t, seen, []string{"Oak (2005).mkv"})
}

func testChildSearchesFolderNames(t *testing.T, tc *testCatalog) {
	ids := tc.addPaths(t, tc.a, "Secret/Kids/Trees/Oak.mkv", "Secret/Kids/Tide.mkv", "Secret/Trees/Elm.mkv")
	child := tc.profile(t, tc.a, nil, ids["Secret/Kids"])
	equal(t, tc.listed(t, child, teleplay.FileQuery{Search: "trees"}), []string{"Oak.mkv"})
	equal(t, tc.listed(t, child, teleplay.FileQuery{Search: "kids"}), []string{"Oak.mkv", "Tide.mkv"})
	equal(t, len(tc.listed(t, child, teleplay.FileQuery{Search: "secret"})), 0)

	tc.changeProfile(t, tc.a, child, teleplay.ProfileChange{Folders: &[]int32{ids["Secret/Trees"]}})
	equal(t, tc.listed(t, child, teleplay.FileQuery{Search: "trees"}), []string{"Elm.mkv"})
	equal(t, tc.listed(t, tc.profile(t, tc.a, nil, ids["Secret/Kids"]), teleplay.FileQuery{Search: "trees"}), []string{"Oak.mkv"})
}
