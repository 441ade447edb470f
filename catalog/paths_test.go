package catalog_test

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

func TestPaths(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){"of a family": testPathsOfFamily, "with the same name": testPathsWithSameName})
}

// walk returns the paths of all files below a folder, and checks that each of them leads to its file.
func (tc *testCatalog) walk(t *testing.T, user int32, folder ...string) (files []string) {
	t.Helper()
	for _, e := range must(tc.Paths().List(t.Context(), user, folder))(t)[1:] {
		p := append(slices.Clone(folder), e.Name)
		found := must(tc.Paths().Find(t.Context(), user, p))(t)
		if equal(t, found, e); e.Folder != nil {
			files = append(files, tc.walk(t, user, p...)...)
		} else {
			files = append(files, strings.Join(p, "/"))
		}
	}
	slices.Sort(files)
	return files
}

// fileAt returns the id of the file at a path, or 0.
func (tc *testCatalog) fileAt(t *testing.T, user int32, p string) int32 {
	t.Helper()
	e, err := tc.Paths().Find(t.Context(), user, strings.Split(p, "/"))
	if err != nil {
		wantErr(t, err, teleplay.ErrNotFound, "")
		return 0
	}
	return e.File.ID
}

func testPathsOfFamily(t *testing.T, tc *testCatalog) {
	f := newFamily(t, tc)
	var ofParent []string
	for _, p := range slices.Concat(seenByChild, hiddenFromChild) {
		if p != "Friend/Night Light (2000).mkv" {
			ofParent = append(ofParent, strings.TrimPrefix(p, "Friend/"))
		}
	}
	slices.Sort(ofParent)
	equal(t, tc.walk(t, tc.a), ofParent)
	equal(t, tc.walk(t, f.child), []string{"Dumbo (1941).mkv", "Films/Bambi/Bambi (1942).en.srt", "Films/Bambi/Bambi (1942).mkv", "Kids/Kite S01E01.mkv", "Kids/Kite S01E02.mkv",
		"Kids/Sub/Tide (2001).mkv", "Kids/trip.jpg", "Open/Pippi (1969).mkv", "Toons/Zebra (2010).mkv"})
	for _, p := range hiddenFromChild {
		name, ext := path.Base(p), path.Ext(p)
		for _, folder := range []string{"", "Kids/", "Home/", "Home/Kids/", "Films/", "Open/", "Toons/", fmt.Sprintf("Home [dir%d]/", f.ids["Home"])} {
			equal(t, tc.fileAt(t, f.child, folder+name), int32(0))
			equal(t, tc.fileAt(t, f.child, fmt.Sprintf("%s%s [id%d]%s", folder, strings.TrimSuffix(name, ext), f.ids[p], ext)), int32(0))
		}
	}
	for _, p := range []string{"Friend/Night Light (2000).mkv", fmt.Sprintf("Friend [dir%d]/Night Light (2000).mkv", f.ids["Friend"]), fmt.Sprintf("Open/Night Light (2000) [id%d].mkv", f.ids["Friend/Night Light (2000).mkv"])} {
		equal(t, tc.fileAt(t, tc.a, p), int32(0))
	}
	equal(t, tc.fileAt(t, tc.a, "open/PIPPI (1969).mkv"), f.ids["Friend/Open/Pippi (1969).mkv"])
	for _, p := range [][]string{{"open/PIPPI (1969).mkv"}, {""}} {
		_, err := tc.Paths().Find(t.Context(), tc.a, p)
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
	tc.share(t, tc.b, f.ids["Friend/Open"])
	equal(t, tc.fileAt(t, tc.a, "open/PIPPI (1969).mkv"), int32(0))
}

func testPathsWithSameName(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	own, shared := tc.folder(t, tc.a, "Films", 0), tc.folder(t, tc.b, "FILMS", 0)
	tc.share(t, tc.b, shared, teleplay.Share{})
	tc.file(t, tc.b, "b.mp4", shared)
	older, first := tc.file(t, tc.a, "e\u0301te\u0301.mp4", 0).ID, tc.file(t, tc.a, "Été.mp4", own).ID
	tc.clock.advance(time.Second)
	must(tc.ChangeFile(ctx, tc.a, older, teleplay.FileChange{Folder: &own}))(t)
	ofShare, ofOlder := fmt.Sprintf("FILMS [dir%d]/b.mp4", shared), fmt.Sprintf("Films/e\u0301te\u0301 [id%d].mp4", older)
	equal(t, tc.walk(t, tc.a), []string{ofShare, ofOlder, fmt.Sprintf("Films/Été [id%d].mp4", first)})
	equal(t, tc.fileAt(t, tc.a, "Films/ÉTÉ.mp4"), first)
	find := func() *teleplay.File { return must(tc.Paths().Find(ctx, tc.a, []string{"Films", "Été.mp4"}))(t).File }
	if once, again := find(), find(); once != again {
		t.Error("the second request for a path has asked the database again")
	}

	tc.clock.advance(time.Second)
	ok(t, tc.TrashFile(ctx, tc.a, first))
	equal(t, tc.walk(t, tc.a), []string{ofShare, ofOlder})
	equal(t, tc.fileAt(t, tc.a, "Films/Été.mp4"), int32(0))
	equal(t, tc.fileAt(t, tc.a, fmt.Sprintf("Films/Été [id%d].mp4", first)), int32(0))

	tc.clock.advance(time.Second)
	_, _, err := tc.Restore(ctx, tc.a, []int32{first}, nil)
	ok(t, err)
	equal(t, tc.fileAt(t, tc.a, "Films/ÉTÉ.mp4"), first)

	ok(t, tc.PurgeFile(ctx, tc.a, first))
	equal(t, tc.walk(t, tc.a), []string{ofShare, "Films/e\u0301te\u0301.mp4"})
	equal(t, tc.fileAt(t, tc.a, ofOlder), older)
}

// BenchmarkPaths shows that the time to find a path does not grow with its folder. Each round asks the database.
func BenchmarkPaths(b *testing.B) {
	for _, files := range []int{10, 10_000} {
		p, c := sqlite(b, false), &clock{now: time.Now()}
		db, err := catalog.Open(b.Context(), catalog.Options{URL: p.url, Now: c.Now})
		if err != nil {
			b.Fatal(err)
		}
		defer db.Close()
		user, _ := db.SaveUser(b.Context(), teleplay.Person{ID: 1})
		folder, _ := db.AddFolder(b.Context(), user.ID, "Films", 0)
		if _, err = p.openRaw(b).Exec(`INSERT INTO files (id, user_id, folder_id, channel_message_id, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
			WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < $3)
			SELECT i, $1, $2, i, 'Film ' || i || '.mkv', '', '', 1000, 'video/x-matroska', 'video', 100, 1920, 1080, i, i FROM n`, user.ID, folder.ID, files); err == nil {
			err = db.RefreshKeys(b.Context())
		}
		if err != nil {
			b.Fatal(err)
		}
		run := func(name string, f func() error) {
			b.Run(fmt.Sprint(name, "/", files), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					c.advance(time.Second)
					if err := f(); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
		for _, name := range []string{"Film 7.mkv", "Film 7 [id7].mkv"} {
			run(name, func() error { _, err := db.Paths().Find(b.Context(), user.ID, []string{"Films", name}); return err })
		}
		run("list", func() error { _, err := db.Paths().List(b.Context(), user.ID, []string{"Films"}); return err })
	}
}
