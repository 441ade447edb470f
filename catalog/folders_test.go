package catalog_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func folderNames(folders []teleplay.Folder) (names []string) {
	for _, f := range folders {
		names = append(names, f.Name)
	}
	return names
}

func testFolders(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	rev := tc.rev(t, tc.a)
	f := must(tc.AddFolder(ctx, tc.a, " Süßes ", 0))(t)
	equal(t, f, teleplay.Folder{ID: f.ID, User: tc.a, Name: "Süßes", Created: tc.clock.Now(), Updated: tc.clock.Now(), Access: teleplay.AccessOwner})
	for _, same := range []string{"Süßes", "SÜSSES", "su\u0308sses"} {
		_, err := tc.AddFolder(ctx, tc.a, same, 0)
		wantErr(t, err, teleplay.ErrConflict, "name_taken")
	}
	below := tc.folder(t, tc.a, "Süßes", f.ID)
	tc.folder(t, tc.b, "Süßes", 0)
	_, err := tc.AddFolder(ctx, tc.a, "x", 77)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = tc.AddFolder(ctx, 77, "x", 0)
	wantErr(t, err, teleplay.ErrNotFound, "")

	tc.clock.advance(time.Minute)
	got := must(tc.ChangeFolder(ctx, tc.a, f.ID, teleplay.FolderChange{Name: ptr("SÜSSES")}))(t) // a folder's new name may differ from the old one only in upper and lower case
	f.Name, f.Updated = "SÜSSES", tc.clock.Now()
	equal(t, got, f)
	equal(t, must(tc.ChangeFolder(ctx, tc.a, f.ID, teleplay.FolderChange{}))(t), f)
	_, err = tc.ChangeFolder(ctx, tc.a, below, teleplay.FolderChange{Parent: ptr(int32(0))})
	wantErr(t, err, teleplay.ErrConflict, "name_taken")
	deep := tc.folder(t, tc.a, "deep", below)
	for _, in := range []int32{f.ID, below, deep} {
		_, err = tc.ChangeFolder(ctx, tc.a, f.ID, teleplay.FolderChange{Parent: &in})
		wantErr(t, err, teleplay.ErrConflict, "folder_cycle")
	}
	_, err = tc.ChangeFolder(ctx, tc.a, f.ID, teleplay.FolderChange{Parent: ptr(int32(77))})
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, must(tc.ChangeFolder(ctx, tc.a, deep, teleplay.FolderChange{Parent: ptr(int32(0)), Name: ptr("up")}))(t).Parent, int32(0))
	_, err = tc.ChangeFolder(ctx, tc.a, 0, teleplay.FolderChange{Name: ptr("root")})
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{
		{Kind: "folder", Action: "added", ID: f.ID}, {Kind: "folder", Action: "added", ID: below},
		{Kind: "folder", Action: "changed", ID: f.ID}, {Kind: "folder", Action: "added", ID: deep}, {Kind: "folder", Action: "changed", ID: deep},
	})

	ok(t, tc.TrashFolder(ctx, tc.a, f.ID, nil)) // a new folder can get the name of a folder in the trash
	tc.folder(t, tc.a, "Süßes", 0)
}

