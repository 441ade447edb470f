package store_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestFolders(t *testing.T) { catalogtest.Run(t, testFolders) }

func testFolders(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	rev := tc.RevOf(t, tc.A)
	f := check.Must(tc.AddFolder(ctx, tc.A, " Süßes ", 0))(t)
	check.Equal(t, f, teleplay.Folder{ID: f.ID, User: tc.A, Name: "Süßes", Created: tc.Clock.Now(), Updated: tc.Clock.Now(), Access: teleplay.AccessOwner})
	for _, same := range []string{"Süßes", "SÜSSES", "su\u0308sses"} {
		_, err := tc.AddFolder(ctx, tc.A, same, 0)
		check.Error(t, err, teleplay.ErrConflict, "name_taken")
	}
	below := tc.NewFolder(t, tc.A, "Süßes", f.ID)
	tc.NewFolder(t, tc.B, "Süßes", 0)
	_, err := tc.AddFolder(ctx, tc.A, "x", 77)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = tc.AddFolder(ctx, 77, "x", 0)
	check.Error(t, err, teleplay.ErrNotFound, "")

	tc.Clock.Advance(time.Minute)
	// a folder's new name may differ from the old one only in upper and lower case
	got := check.Must(tc.ChangeFolder(ctx, tc.A, f.ID, teleplay.FolderChange{Name: new("SÜSSES")}))(t)
	f.Name, f.Updated = "SÜSSES", tc.Clock.Now()
	check.Equal(t, got, f)
	check.Equal(t, check.Must(tc.ChangeFolder(ctx, tc.A, f.ID, teleplay.FolderChange{}))(t), f)
	_, err = tc.ChangeFolder(ctx, tc.A, below, teleplay.FolderChange{Parent: new(int32(0))})
	check.Error(t, err, teleplay.ErrConflict, "name_taken")
	deep := tc.NewFolder(t, tc.A, "deep", below)
	for _, in := range []int32{f.ID, below, deep} {
		_, err = tc.ChangeFolder(ctx, tc.A, f.ID, teleplay.FolderChange{Parent: &in})
		check.Error(t, err, teleplay.ErrConflict, "folder_cycle")
	}
	_, err = tc.ChangeFolder(ctx, tc.A, f.ID, teleplay.FolderChange{Parent: new(int32(77))})
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, check.Must(tc.ChangeFolder(ctx, tc.A, deep, teleplay.FolderChange{Parent: new(int32(0)), Name: new("up")}))(t).Parent, int32(0))
	_, err = tc.ChangeFolder(ctx, tc.A, 0, teleplay.FolderChange{Name: new("root")})
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{
		{Kind: "folder", Action: "added", ID: f.ID}, {Kind: "folder", Action: "added", ID: below},
		{Kind: "folder", Action: "changed", ID: f.ID}, {Kind: "folder", Action: "added", ID: deep}, {Kind: "folder", Action: "changed", ID: deep},
	})

	check.OK(t, tc.TrashFolder(ctx, tc.A, f.ID, nil)) // a new folder can get the name of a folder in the trash
	tc.NewFolder(t, tc.A, "Süßes", 0)
}

func TestFolderTree(t *testing.T) { catalogtest.Run(t, testFolderTree) }

