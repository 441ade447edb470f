package store_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestChildWaitsForNFO(t *testing.T) { catalogtest.Run(t, testChildWaitsForNFO) }

func testChildWaitsForNFO(t *testing.T, tc *catalogtest.Catalog) {
	ids := tc.AddPaths(t, tc.A, "Kids/Night (1979).mkv", "Kids/Night (1979).nfo", "Kids/Tide (2001).mkv", "Kids/Tide (2001).nfo", "Kids/Oak (2005).mkv")
	child := tc.NewProfile(t, tc.A, new(6), ids["Kids"])
	wantAfter := func(failure error, want ...string) {
		t.Helper()
		read := func(_ context.Context, f teleplay.File) ([]byte, error) {
			if f.Name == "Night (1979).nfo" {
				return []byte("<movie><title>Night</title><mpaa>NC-17</mpaa></movie>"), failure
			}
			return []byte("<movie><title>Tide</title></movie>"), failure
		}
		for range 3 {
			_, _, err := details.New(details.Options{Catalog: tc.WorkDetails, ReadFile: read}).Step(t.Context())
			check.OK(t, err)
		}
		check.Equal(t, tc.Listed(t, child, teleplay.FileQuery{Kind: teleplay.Video}), want)
	}
	check.Equal(t, tc.Listed(t, child, teleplay.FileQuery{}), []string{"Oak (2005).mkv"})
	wantAfter(errors.New("Telegram does not answer"), "Oak (2005).mkv")
	tc.Clock.Advance(time.Hour)
	wantAfter(nil, "Oak (2005).mkv", "Tide (2001).mkv")
}

func TestChildWaitsForLookup(t *testing.T) { catalogtest.Run(t, testChildWaitsForLookup) }

func testChildWaitsForLookup(t *testing.T, tc *catalogtest.Catalog) {
	ids := tc.AddPaths(t, tc.A, "Kids/Films/Fog (2018).mkv", "Kids/Films/Tide (2001).mkv", "Kids/Elm.2006.1080p.BluRay.mkv", "Kids/Oak (2005).mkv")
	child := tc.NewProfile(t, tc.A, new(6), ids["Kids"])
	check.OK(t, tc.Lookups.SetConsent(t.Context(), tc.A, lookup.Consent{Releases: true, Folders: []int32{ids["Kids/Films"]}}))
	check.Equal(t, len(tc.Listed(t, child, teleplay.FileQuery{})), 4)
	check.OK(t, tc.Lookups.SetSettings(t.Context(), catalogtest.LookupsOn))
	check.Equal(t, tc.Listed(t, child, teleplay.FileQuery{}), []string{"Oak (2005).mkv"})
	catalogtest.LookUp(t, tc.DB, &lookuptest.Fake{
		TMDB: []lookuptest.Entry{{ID: 1, Title: "Tide", Year: 2001, Ratings: map[string]string{"US": "PG-13"}}, {ID: 2, Title: "Fog", Year: 2018}},
	})
	check.Equal(t, tc.Listed(t, child, teleplay.FileQuery{}), []string{"Elm.2006.1080p.BluRay.mkv", "Fog (2018).mkv", "Oak (2005).mkv"})
}

func TestChildWaitsForNFODuringImport(t *testing.T) {
	catalogtest.Run(t, testChildWaitsForNFODuringImport)
}

func testChildWaitsForNFODuringImport(t *testing.T, tc *catalogtest.Catalog) {
	ids := tc.AddPaths(t, tc.A, "Kids/Night (1979).mkv", "Kids/Oak (2005).mkv")
	child, raw := tc.NewProfile(t, tc.A, new(6), ids["Kids"]), tc.OpenRaw(t)
	nfo := tc.NextUpload(tc.A, "Night (1979).nfo")
	nfo.File.Folder, nfo.File.Kind, nfo.File.MIME, nfo.File.Duration = ids["Kids"], teleplay.Document, "", 0
	// Two full batches of folders make Regroup work in bulk.
	check.Must(raw.ExecContext(t.Context(), `WITH RECURSIVE n (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM n WHERE id < 400)
		INSERT INTO changed_folders (user_id, folder_id) SELECT u.id, n.id FROM n, users u WHERE u.id = $1`, tc.B))(t)

	var seen []string
	db := tc.WorkLists.DB
	db.Now = func() time.Time { // each transaction reads the clock when it begins
		var left int
		check.OK(t, raw.QueryRowContext(t.Context(), `SELECT count(*) FROM changed_folders`).Scan(&left))
		if left == 0 {
			db.Now = tc.Clock.Now
			check.Must(tc.AddFile(t.Context(), nfo))(t)
			seen = tc.Listed(t, child, teleplay.FileQuery{})
		}
		return tc.Clock.Now()
	}
	check.OK(t, tc.Regroup(t.Context()))
	check.Equal(t, seen, []string{"Oak (2005).mkv"})
}

func TestChildSearchesFolderNames(t *testing.T) { catalogtest.Run(t, testChildSearchesFolderNames) }

func testChildSearchesFolderNames(t *testing.T, tc *catalogtest.Catalog) {
	ids := tc.AddPaths(t, tc.A, "Secret/Kids/Trees/Oak.mkv", "Secret/Kids/Tide.mkv", "Secret/Trees/Elm.mkv")
	child := tc.NewProfile(t, tc.A, nil, ids["Secret/Kids"])
	check.Equal(t, tc.Listed(t, child, teleplay.FileQuery{Search: "trees"}), []string{"Oak.mkv"})
	check.Equal(t, tc.Listed(t, child, teleplay.FileQuery{Search: "kids"}), []string{"Oak.mkv", "Tide.mkv"})
	check.Equal(t, len(tc.Listed(t, child, teleplay.FileQuery{Search: "secret"})), 0)

	tc.ChangeProfile(t, tc.A, child, teleplay.ProfileChange{Folders: &[]int32{ids["Secret/Trees"]}})
	check.Equal(t, tc.Listed(t, child, teleplay.FileQuery{Search: "trees"}), []string{"Elm.mkv"})
	check.Equal(t, tc.Listed(t, tc.NewProfile(t, tc.A, nil, ids["Secret/Kids"]), teleplay.FileQuery{Search: "trees"}), []string{"Oak.mkv"})
}
