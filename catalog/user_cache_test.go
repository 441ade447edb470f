package catalog_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"pgregory.net/rapid"
)

// testCachesMatchTables changes a user's files and folders at random. After one or more changes,
// the stored file counts, the previews and the search results must match the table of files.
func testCachesMatchTables(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	raw := tc.openRaw(t)
	telegram := int64(3000)
	plain := func(s string) string { return strings.ReplaceAll(strings.ToLower(s), "ä", "a") }
	rapid.Check(t, func(rt *rapid.T) {
		telegram++
		user := tc.user(t, telegram)
		folders, files := []int32{0}, []int32{}
		folder := func(what string) int32 { return rapid.SampledFrom(folders).Draw(rt, what) }
		name := func() string {
			return rapid.SampledFrom([]string{"a", "ab", "Bab", "b a", "", "ÄB"}).Draw(rt, "name") + "x"
		}
		for range rapid.IntRange(1, 16).Draw(rt, "steps") {
			var err error
			switch step := rapid.IntRange(0, 18).Draw(rt, "step"); {
			case step == 18:
				err = tc.EmptyTrash(ctx, user)
			case step >= 16:
				_, _, err = tc.Restore(ctx, user, rapid.SliceOfDistinct(rapid.SampledFrom(append(files, 1)), rapid.ID).Draw(rt, "files back"),
					rapid.SliceOfDistinct(rapid.SampledFrom(folders), rapid.ID).Draw(rt, "folders back"))
			case step >= 10 || len(files) == 0:
				u := tc.upload(user, name())
				u.File.Folder = folder("into")
				if rapid.Bool().Draw(rt, "same moment") {
					tc.clock.advance(-time.Second)
				}
				var f teleplay.File
				f, err = tc.AddFile(ctx, u)
				files = append(files, f.ID)
			case step <= 2:
				var f teleplay.Folder
				f, err = tc.AddFolder(ctx, user, fmt.Sprint("F", len(folders)), folder("under"))
				folders = append(folders, f.ID)
			case step <= 4:
				_, err = tc.ChangeFile(ctx, user, rapid.SampledFrom(files).Draw(rt, "file"), teleplay.FileChange{Name: ptr(name()), Folder: ptr(folder("to"))})
			case step == 5:
				err = tc.TrashFile(ctx, user, rapid.SampledFrom(files).Draw(rt, "file"))
			case step == 6:
				err = tc.PurgeFile(ctx, user, rapid.SampledFrom(files).Draw(rt, "file"))
			case step == 7:
				_, err = tc.ChangeFolder(ctx, user, folder("moved"), teleplay.FolderChange{Parent: ptr(folder("to"))})
			case step == 8:
				err = tc.TrashFolder(ctx, user, folder("trashed"), nil)
			default:
				err = tc.PurgeFolder(ctx, user, folder("purged"), rapid.SampledFrom([]*int32{nil, ptr(folder("to"))}).Draw(rt, "files to"))
			}
			if err != nil && !strings.Contains(err.Error(), "There is no such") && !strings.Contains(err.Error(), "A folder cannot be moved into itself") {
				rt.Fatal(err)
			}
			if rapid.Bool().Draw(rt, "more before looking") {
				continue
			}

			var wrong int
			ok(t, raw.QueryRow(`SELECT count(*) FROM (SELECT folder_id, files, newest FROM shelves WHERE user_id = $1) s
				FULL JOIN (SELECT coalesce(folder_id, 0) AS folder_id, count(*) AS files, max(created_at) AS newest FROM files WHERE user_id = $1 AND deleted_at IS NULL GROUP BY 1) f
				ON s.folder_id = f.folder_id AND s.files = f.files AND s.newest = f.newest WHERE s.files IS NULL OR f.files IS NULL`, user).Scan(&wrong))
			if wrong > 0 {
				rt.Fatalf("%d rows of the table shelves do not match the user's files in each folder", wrong)
			}
			ok(t, raw.QueryRow(`SELECT count(*) FROM (SELECT * FROM kinds WHERE user_id = $1 AND files > 0) k
				FULL JOIN (SELECT file_type, deleted_at IS NOT NULL AS trashed, count(*) AS files, sum(file_size) AS size FROM files WHERE user_id = $1 GROUP BY 1, 2) f
				ON k.file_type = f.file_type AND k.trashed = f.trashed AND k.files = f.files AND k.size = f.size WHERE k.files IS NULL OR f.files IS NULL`, user).Scan(&wrong))
			if wrong > 0 {
				rt.Fatalf("%d rows of the table kinds do not match the user's files of each kind", wrong)
			}
			all := must(tc.Files(ctx, user, teleplay.FileQuery{PerPage: 100}))(t)
			for _, part := range []string{"x", "ab", "äb", "b a"} {
				want := slices.DeleteFunc(fileNames(all.Files), func(n string) bool {
					return slices.ContainsFunc(strings.Fields(part), func(word string) bool { return !strings.Contains(plain(n), plain(word)) })
				})
				got := must(tc.Files(ctx, user, teleplay.FileQuery{PerPage: 100, Search: part}))(t)
				if !slices.Equal(fileNames(got.Files), want) || got.Total != len(want) {
					rt.Fatalf("the search for %q found the files %q and the total %d, want the files %q", part, fileNames(got.Files), got.Total, want)
				}
			}
			root := must(tc.FolderView(ctx, user, 0, teleplay.FolderQuery{}))(t).Folder
			if newest := all.Files[:min(4, len(all.Files))]; root.Total != all.Total || len(root.Preview) != len(newest) || len(newest) > 0 && !root.Preview[0].Created.Equal(newest[0].Created) {
				rt.Fatalf("the root folder has %d files and the previews %q, want %d files and the previews %q", root.Total, fileNames(root.Preview), all.Total, fileNames(newest))
			}
		}
	})
}

