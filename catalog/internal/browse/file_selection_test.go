package browse_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Each person has own marks, also on shared files, and gets events for them.
func TestMarks(t *testing.T) { catalogtest.Run(t, testMarks) }

func testMarks(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	top := tc.NewFolder(t, tc.A, "Kite", 0)
	tc.Share(t, tc.A, top, teleplay.Share{})
	var ids []int32
	for _, n := range []int{3, 1, 4, 2, 5} {
		ids = append(ids, tc.NewFile(t, tc.A, fmt.Sprintf("Kite S01E0%d.mkv", n), top).ID)
	}
	private, rev := tc.NewFile(t, tc.A, "private", 0).ID, tc.RevOf(t, tc.B)
	both := teleplay.Marks{Favorite: new(true), Watched: new(true)}
	for range 2 {
		check.OK(t, tc.MarkFiles(ctx, tc.B, append(ids[:4:4], private, 77), both))
		check.Equal(t, len(tc.EventsSince(t, tc.B, rev)), 8)
	}
	check.Equal(t, len(tc.Listed(t, tc.B, teleplay.FileQuery{Marks: both})), 4)
	open := check.Must(tc.Files(ctx, tc.B, teleplay.FileQuery{Marks: teleplay.Marks{Watched: new(false)}, Sort: "watched_at", WithoutTotal: true}))(t)
	check.Equal(t, []any{catalogtest.FileNames(open.Files), open.Total}, []any{[]string{"Kite S01E05.mkv"}, 0})
	check.Equal(t, catalogtest.FileNames(check.Must(tc.NextUp(ctx, tc.B, 9))(t)), []string{"Kite S01E05.mkv"})
	owners := check.Must(tc.File(ctx, tc.A, ids[0]))(t)
	check.Equal(t, []bool{owners.Favorite, owners.Progress != nil}, []bool{false, false})
	check.OK(t, tc.MarkFiles(ctx, tc.B, ids[:1], teleplay.Marks{Watched: new(false)}))
	f := check.Must(tc.File(ctx, tc.B, ids[0]))(t)
	check.Equal(t, []bool{f.Favorite, f.Progress != nil}, []bool{true, false})
	check.Equal(t, check.Must(tc.ChangeFile(ctx, tc.B, ids[0], teleplay.FileChange{Favorite: new(false)}))(t).Favorite, false)
}

// Each filter, with and without a search, selects the same files in the same order as leaving them out of
// the whole list, by pages, by cursors and as ids. The files have two owners.
func TestFilters(t *testing.T) { catalogtest.Run(t, testFilters) }

