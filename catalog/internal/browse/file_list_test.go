package browse_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"pgregory.net/rapid"
)

func TestList(t *testing.T) { catalogtest.Run(t, testList) }

func testList(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	series := tc.NewFolder(t, tc.A, "Series", 0)
	for i, name := range []string{"Folge 10", "Folge 9", "folge 009b", "Straße", "100%_\\", "Éclair"} {
		u := tc.NextUpload(tc.A, name)
		u.File.Size, u.File.Duration = []int64{3, 5, 0, 4 << 30, 1, 2}[i], float64(10-i)
		if i < 3 {
			u.File.Folder = series
		} else {
			u.File.Kind = teleplay.Audio
		}
		f := check.Must(tc.AddFile(ctx, u))(t)
		if i%2 == 0 {
			tc.Clock.Advance(time.Second)
			check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 1}))(t)
		}
	}
	tc.NewFile(t, tc.B, "Folge of another", 0)
	check.OK(t, tc.TrashFile(ctx, tc.A, tc.NewFile(t, tc.A, "Folge in the trash", 0).ID))

	for _, c := range []struct {
		name  string
		query teleplay.FileQuery
		want  []string
		total int
	}{
		{"default values", teleplay.FileQuery{}, []string{"Éclair", "100%_\\", "Straße", "folge 009b", "Folge 9", "Folge 10"}, 6},
		{"oldest", teleplay.FileQuery{Sort: "created_at", Asc: true, PerPage: 2}, []string{"Folge 10", "Folge 9"}, 6},
		{"page 2", teleplay.FileQuery{Asc: true, PerPage: 4, Page: 2}, []string{"100%_\\", "Éclair"}, 6},
		{"page 9", teleplay.FileQuery{PerPage: 100, Page: 9}, nil, 6},
		{"natural order", teleplay.FileQuery{Sort: "name", Asc: true}, []string{"100%_\\", "Éclair", "Folge 9", "folge 009b", "Folge 10", "Straße"}, 6},
		{"size", teleplay.FileQuery{Sort: "size", PerPage: 3}, []string{"Straße", "Folge 9", "Folge 10"}, 6},
		{"duration", teleplay.FileQuery{Sort: "duration", Asc: true, PerPage: 2}, []string{"Éclair", "100%_\\"}, 6},
		{"watched", teleplay.FileQuery{Sort: "watched_at", PerPage: 3}, []string{"100%_\\", "folge 009b", "Folge 10"}, 6},
		{"kind", teleplay.FileQuery{Kind: teleplay.Video, Sort: "name"}, []string{"Folge 10", "folge 009b", "Folge 9"}, 3},
		{"folder", teleplay.FileQuery{Folder: &series, Sort: "name", Asc: true}, []string{"Folge 9", "folge 009b", "Folge 10"}, 3},
		{"root", teleplay.FileQuery{Folder: new(int32(0)), Sort: "name", Asc: true}, []string{"100%_\\", "Éclair", "Straße"}, 3},
		{"search ignores case", teleplay.FileQuery{Search: "STRASSE"}, []string{"Straße"}, 1},
		{"search ignores the encoding of accents", teleplay.FileQuery{Search: "e\u0301CLAIR"}, []string{"Éclair"}, 1},
		{"percent sign", teleplay.FileQuery{Search: "100%"}, []string{"100%_\\"}, 1},
		{"only punctuation", teleplay.FileQuery{Search: "%_\\"}, nil, 0},
		{"part of a name", teleplay.FileQuery{Search: "OLGE", Folder: &series, PerPage: 1}, []string{"folge 009b"}, 3},
		{"quote", teleplay.FileQuery{Search: "' OR 1=1 --"}, nil, 0},
	} {
		l, err := tc.Files(ctx, tc.A, c.query)
		if err != nil {
			t.Fatal(c.name, err)
		}
		if got := catalogtest.FileNames(l.Files); !slices.Equal(got, c.want) || l.Total != c.total {
			t.Errorf("%s: the page has the files %q, and the whole list has %d files; want %q and %d", c.name, got, l.Total, c.want, c.total)
		}
		c.query.IDsOnly = true
		ids := check.Must(tc.Files(ctx, tc.A, c.query))(t)
		if len(ids.IDs) != c.total || ids.Total != c.total || ids.Files != nil {
			t.Errorf("%s: with IDsOnly, want only the ids of all matching files, got the ids %v and the total %d", c.name, ids.IDs, ids.Total)
		}
		if c.query.Page == 0 && len(l.Files) > 0 && l.Files[0].ID != ids.IDs[0] {
			t.Errorf("%s: the list of ids begins with another file than the list of files", c.name)
		}
	}
	l := check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{}))(t)
	if l.Page != 1 || l.PerPage != 20 || l.NextCursor != "" {
		t.Errorf("the list has the page number %d, the page size %d and the cursor %q; want 1, 20 and no cursor", l.Page, l.PerPage, l.NextCursor)
	}
}