func testFolderTree(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	series := tc.NewFolder(t, tc.A, "Series", 0)
	s10 := tc.NewFolder(t, tc.A, "Season 10", series)
	s9 := tc.NewFolder(t, tc.A, "season 9", series)
	tc.NewFolder(t, tc.A, "Films", 0)
	other := tc.NewFolder(t, tc.B, "Other", 0)
	tc.NewFile(t, tc.B, "other", other)
	first := tc.NewFile(t, tc.A, "e1", s9)
	tc.NewFile(t, tc.A, "e2", s10)
	tc.NewFile(t, tc.A, "e10", s10)
	tc.NewFile(t, tc.A, "extra", series)
	tc.NewFile(t, tc.A, "E9", s10)
	tc.NewFile(t, tc.A, "rootfile", 0)
	check.OK(t, tc.TrashFile(ctx, tc.A, tc.NewFile(t, tc.A, "gone", s10).ID))

	roots := check.Must(tc.Folders(ctx, tc.A, new(int32(0))))(t)
	check.Equal(t, catalogtest.FolderNames(roots), []string{"Films", "Series"})
	check.Equal(t, []int{roots[0].Files, roots[0].Total, roots[1].Files, roots[1].Total}, []int{0, 0, 1, 5})
	check.Equal(t, catalogtest.FileNames(roots[1].Preview), []string{"E9", "extra", "e10", "e2"})
	check.Equal(t, len(roots[0].Preview), 0)
	check.Equal(t, catalogtest.FolderNames(check.Must(tc.Folders(ctx, tc.A, &series))(t)), []string{"season 9", "Season 10"})
	check.Equal(t, catalogtest.FolderNames(check.Must(tc.Folders(ctx, tc.A, nil))(t)), []string{"Films", "season 9", "Season 10", "Series"})
	_, err := tc.Folders(ctx, tc.A, new(int32(77)))
	check.Error(t, err, teleplay.ErrNotFound, "")

	v := check.Must(tc.FolderView(ctx, tc.A, s10, teleplay.FolderQuery{}))(t)
	check.Equal(t, check.Must(tc.Folder(ctx, tc.A, s10))(t), v.Folder)
	check.Equal(t, v.Folder.Name, "Season 10")
	check.Equal(t, v.Folder.Files, 3)
	check.Equal(t, catalogtest.FileNames(v.Files), []string{"e2", "E9", "e10"})
	check.Equal(t, catalogtest.FolderNames(v.Path), []string{"Series"})
	check.Equal(t, v.Path[0].Total, 5)
	check.Equal(t, len(v.Subfolders), 0)

	v = check.Must(tc.FolderView(ctx, tc.A, 0, teleplay.FolderQuery{}))(t)
	check.Equal(t, v.Folder.ID, int32(0))
	check.Equal(t, []int{v.Folder.Files, v.Folder.Total}, []int{1, 6})
	check.Equal(t, catalogtest.FileNames(v.Folder.Preview), []string{"rootfile", "E9", "extra", "e10"})
	check.Equal(t, catalogtest.FolderNames(v.Subfolders), []string{"Films", "Series"})
	check.Equal(t, catalogtest.FileNames(v.Files), []string{"rootfile"})
	check.Equal(t, len(v.Path), 0)

	check.OK(t, tc.SetThumb(ctx, first.ID, teleplay.Thumb{ETag: "t", Bytes: []byte("jpeg")}))
	check.Must(tc.SaveProgress(ctx, tc.A, first.ID, teleplay.ProgressUpdate{Position: 7}))(t)
	p := check.Must(tc.FolderView(ctx, tc.A, s9, teleplay.FolderQuery{}))(t).Folder.Preview[0]
	check.Equal(t, p, check.Must(tc.File(ctx, tc.A, first.ID))(t))
	if p.ThumbETag != "t" || p.Progress == nil || p.Progress.Position != 7 {
		t.Fatalf("the preview lacks the thumbnail or the playback position of its file: %+v", p)
	}
}

func TestFindFolders(t *testing.T) { catalogtest.Run(t, testFindFolders) }

func testFindFolders(t *testing.T, tc *catalogtest.Catalog) {
	films := tc.NewFolder(t, tc.A, "Straße 10", 0)
	tc.NewFolder(t, tc.A, "straße 9", films)
	tc.NewFolder(t, tc.A, "Music", 0)
	tc.NewFolder(t, tc.B, "Strasse of another", 0)
	check.OK(t, tc.TrashFolder(t.Context(), tc.A, tc.NewFolder(t, tc.A, "Strasse in the trash", 0), nil))
	tc.NewFile(t, tc.A, "Straße.mp4", films)
	for part, want := range map[string][]string{
		"STRASSE": {"straße 9", "Straße 10"}, // the search for folders also finds subfolders, and sorts the numbers in their names by value
		"10":      {"Straße 10"},
		"%":       nil,
	} {
		check.Equal(t, catalogtest.FolderNames(check.Must(tc.FindFolders(t.Context(), tc.A, part, 20))(t)), want)
	}
	one := check.Must(tc.FindFolders(t.Context(), tc.A, "e", 1))(t)
	check.Equal(t, catalogtest.FolderNames(one), []string{"straße 9"})
	if full := check.Must(tc.FindFolders(t.Context(), tc.A, "10", 1))(t)[0]; full.Files != 1 || len(full.Preview) != 1 {
		t.Errorf("FindFolders returned %+v, want also the number of files and the previews", full)
	}
}
