package catalog_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

func TestSectionsOfWorks(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){"orders": testSectionsInOrders, "hidden works": testSectionsOfHiddenWorks})
}

// sections returns the label and the titles of each section. It checks that offsets and cursors give the same list.
func (tc *testCatalog) sections(t *testing.T, user int32, q works.Query) string {
	t.Helper()
	q.Limit = 2
	byCursor := tc.listedWorks(t, user, q)
	q.Sections = true
	page := must(tc.WorkLists().List(t.Context(), user, q))(t)
	equal(t, page.Total, len(byCursor))
	var texts, byOffset []string
	for _, s := range page.Sections {
		q.Sections, q.Offset, q.Limit = false, s.Offset, s.Count
		for _, w := range must(tc.WorkLists().List(t.Context(), user, q))(t).Works {
			byOffset = append(byOffset, w.Title)
		}
		texts = append(texts, s.Label+": "+strings.Join(byOffset[s.Offset:], ", "))
	}
	equal(t, byOffset, byCursor)
	return strings.Join(texts, "; ")
}

func testSectionsInOrders(t *testing.T, tc *testCatalog) {
	ctx, raw := t.Context(), tc.openRaw(t)
	own := tc.addPaths(t, tc.a, "The Moon (2001).mkv", "Ärger (1999) cd1.mkv", "Ärger (1999) cd2.mkv", "Kite S01E01.mkv", "Kite S01E02.mkv", "Море (2001).mkv")
	other := tc.addPaths(t, tc.b, "Shared/Mist (2005).mkv")
	tc.share(t, tc.b, other["Shared"], teleplay.Share{})
	tc.watchUntil(t, tc.a, own["The Moon (2001).mkv"], 7200)
	tc.watchUntil(t, tc.a, own["Kite S01E01.mkv"], 7200)
	for file, rating := range map[int32]float64{own["Море (2001).mkv"]: 7.9, other["Shared/Mist (2005).mkv"]: 7.5, own["Kite S01E01.mkv"]: 9} {
		execute(t, raw, `UPDATE works SET audience_rating = $2 WHERE id = (SELECT work_id FROM files WHERE id = $1)`, file, rating)
	}
	for want, q := range map[string]works.Query{
		"A: Ärger; K: Kite; M: Mist, The Moon; М: Море":         {},
		"A: Ärger; K: Kite; M: Mist; М: Море":                   {Unwatched: true},
		"M: The Moon; М: Море":                                  {YearFrom: 2001, YearTo: 2001},
		"2005: Mist; 2001: The Moon, Море; 1999: Ärger; : Kite": {Sort: "year"},
		"9: Kite; 7.5: Море, Mist; : Ärger, The Moon":           {Sort: "rating"},
		"240: Ärger; 120: Kite, Mist, The Moon, Море":           {Sort: "length"},
		"": {Kind: teleplay.WorkAlbum},
	} {
		equal(t, tc.sections(t, tc.a, q), want)
	}
	added := must(tc.File(ctx, tc.b, other["Shared/Mist (2005).mkv"]))(t).Created.UTC()
	equal(t, tc.sections(t, tc.b, works.Query{Sort: "added"}), fmt.Sprintf("%d-%02d: Mist", added.Year(), added.Month()))

	execute(t, raw, `UPDATE files SET duration = 9100 WHERE id = $1`, own["Море (2001).mkv"])
	equal(t, tc.sections(t, tc.a, works.Query{Sort: "length"}), "240: Ärger; 150: Море; 120: Kite, Mist, The Moon")

	ranked := must(tc.WorkLists().List(ctx, tc.a, works.Query{Search: "moon", Sections: true}))(t)
	equal(t, []int{ranked.Total, len(ranked.Sections)}, []int{1, 0})
	equal(t, len(tc.listedWorks(t, tc.a, works.Query{Offset: 99})), 0)
	cursor := must(tc.WorkLists().List(ctx, tc.a, works.Query{Offset: 2, Limit: 1}))(t).NextCursor
	equal(t, tc.listedWorks(t, tc.a, works.Query{Cursor: cursor}), []string{"The Moon", "Море"})
	for _, q := range []works.Query{{Offset: -1}, {Offset: 1, Cursor: cursor}, {Sections: true, Cursor: cursor}} {
		_, err := tc.WorkLists().List(ctx, tc.a, q)
		wantErr(t, err, teleplay.ErrInvalid, "")
	}
}

func testSectionsOfHiddenWorks(t *testing.T, tc *testCatalog) {
	n := &childLibrary{testCatalog: tc, t: t, files: map[string]teleplay.File{}, texts: map[int32]string{}}
	kids, raw := n.folderAt(tc.a, "Kids"), tc.openRaw(t)
	child := tc.profile(t, tc.a, new(8), kids)
	tc.share(t, tc.a, kids, teleplay.Share{})
	n.add("Kids/Bear (2001).mkv", "Kids/Axe (1980).mkv", "Kids/Axe (1980).nfo=R", "Own/Beast (1990).mkv", "Own/Beast (1990).nfo=R")
	execute(t, raw, `UPDATE files SET duration = CASE WHEN folder_id = $1 THEN 3600 ELSE 7200 END`, kids)
	n.work()
	equal(t, tc.sections(t, tc.a, works.Query{}), "A: Axe; B: Bear, Beast")
	equal(t, tc.sections(t, tc.b, works.Query{}), "A: Axe; B: Bear")
	for order, want := range map[string]string{"title": "B: Bear", "year": "2001: Bear", "length": "60: Bear", "rating": ": Bear"} {
		equal(t, tc.sections(t, child, works.Query{Sort: order}), want)
	}

	// A member who adds a file with the name of a hidden film learns neither its rating nor its length.
	n.addFrom(tc.b, tc.a, "Kids/Beast (1990).mkv")
	execute(t, raw, `UPDATE files SET duration = 3600 WHERE folder_id = $1`, kids)
	n.work()
	execute(t, raw, `UPDATE works SET audience_rating = 8 WHERE title = 'Beast'`)
	equal(t, tc.sections(t, tc.a, works.Query{Sort: "rating"}), "8: Beast; : Axe, Bear")
	equal(t, tc.sections(t, tc.b, works.Query{Sort: "rating"}), ": Axe, Bear, Beast")
	equal(t, tc.sections(t, tc.a, works.Query{Sort: "length"}), "120: Beast; 60: Axe, Bear")
	equal(t, tc.sections(t, tc.b, works.Query{Sort: "length"}), "60: Axe, Bear, Beast")

	// An episode that is hidden from the child does not count for the length of its series.
	n.add("Kids/Kite/Kite S01E01.mkv", "Own/Kite/Kite S01E02.mkv")
	execute(t, raw, `UPDATE files SET duration = CASE WHEN file_name = 'Kite S01E01.mkv' THEN 1800 ELSE 5400 END WHERE role = 'episode'`)
	n.work()
	equal(t, tc.sections(t, tc.a, works.Query{Kind: teleplay.WorkSeries, Sort: "length"}), "60: Kite")
	equal(t, tc.sections(t, child, works.Query{Kind: teleplay.WorkSeries, Sort: "length"}), "30: Kite")

	ok(t, tc.SetShares(t.Context(), tc.a, kids, nil))
	equal(t, tc.sections(t, tc.b, works.Query{}), "")
}