func TestListInvalid(t *testing.T) { catalogtest.Run(t, testListInvalid) }

func testListInvalid(t *testing.T, tc *catalogtest.Catalog) {
	for _, q := range []teleplay.FileQuery{
		{Sort: "id"}, {Page: -1}, {Page: 1 << 40}, {PerPage: -1}, {PerPage: 101},
		{Cursor: "garbage!"}, {Cursor: "e30"}, {Cursor: "eyJzIjoibmFtZSIsIm4iOjF9"}, {Cursor: "eyJzIjoic2l6ZSJ9"},
		{Search: fmt.Sprintf("%300d", 1)},
	} {
		_, err := tc.Files(t.Context(), tc.A, q)
		check.Error(t, err, teleplay.ErrInvalid, "")
	}
	_, err := tc.Files(t.Context(), tc.A, teleplay.FileQuery{Folder: new(int32(77))})
	check.Error(t, err, teleplay.ErrNotFound, "")
}

// Reading a user's list of files page by page with cursors returns each file exactly once and in
// order, even if other files are added or deleted in between. A file that is added meanwhile may be
// missing.
func TestCursor(t *testing.T) { catalogtest.Run(t, testCursor) }

func testCursor(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	telegram := int64(2000)
	rapid.Check(t, func(rt *rapid.T) {
		telegram++
		user := tc.NewUser(t, telegram) // each run of the check needs an empty library, so it uses a new user
		add := func() int32 {
			u := tc.NextUpload(user, rapid.SampledFrom([]string{"a", "A", "b 2", "b 10", "b 02", "\u0301"}).Draw(rt, "name"))
			u.File.Size = rapid.Int64Range(0, 2).Draw(rt, "size")
			u.File.Duration = float64(rapid.IntRange(0, 2).Draw(rt, "duration")) / 3
			if rapid.Bool().Draw(rt, "same moment") {
				tc.Clock.Advance(-time.Second)
			}
			return check.Must(tc.AddFile(ctx, u))(t).ID
		}
		stay := map[int32]bool{}
		for range rapid.IntRange(0, 8).Draw(rt, "files") {
			stay[add()] = true
		}
		q := teleplay.FileQuery{
			Sort:    rapid.SampledFrom([]string{"created_at", "name", "size", "duration", "watched_at"}).Draw(rt, "sort"),
			Asc:     rapid.Bool().Draw(rt, "asc"),
			PerPage: rapid.IntRange(1, 5).Draw(rt, "per page"),
		}
		all := check.Must(tc.Files(ctx, user, teleplay.FileQuery{Sort: q.Sort, Asc: q.Asc, IDsOnly: true}))(t).IDs
		var walked []int32
		for {
			l := check.Must(tc.Files(ctx, user, q))(t)
			for _, f := range l.Files {
				walked = append(walked, f.ID)
			}
			if q.Cursor = l.NextCursor; q.Cursor == "" {
				break
			}
			if len(walked) < 16 && rapid.Bool().Draw(rt, "insert") {
				add()
			}
			if rapid.Bool().Draw(rt, "remove the cursor's row") {
				id := walked[len(walked)-1]
				check.OK(t, tc.PurgeFile(ctx, user, id))
				delete(stay, id)
				walked = walked[:len(walked)-1]
			}
		}
		keep := func(id int32) bool { return !stay[id] }
		got, want := slices.DeleteFunc(walked, keep), slices.DeleteFunc(all, keep)
		if !slices.Equal(got, want) {
			rt.Fatalf("the pages together contain the files %v, want %v in this order", got, want)
		}
	})
}
