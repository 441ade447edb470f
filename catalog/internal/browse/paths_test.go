package browse_test

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// walk returns the paths of all files below a folder, and checks that each of them leads to its file.
func walk(t *testing.T, tc *catalogtest.Catalog, user int32, folder ...string) (files []string) {
	t.Helper()
	for _, e := range check.Must(tc.Paths.List(t.Context(), user, folder))(t)[1:] {
		p := append(slices.Clone(folder), e.Name)
		found := check.Must(tc.Paths.Find(t.Context(), user, p))(t)
		if check.Equal(t, found, e); e.Folder != nil {
			files = append(files, walk(t, tc, user, p...)...)
		} else {
			files = append(files, strings.Join(p, "/"))
		}
	}
	slices.Sort(files)
	return files
}

// fileAt returns the id of the file at a path, or 0.
func fileAt(t *testing.T, tc *catalogtest.Catalog, user int32, p string) int32 {
	t.Helper()
	e, err := tc.Paths.Find(t.Context(), user, strings.Split(p, "/"))
	if err != nil {
		check.Error(t, err, teleplay.ErrNotFound, "")
		return 0
	}
	return e.File.ID
}

func TestPathsOfFamily(t *testing.T) { catalogtest.Run(t, testPathsOfFamily) }

func testPathsOfFamily(t *testing.T, tc *catalogtest.Catalog) {
	f := catalogtest.NewFamily(t, tc)
	var ofParent []string
	for _, p := range slices.Concat(catalogtest.SeenByChild, catalogtest.HiddenFromChild) {
		if p != "Friend/Night Light (2000).mkv" {
			ofParent = append(ofParent, strings.TrimPrefix(p, "Friend/"))
		}
	}
	slices.Sort(ofParent)
	check.Equal(t, walk(t, tc, tc.A), ofParent)
	check.Equal(t, walk(t, tc, f.Child),
		[]string{"Dumbo (1941).mkv", "Films/Bambi/Bambi (1942).en.srt", "Films/Bambi/Bambi (1942).mkv", "Kids/Kite S01E01.mkv", "Kids/Kite S01E02.mkv",
			"Kids/Sub/Tide (2001).mkv", "Kids/trip.jpg", "Open/Pippi (1969).mkv", "Toons/Zebra (2010).mkv"})
	for _, p := range catalogtest.HiddenFromChild {
		name, ext := path.Base(p), path.Ext(p)
		for _, folder := range []string{"", "Kids/", "Home/", "Home/Kids/", "Films/", "Open/", "Toons/", fmt.Sprintf("Home [dir%d]/", f.IDs["Home"])} {
			check.Equal(t, fileAt(t, tc, f.Child, folder+name), int32(0))
			check.Equal(t, fileAt(t, tc, f.Child, fmt.Sprintf("%s%s [id%d]%s", folder, strings.TrimSuffix(name, ext), f.IDs[p], ext)), int32(0))
		}
	}
	for _, p := range []string{"Friend/Night Light (2000).mkv", fmt.Sprintf("Friend [dir%d]/Night Light (2000).mkv",
		f.IDs["Friend"]), fmt.Sprintf("Open/Night Light (2000) [id%d].mkv", f.IDs["Friend/Night Light (2000).mkv"])} {
		check.Equal(t, fileAt(t, tc, tc.A, p), int32(0))
	}
	check.Equal(t, fileAt(t, tc, tc.A, "open/PIPPI (1969).mkv"), f.IDs["Friend/Open/Pippi (1969).mkv"])
	for _, p := range [][]string{{"open/PIPPI (1969).mkv"}, {""}} {
		_, err := tc.Paths.Find(t.Context(), tc.A, p)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
	tc.Share(t, tc.B, f.IDs["Friend/Open"])
	check.Equal(t, fileAt(t, tc, tc.A, "open/PIPPI (1969).mkv"), int32(0))
}

func TestPathsWithSameName(t *testing.T) { catalogtest.Run(t, testPathsWithSameName) }

func testPathsWithSameName(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	own, shared := tc.NewFolder(t, tc.A, "Films", 0), tc.NewFolder(t, tc.B, "FILMS", 0)
	tc.Share(t, tc.B, shared, teleplay.Share{})
	tc.NewFile(t, tc.B, "b.mp4", shared)
	older, first := tc.NewFile(t, tc.A, "e\u0301te\u0301.mp4", 0).ID, tc.NewFile(t, tc.A, "Été.mp4", own).ID
	tc.Clock.Advance(time.Second)
	check.Must(tc.ChangeFile(ctx, tc.A, older, teleplay.FileChange{Folder: &own}))(t)
	ofShare, ofOlder := fmt.Sprintf("FILMS [dir%d]/b.mp4", shared), fmt.Sprintf("Films/e\u0301te\u0301 [id%d].mp4", older)
	check.Equal(t, walk(t, tc, tc.A), []string{ofShare, ofOlder, fmt.Sprintf("Films/Été [id%d].mp4", first)})
	check.Equal(t, fileAt(t, tc, tc.A, "Films/ÉTÉ.mp4"), first)
	find := func() *teleplay.File {
		return check.Must(tc.Paths.Find(ctx, tc.A, []string{"Films", "Été.mp4"}))(t).File
	}
	if once, again := find(), find(); once != again {
		t.Error("the second request for a path has asked the database again")
	}

	tc.Clock.Advance(time.Second)
	check.OK(t, tc.TrashFile(ctx, tc.A, first))
	check.Equal(t, walk(t, tc, tc.A), []string{ofShare, ofOlder})
	check.Equal(t, fileAt(t, tc, tc.A, "Films/Été.mp4"), int32(0))
	check.Equal(t, fileAt(t, tc, tc.A, fmt.Sprintf("Films/Été [id%d].mp4", first)), int32(0))

	tc.Clock.Advance(time.Second)
	_, _, err := tc.Restore(ctx, tc.A, []int32{first}, nil)
	check.OK(t, err)
	check.Equal(t, fileAt(t, tc, tc.A, "Films/ÉTÉ.mp4"), first)

	check.OK(t, tc.PurgeFile(ctx, tc.A, first))
	check.Equal(t, walk(t, tc, tc.A), []string{ofShare, "Films/e\u0301te\u0301.mp4"})
	check.Equal(t, fileAt(t, tc, tc.A, ofOlder), older)
}

// BenchmarkPaths shows that the time to find a path does not grow with its folder. Each round asks the database.
func BenchmarkPaths(b *testing.B) {
	for _, files := range []int{10, 10_000} {
		p, c := catalogtest.SQLite(b, false), catalogtest.NewClock()
		db, err := catalog.Open(b.Context(), catalog.Options{URL: p.URL, Now: c.Now})
		if err != nil {
			b.Fatal(err)
		}
		defer db.Close()
		user, _ := db.SaveUser(b.Context(), teleplay.Person{ID: 1})
		folder, _ := db.AddFolder(b.Context(), user.ID, "Films", 0)
		if _, err = p.OpenRaw(b).Exec(
			`INSERT INTO files (id, user_id, folder_id, channel_message_id, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
			WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < $3)
			SELECT i, $1, $2, i, 'Film ' || i || '.mkv', '', '', 1000, 'video/x-matroska', 'video', 100, 1920, 1080, i, i FROM n`,
			user.ID, folder.ID, files); err == nil {
			err = catalogtest.RefreshKeys(b.Context(), db)
		}
		if err != nil {
			b.Fatal(err)
		}
		run := func(name string, f func() error) {
			b.Run(fmt.Sprint(name, "/", files), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					c.Advance(time.Second)
					if err := f(); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
		for _, name := range []string{"Film 7.mkv", "Film 7 [id7].mkv"} {
			run(name, func() error { _, err := db.Paths.Find(b.Context(), user.ID, []string{"Films", name}); return err })
		}
		run("list", func() error { _, err := db.Paths.List(b.Context(), user.ID, []string{"Films"}); return err })
	}
}