func testFilters(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	own, top := tc.NewFolder(t, tc.B, "Own", 0), tc.NewFolder(t, tc.A, "Top", 0)
	below := tc.NewFolder(t, tc.A, "Below", top)
	tc.Share(t, tc.A, top, teleplay.Share{Member: tc.B})
	tc.NewFile(t, tc.A, "x private.mkv", 0)
	var all []teleplay.File
	for i, name := range []string{"x a.mkv", "x b.mkv", "x c.mkv", "x a.srt", "x b.en.srt", "x lone.srt",
		"x Kite S01E01.mkv", "x Kite S01E02.mkv", "d.mkv", "x e.mkv", "x Kite S01E03.mkv", "x f.mkv"} {
		u := tc.NextUpload([]int32{tc.B, tc.A, tc.A}[i%3], name)
		u.File.Folder, u.File.Size, u.File.Duration = []int32{own, top, below}[i%3], int64(i%5), float64(i%4)
		if strings.HasSuffix(name, ".srt") {
			u.File.Kind = teleplay.Document
		}
		id := check.Must(tc.AddFile(ctx, u))(t).ID
		check.OK(t, tc.MarkFiles(ctx, tc.B, []int32{id}, teleplay.Marks{Favorite: new(i%2 == 0), Watched: new(i%4 < 2)}))
		all = append(all, check.Must(tc.File(ctx, tc.B, id))(t))
	}
	type filter struct {
		q    teleplay.FileQuery
		keep func(teleplay.File) bool
	}
	isEpisode := func(f teleplay.File) bool { return strings.Contains(f.Name, "Kite") }
	filters := []filter{
		{teleplay.FileQuery{Folder: new(int32), Recursive: true}, func(teleplay.File) bool { return true }},
		{teleplay.FileQuery{Folder: &top, Recursive: true, Kind: teleplay.Video},
			func(f teleplay.File) bool { return f.User == tc.A && f.Kind == teleplay.Video }},
		{teleplay.FileQuery{Marks: teleplay.Marks{Favorite: new(true), Watched: new(true)}},
			func(f teleplay.File) bool { return f.Favorite && f.Progress != nil }},
		{teleplay.FileQuery{Marks: teleplay.Marks{Favorite: new(false), Watched: new(false)}},
			func(f teleplay.File) bool { return !f.Favorite && f.Progress == nil }},
		{teleplay.FileQuery{Folder: &top, Marks: teleplay.Marks{Watched: new(false)}},
			func(f teleplay.File) bool { return f.Folder == top && f.Progress == nil }},
		{teleplay.FileQuery{MinSize: 1, MaxSize: new(int64(3)), HideSubtitles: true},
			func(f teleplay.File) bool { return f.Size >= 1 && f.Size <= 3 && f.Name != "x a.srt" }},
		// a series has one owner, and a lone episode is none,
		{teleplay.FileQuery{HideEpisodes: true}, func(f teleplay.File) bool { return !isEpisode(f) || f.User == tc.B }},
		{teleplay.FileQuery{Folder: &top, HideEpisodes: true, HideSubtitles: true}, func(f teleplay.File) bool { return f.Name == "x b.mkv" }},
		{teleplay.FileQuery{Folder: &own, HideEpisodes: true}, func(f teleplay.File) bool { return f.Folder == own }},
	}
	sorts := map[string]func(teleplay.File) string{
		"created_at": func(f teleplay.File) string { return f.Created.Format(time.RFC3339) },
		"name":       func(f teleplay.File) string { return strings.ToLower(strings.Replace(f.Name, ".en.", ".z", 1)) },
		"size":       func(f teleplay.File) string { return fmt.Sprint(f.Size, f.ID) },
		"duration":   func(f teleplay.File) string { return fmt.Sprint(f.Duration, f.ID) },
		"watched_at": func(f teleplay.File) string {
			if f.Progress == nil {
				return fmt.Sprint(0, f.ID)
			}
			return f.Progress.Updated.Format(time.RFC3339)
		},
	}
	for i, c := range filters {
		for sort, key := range sorts {
			for _, search := range []string{"", "x"} {
				q := c.q
				q.Sort, q.Asc, q.Search, q.PerPage = sort, i%2 == 1, search, 4
				files := slices.DeleteFunc(slices.Clone(all), func(f teleplay.File) bool { return !c.keep(f) || !strings.HasPrefix(f.Name, search) })
				if slices.SortFunc(files, func(a, b teleplay.File) int { return strings.Compare(key(a), key(b)) }); !q.Asc {
					slices.Reverse(files)
				}
				checkList(t, tc, q, files)
			}
		}
	}
}

// checkList checks that a query of user b returns these files by pages, by cursors and as ids.
func checkList(t *testing.T, tc *catalogtest.Catalog, q teleplay.FileQuery, files []teleplay.File) {
	t.Helper()
	var want, byPage, byCursor []int32
	for _, f := range files {
		want = append(want, f.ID)
	}
	read := func(q teleplay.FileQuery, into *[]int32) teleplay.FileList {
		l := check.Must(tc.Files(t.Context(), tc.B, q))(t)
		for _, f := range l.Files {
			*into = append(*into, f.ID)
		}
		return l
	}
	paged, continued, onlyIDs := q, q, q
	for paged.Page = 1; paged.Page == 1 || continued.Cursor != ""; paged.Page++ {
		read(paged, &byPage)
		continued.Cursor = read(continued, &byCursor).NextCursor
	}
	onlyIDs.IDsOnly = true
	if l := read(onlyIDs, nil); !slices.Equal(byPage, want) || !slices.Equal(byCursor, want) || !slices.Equal(l.IDs, want) || l.Total != len(want) {
		t.Errorf("the query %+v returns %v by pages, %v by cursors, %v as ids and the total %d; want %v", q, byPage, byCursor, l.IDs, l.Total, want)
	}
}
