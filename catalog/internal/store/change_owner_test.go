package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// A file that a member moves into a shared folder belongs to the owner of the folder in every respect. The
// member keeps the playback position and the favourite mark.
func TestGiveFiles(t *testing.T) { catalogtest.Run(t, testGiveFiles) }

func testGiveFiles(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	top := tc.NewFolder(t, tc.A, "Films", 0)
	tc.NewFile(t, tc.A, "old", top)
	one, two := tc.NewFile(t, tc.B, "gift one", 0).ID, tc.NewFile(t, tc.B, "gift two", 0).ID
	check.Must(tc.ShareFile(ctx, tc.SampleLink("public", tc.B, one, 0), false))(t)
	check.Must(tc.SaveProgress(ctx, tc.B, one, teleplay.ProgressUpdate{Position: 20}))(t)
	tc.Share(t, tc.A, top, teleplay.Share{Member: tc.B})
	check.Equal(t, len(tc.Listed(t, tc.B, teleplay.FileQuery{Search: "gift"})), 2) // this loads both search indexes
	_, err := tc.MoveFiles(ctx, tc.B, []int32{one}, top, false)
	check.Error(t, err, teleplay.ErrDenied, "")

	tc.Share(t, tc.A, top, teleplay.Share{Member: tc.B, CanAdd: true})
	f := check.Must(tc.ChangeFile(ctx, tc.B, one, teleplay.FileChange{Folder: &top, Favorite: new(true)}))(t)
	check.Equal(t, []any{f.User, f.Favorite, f.Progress.Position, f.Link}, []any{tc.A, true, 20.0, (*teleplay.Link)(nil)})
	check.Must(tc.MoveFiles(ctx, tc.B, []int32{two}, top, false))(t)
	check.Equal(t, check.Must(tc.Usage(ctx, tc.A))(t), []teleplay.Usage{{Kind: teleplay.Video, Files: 3, Size: 3 << 20}})
	check.Equal(t, []int{len(check.Must(tc.Usage(ctx, tc.B))(t)), len(check.Must(tc.Links(ctx, tc.B))(t)), len(check.Must(tc.Duplicates(ctx, tc.B, 1, 9))(t))},
		[]int{0, 0, 0})
	check.Equal(t, len(check.Must(tc.Duplicates(ctx, tc.A, 1, 9))(t)[0]), 3)
	for _, user := range []int32{tc.A, tc.B} {
		check.Equal(t, tc.Listed(t, user, teleplay.FileQuery{Search: "gift"}), []string{"gift one", "gift two"})
		check.Equal(t, check.Must(tc.FolderView(ctx, user, 0, teleplay.FolderQuery{}))(t).Folder.Total, 3)
	}
	check.Error(t, tc.TrashFile(ctx, tc.B, one), teleplay.ErrDenied, "")
	check.OK(t, tc.PurgeFile(ctx, tc.A, one))
}

// A folder that a member moves into a shared folder takes its content along, but not what is in the trash.
// Its shares and public links end.
func TestGiveFolders(t *testing.T) { catalogtest.Run(t, testGiveFolders) }

func testGiveFolders(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	top, carol := tc.NewFolder(t, tc.A, "Films", 0), tc.NewUser(t, 1003)
	tc.NewFolder(t, tc.A, "Taken", top)
	tc.Share(t, tc.A, top, teleplay.Share{Member: tc.B, CanAdd: true})
	gift, taken := tc.NewFolder(t, tc.B, "Gift", 0), tc.NewFolder(t, tc.B, "taken", 0)
	below, trashedFolder := tc.NewFolder(t, tc.B, "Below", gift), tc.NewFolder(t, tc.B, "Trashed", gift)
	tc.NewFile(t, tc.B, "film", below)
	trashed := tc.NewFile(t, tc.B, "trashed", below).ID
	check.OK(t, tc.TrashFile(ctx, tc.B, trashed))
	check.OK(t, tc.TrashFolder(ctx, tc.B, trashedFolder, nil))
	tc.Share(t, tc.B, below, teleplay.Share{Member: carol})
	check.Must(tc.AddLink(ctx, tc.SampleLink("public", tc.B, 0, below)))(t)
	check.Equal(t, tc.Listed(t, tc.B, teleplay.FileQuery{Search: "gift"}), []string{"film"})

	check.Error(t, tc.MoveFolders(ctx, tc.B, []int32{gift, taken}, top), teleplay.ErrConflict, "name_taken")
	check.OK(t, tc.MoveFolders(ctx, tc.B, []int32{gift}, top))
	check.Equal(t, check.Must(tc.ChangeFolder(ctx, tc.B, taken, teleplay.FolderChange{Name: new("Free"), Parent: &top}))(t).User, tc.A)
	check.Equal(t, catalogtest.FolderNames(check.Must(tc.Folders(ctx, tc.A, nil))(t)), []string{"Below", "Films", "Free", "Gift", "Taken"})
	for _, user := range []int32{tc.A, tc.B} {
		check.Equal(t, tc.Listed(t, user, teleplay.FileQuery{Search: "films gift"}), []string{"film"})
		check.Equal(t, check.Must(tc.Folder(ctx, user, top))(t).Total, 1)
	}
	check.Equal(t, []int{len(check.Must(tc.Folders(ctx, carol, nil))(t)), len(check.Must(tc.Links(ctx, tc.B))(t)),
		len(check.Must(tc.Revoked(ctx, tc.Clock.Now()))(t))}, []int{0, 0, 1})
	_, _, err := tc.Restore(ctx, tc.B, []int32{trashed}, []int32{trashedFolder})
	check.OK(t, err)
	root := check.Must(tc.FolderView(ctx, tc.B, 0, teleplay.FolderQuery{}))(t)
	check.Equal(t, append(catalogtest.FolderNames(root.Subfolders), catalogtest.FileNames(root.Files)...), []string{"Films", "Trashed", "trashed"})
}