// testSearchAfterFolderSwap moves one folder to the trash and restores another one with as many
// files. The number of files does not change, but the search must find the new names.
func testSearchAfterFolderSwap(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	gone, back := tc.folder(t, tc.a, "gone", 0), tc.folder(t, tc.a, "back", 0)
	tc.file(t, tc.a, "old film", gone)
	tc.file(t, tc.a, "new film", back)
	ok(t, tc.TrashFolder(ctx, tc.a, back, nil))
	search := func(want string) {
		t.Helper()
		l := must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "film"}))(t)
		equal(t, fileNames(l.Files), []string{want})
		equal(t, l.Total, 1)
	}
	search("old film")
	ok(t, tc.TrashFolder(ctx, tc.a, gone, nil))
	_, _, err := tc.Restore(ctx, tc.a, nil, []int32{back})
	ok(t, err)
	search("new film")
}

// testSearchAfterManyChanges checks that a search is correct after many changes, and that marks and
// thumbnails neither add entries to the search index nor make it read all names again.
func testSearchAfterManyChanges(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	var ids []int32
	for i := range 220 {
		ids = append(ids, tc.file(t, tc.a, fmt.Sprint("film ", i), 0).ID)
	}
	found := func() int { return must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "film"}))(t).Total }
	equal(t, found(), 220)
	must(tc.ChangeFile(ctx, tc.a, ids[0], teleplay.FileChange{Name: ptr("film")}))(t) // this leaves an outdated entry until the index is loaded again
	ok(t, tc.MarkFiles(ctx, tc.a, ids, teleplay.Marks{Favorite: ptr(true), Watched: ptr(true)}))
	ok(t, tc.SetThumb(ctx, ids[1], teleplay.Thumb{Bytes: []byte("x")}))
	equal(t, found(), 220)
	equal(t, len(tc.SearchEntries(tc.a)), 221)
	must(tc.TrashFiles(ctx, tc.a, ids[:201], false))(t)
	equal(t, found(), 19)
}