func testFolderTree(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	series := tc.folder(t, tc.a, "Series", 0)
	s10 := tc.folder(t, tc.a, "Season 10", series)
	s9 := tc.folder(t, tc.a, "season 9", series)
	tc.folder(t, tc.a, "Films", 0)
	other := tc.folder(t, tc.b, "Other", 0)
	tc.file(t, tc.b, "other", other)
	first := tc.file(t, tc.a, "e1", s9)
	tc.file(t, tc.a, "e2", s10)
	tc.file(t, tc.a, "e10", s10)
	tc.file(t, tc.a, "extra", series)
	tc.file(t, tc.a, "E9", s10)
	tc.file(t, tc.a, "rootfile", 0)
	ok(t, tc.TrashFile(ctx, tc.a, tc.file(t, tc.a, "gone", s10).ID))

	roots := must(tc.Folders(ctx, tc.a, ptr(int32(0))))(t)
	equal(t, folderNames(roots), []string{"Films", "Series"})
	equal(t, []int{roots[0].Files, roots[0].Total, roots[1].Files, roots[1].Total}, []int{0, 0, 1, 5})
	equal(t, fileNames(roots[1].Preview), []string{"E9", "extra", "e10", "e2"})
	equal(t, len(roots[0].Preview), 0)
	equal(t, folderNames(must(tc.Folders(ctx, tc.a, &series))(t)), []string{"season 9", "Season 10"})
	equal(t, folderNames(must(tc.Folders(ctx, tc.a, nil))(t)), []string{"Films", "season 9", "Season 10", "Series"})
	_, err := tc.Folders(ctx, tc.a, ptr(int32(77)))
	wantErr(t, err, teleplay.ErrNotFound, "")

	v := must(tc.FolderView(ctx, tc.a, s10, teleplay.FolderQuery{}))(t)
	equal(t, must(tc.Folder(ctx, tc.a, s10))(t), v.Folder)
	equal(t, v.Folder.Name, "Season 10")
	equal(t, v.Folder.Files, 3)
	equal(t, fileNames(v.Files), []string{"e2", "E9", "e10"})
	equal(t, folderNames(v.Path), []string{"Series"})
	equal(t, v.Path[0].Total, 5)
	equal(t, len(v.Subfolders), 0)

	v = must(tc.FolderView(ctx, tc.a, 0, teleplay.FolderQuery{}))(t)
	equal(t, v.Folder.ID, int32(0))
	equal(t, []int{v.Folder.Files, v.Folder.Total}, []int{1, 6})
	equal(t, fileNames(v.Folder.Preview), []string{"rootfile", "E9", "extra", "e10"})
	equal(t, folderNames(v.Subfolders), []string{"Films", "Series"})
	equal(t, fileNames(v.Files), []string{"rootfile"})
	equal(t, len(v.Path), 0)

	ok(t, tc.SetThumb(ctx, first.ID, teleplay.Thumb{ETag: "t", Bytes: []byte("jpeg")}))
	must(tc.SaveProgress(ctx, tc.a, first.ID, teleplay.ProgressUpdate{Position: 7}))(t)
	p := must(tc.FolderView(ctx, tc.a, s9, teleplay.FolderQuery{}))(t).Folder.Preview[0]
	equal(t, p, must(tc.File(ctx, tc.a, first.ID))(t))
	if p.ThumbETag != "t" || p.Progress == nil || p.Progress.Position != 7 {
		t.Fatalf("the preview lacks the thumbnail or the playback position of its file: %+v", p)
	}
}

func testFindFolders(t *testing.T, tc *testCatalog) {
	films := tc.folder(t, tc.a, "Straße 10", 0)
	tc.folder(t, tc.a, "straße 9", films)
	tc.folder(t, tc.a, "Music", 0)
	tc.folder(t, tc.b, "Strasse of another", 0)
	ok(t, tc.TrashFolder(t.Context(), tc.a, tc.folder(t, tc.a, "Strasse in the trash", 0), nil))
	tc.file(t, tc.a, "Straße.mp4", films)
	for part, want := range map[string][]string{
		"STRASSE": {"straße 9", "Straße 10"}, // the search for folders also finds subfolders, and sorts the numbers in their names by value
		"10":      {"Straße 10"},
		"%":       nil,
	} {
		equal(t, folderNames(must(tc.FindFolders(t.Context(), tc.a, part, 20))(t)), want)
	}
	one := must(tc.FindFolders(t.Context(), tc.a, "e", 1))(t)
	equal(t, folderNames(one), []string{"straße 9"})
	if full := must(tc.FindFolders(t.Context(), tc.a, "10", 1))(t)[0]; full.Files != 1 || len(full.Preview) != 1 {
		t.Errorf("FindFolders returned %+v, want also the number of files and the previews", full)
	}
}
