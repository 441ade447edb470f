package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
)

// A file that a member moves into a shared folder belongs to the owner of the folder in every respect. The
// member keeps the playback position and the favourite mark.
func testGiveFiles(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	top := tc.folder(t, tc.a, "Films", 0)
	tc.file(t, tc.a, "old", top)
	one, two := tc.file(t, tc.b, "gift one", 0).ID, tc.file(t, tc.b, "gift two", 0).ID
	must(tc.ShareFile(ctx, tc.link("public", tc.b, one, 0), false))(t)
	must(tc.SaveProgress(ctx, tc.b, one, teleplay.ProgressUpdate{Position: 20}))(t)
	tc.share(t, tc.a, top, teleplay.Share{Member: tc.b})
	equal(t, len(tc.listed(t, tc.b, teleplay.FileQuery{Search: "gift"})), 2) // this loads both search indexes
	_, err := tc.MoveFiles(ctx, tc.b, []int32{one}, top, false)
	wantErr(t, err, teleplay.ErrDenied, "")

	tc.share(t, tc.a, top, teleplay.Share{Member: tc.b, CanAdd: true})
	f := must(tc.ChangeFile(ctx, tc.b, one, teleplay.FileChange{Folder: &top, Favorite: ptr(true)}))(t)
	equal(t, []any{f.User, f.Favorite, f.Progress.Position, f.Link}, []any{tc.a, true, 20.0, (*teleplay.Link)(nil)})
	must(tc.MoveFiles(ctx, tc.b, []int32{two}, top, false))(t)
	equal(t, must(tc.Usage(ctx, tc.a))(t), []teleplay.Usage{{Kind: teleplay.Video, Files: 3, Size: 3 << 20}})
	equal(t, []int{len(must(tc.Usage(ctx, tc.b))(t)), len(must(tc.Links(ctx, tc.b))(t)), len(must(tc.Duplicates(ctx, tc.b, 1, 9))(t))}, []int{0, 0, 0})
	equal(t, len(must(tc.Duplicates(ctx, tc.a, 1, 9))(t)[0]), 3)
	for _, user := range []int32{tc.a, tc.b} {
		equal(t, tc.listed(t, user, teleplay.FileQuery{Search: "gift"}), []string{"gift one", "gift two"})
		equal(t, must(tc.FolderView(ctx, user, 0, teleplay.FolderQuery{}))(t).Folder.Total, 3)
	}
	wantErr(t, tc.TrashFile(ctx, tc.b, one), teleplay.ErrDenied, "")
	ok(t, tc.PurgeFile(ctx, tc.a, one))
}

// A folder that a member moves into a shared folder takes its content along, but not what is in the trash.
// Its shares and public links end.
func testGiveFolders(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	top, carol := tc.folder(t, tc.a, "Films", 0), tc.user(t, 1003)
	tc.folder(t, tc.a, "Taken", top)
	tc.share(t, tc.a, top, teleplay.Share{Member: tc.b, CanAdd: true})
	gift, taken := tc.folder(t, tc.b, "Gift", 0), tc.folder(t, tc.b, "taken", 0)
	below, trashedFolder := tc.folder(t, tc.b, "Below", gift), tc.folder(t, tc.b, "Trashed", gift)
	tc.file(t, tc.b, "film", below)
	trashed := tc.file(t, tc.b, "trashed", below).ID
	ok(t, tc.TrashFile(ctx, tc.b, trashed))
	ok(t, tc.TrashFolder(ctx, tc.b, trashedFolder, nil))
	tc.share(t, tc.b, below, teleplay.Share{Member: carol})
	must(tc.AddLink(ctx, tc.link("public", tc.b, 0, below)))(t)
	equal(t, tc.listed(t, tc.b, teleplay.FileQuery{Search: "gift"}), []string{"film"})

	wantErr(t, tc.MoveFolders(ctx, tc.b, []int32{gift, taken}, top), teleplay.ErrConflict, "name_taken")
	ok(t, tc.MoveFolders(ctx, tc.b, []int32{gift}, top))
	equal(t, must(tc.ChangeFolder(ctx, tc.b, taken, teleplay.FolderChange{Name: ptr("Free"), Parent: &top}))(t).User, tc.a)
	equal(t, folderNames(must(tc.Folders(ctx, tc.a, nil))(t)), []string{"Below", "Films", "Free", "Gift", "Taken"})
	for _, user := range []int32{tc.a, tc.b} {
		equal(t, tc.listed(t, user, teleplay.FileQuery{Search: "films gift"}), []string{"film"})
		equal(t, must(tc.Folder(ctx, user, top))(t).Total, 1)
	}
	equal(t, []int{len(must(tc.Folders(ctx, carol, nil))(t)), len(must(tc.Links(ctx, tc.b))(t)), len(must(tc.Revoked(ctx, tc.clock.Now()))(t))}, []int{0, 0, 1})
	_, _, err := tc.Restore(ctx, tc.b, []int32{trashed}, []int32{trashedFolder})
	ok(t, err)
	root := must(tc.FolderView(ctx, tc.b, 0, teleplay.FolderQuery{}))(t)
	equal(t, append(folderNames(root.Subfolders), fileNames(root.Files)...), []string{"Films", "Trashed", "trashed"})
}
